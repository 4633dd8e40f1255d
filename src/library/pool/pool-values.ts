/** The forms in which a value travels between a pool and its threads. Small ones lie in a ring; all others are posted. */
import { MessageChannel, type MessagePort, type Transferable } from 'node:worker_threads';
import { attachMemory, cloneOmitting, type SharedMemory, unwrapMemory } from '../memory/shared-memory.ts';
import { cloneValue } from '../threads/clone.ts';
import { Encoded } from './pool-encoding.ts';
import { type Notes, notesOn } from './pool-notes.ts';
import { isStream } from './pool-streams.ts';
import { takeTransfer } from './transfer.ts';

export type Parcel = number | Encoded | Posted;

/** A value that travels by structured clone. */
export class Posted {
  readonly value: unknown;
  readonly transfer: readonly Transferable[];
  /** Whether encoding it is worth another attempt, with the limit for a call that waits. */
  mayFitInRing = false;
  #notes: Notes | Encoding | undefined;

  /** @param notes - those on the value, or how to take them. */
  constructor(value: unknown, transfer: readonly Transferable[] = [], notes?: Notes | Encoding) {
    this.value = value;
    this.transfer = transfer;
    this.#notes = notes;
  }

  /** They are taken at the first use, because a value that is encoded after all needs none. It throws as `notesOn` does. */
  get notes(): Notes | undefined {
    if (this.#notes && 'keepsBuffers' in this.#notes) {
      const notes = notesOn(this.value, this.#notes.keepsBuffers);
      this.#notes = this.transfer.some(isStream) ? { ...notes, streams: this.transfer.filter(isStream) } : notes;
    }
    return this.#notes;
  }

  /** The value as it is now, whatever its owner does with it later. */
  snapshot(): Posted {
    const memories: SharedMemory[] = [];
    const { value, transfer, notes } = this;
    const clone = () => cloneValue({ value, transfer, notes, memories }, transfer);
    // A clone of a memory would count toward a garbage collection: see pool-port.ts.
    const copy = cloneOmitting(() => true, memories, clone);
    for (const [at, shared] of copy.memories.entries()) attachMemory(shared, unwrapMemory(memories[at]));
    return new Posted(copy.value, copy.transfer, copy.notes);
  }
}

/** A serialized value that waits in a port of its own. Posting it moves that port, so only one thread can get it. */
export class Parked extends Posted {
  /** The value's memories travel beside the port, where a link can leave out those that it has lent. */
  declare readonly value: readonly [port: MessagePort, memories: readonly SharedMemory[]];
  /** A second copy, which stays with the pool, so that the call can be withdrawn from a busy thread. */
  spare: Parked | undefined;

  constructor(port: MessagePort, memories: readonly SharedMemory[]) {
    super([port, memories], [port]);
  }

  static from({ value, transfer, notes }: Posted): Parked {
    const { port1, port2 } = new MessageChannel();
    const memories: SharedMemory[] = [];
    const post = (): void => port1.postMessage([value, notes, memories], transfer as Transferable[]);
    try {
      cloneOmitting(() => true, memories, post);
    } finally {
      port1.close(); // The other port stays open only while it has a message.
    }
    return new Parked(port2, memories);
  }

  get port(): MessagePort {
    return this.value[0];
  }

  /** It does not affect a port that has moved to a thread, which then closes it. */
  close(): void {
    this.port.close();
    this.spare?.close();
  }

  /** The same value, after a thread has handed its port back. */
  withPort(port: MessagePort): Parked {
    return new Parked(port, this.value[1]);
  }
}

/** How a function's values travel. */
export interface Encoding {
  /** Whether Buffers arrive as Buffers, as the types of `module()` say. Otherwise they arrive as Uint8Arrays. */
  readonly keepsBuffers: boolean;
}

/** An argument, a result or a chunk of `target`. */
export function postedFor(target: Encoding, value: unknown, transfer?: readonly Transferable[]): Posted {
  return new Posted(value, transfer, target);
}

/** A function's values are mostly alike. After one with dates could not be encoded, this many attempts end at the first date. */
const SKIPS_AFTER_FAILURE = 32;
const skipsLeft = /* @__PURE__ */ new WeakMap<Encoding, number>();

/** Fills `encoded` with a value of `target`. `false`: the value must be posted. */
export function tryEncoding(encoded: Encoded, value: unknown, target: Encoding): boolean {
  const skips = skipsLeft.get(target) ?? 0;
  if (encoded.encode(value, skips === 0)) return true;
  if (skips > 0) skipsLeft.set(target, skips - 1);
  else if (encoded.hasDates && !encoded.mayFitIfWaiting) skipsLeft.set(target, SKIPS_AFTER_FAILURE);
  return false;
}

export function parcelOf(value: unknown, target: Encoding): Parcel {
  if (typeof value === 'number') return value;
  const moved = takeTransfer(value);
  if (moved) return postedFor(target, ...moved);
  const encoded = new Encoded(target.keepsBuffers);
  if (tryEncoding(encoded, value, target)) return encoded;
  const posted = postedFor(target, value);
  posted.mayFitInRing = encoded.mayFitIfWaiting;
  return posted;
}

/** The value itself, for the port. */
export function postedOf(parcel: Encoded | Posted): Posted {
  return parcel instanceof Posted ? parcel : postedFor(parcel, parcel.decode());
}
