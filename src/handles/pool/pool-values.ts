/** The forms in which a value travels between a pool and its threads. Small ones lie in a ring; all others are posted. */
import { MessageChannel, type MessagePort, type Transferable } from 'node:worker_threads';
import { attachMemory, cloneOmitting, type SharedMemory, unwrapMemory } from '../../memory/shared-memory.ts';
import { cloneValue } from '../threads/clone.ts';
import { buffersIn } from './pool-buffers.ts';
import { Encoded } from './pool-encoding.ts';
import { requireCloneableViews } from './pool-views.ts';
import { takeTransfer } from './transfer.ts';

export type Parcel = number | Encoded | Posted;

/** A value that travels by structured clone. */
export class Posted {
  readonly value: unknown;
  readonly transfer: readonly Transferable[];
  /** Whether encoding it is worth another attempt, with the limit for a call that waits. */
  mayFitInRing = false;
  #buffers: readonly Uint8Array[] | 'all';

  constructor(value: unknown, transfer: readonly Transferable[] = [], buffers: readonly Uint8Array[] | 'all' = []) {
    this.value = value;
    this.transfer = transfer;
    this.#buffers = buffers;
  }

  /** The Buffers in the value that are to arrive as Buffers. A value that is encoded after all needs no search for them. */
  get buffers(): readonly Uint8Array[] {
    if (this.#buffers === 'all') this.#buffers = buffersIn(this.value);
    return this.#buffers;
  }

  /** The value as it is now, whatever its owner does with it later. */
  snapshot(): Posted {
    const memories: SharedMemory[] = [];
    const { value, transfer, buffers } = this;
    const clone = () => cloneValue({ value, transfer, buffers, memories }, transfer);
    // A clone of a memory would count toward a garbage collection: see pool-port.ts.
    const copy = cloneOmitting(() => true, memories, clone);
    for (const [at, shared] of copy.memories.entries()) attachMemory(shared, unwrapMemory(memories[at]));
    return new Posted(copy.value, copy.transfer, copy.buffers);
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

  static from({ value, transfer, buffers }: Posted): Parked {
    const { port1, port2 } = new MessageChannel();
    const memories: SharedMemory[] = [];
    const post = (): void => port1.postMessage([value, buffers, memories], transfer as Transferable[]);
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
  return new Posted(value, transfer, target.keepsBuffers ? 'all' : undefined);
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
  if (moved) {
    requireCloneableViews(value);
    return postedFor(target, ...moved);
  }
  const encoded = new Encoded(target.keepsBuffers);
  if (tryEncoding(encoded, value, target)) return encoded;
  if (!encoded.hasManyKeys) requireCloneableViews(value);
  const posted = postedFor(target, value);
  posted.mayFitInRing = encoded.mayFitIfWaiting;
  return posted;
}

/** The value itself, for the port. */
export function postedOf(parcel: Encoded | Posted): Posted {
  return parcel instanceof Posted ? parcel : postedFor(parcel, parcel.decode());
}
