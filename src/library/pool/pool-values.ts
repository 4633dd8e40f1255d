/** The forms in which a value travels between a pool and its threads. Small ones lie in a ring; all others are posted. */
import { MessageChannel, type MessagePort, type Transferable } from 'node:worker_threads';
import { attachMemory, cloneOmitting, type SharedMemory, unwrapMemory } from '../memory/shared-memory.ts';
import { cloneValue } from '../values/clone.ts';
import { Copy } from '../values/copy.ts';
import { decoderOf } from '../values/decoder.ts';
import { type EncoderRules, encodeValue } from '../values/encoder.ts';
import type { Notes } from '../values/notes.ts';
import type { Rules } from '../values/rules.ts';
import { isStream } from './pool-streams.ts';
import { takeTransfer } from './transfer.ts';

export type Parcel = number | Encoded | Posted;

/** 16 KiB of strings or typed arrays, and some fields beside them. */
export const MAX_ENCODED_BYTES = 17 * 1024;

const ENCODER_RULES: EncoderRules = {
  maxBytes: MAX_ENCODED_BYTES,
  maxParts: 2048,
  keepsBuffers: false,
  trimsViews: false,
  readsProxies: false,
};
const RULES_WITH_BUFFERS: EncoderRules = { ...ENCODER_RULES, keepsBuffers: true };

/** A snapshot of a small value, which is quick to copy into a ring. */
export class Encoded {
  /** Its bytes, as Latin-1. */
  readonly record: string;

  constructor(record: string) {
    this.record = record;
  }

  get byteLength(): number {
    return this.record.length;
  }
}

/** A value that travels by structured clone. */
export class Posted {
  readonly value: unknown;
  readonly transfer: readonly Transferable[];
  readonly notes: Notes | undefined;

  /** @param value - the library's own, or that of a `Copy` with these notes. */
  constructor(value: unknown, transfer: readonly Transferable[] = [], notes?: Notes) {
    this.value = value;
    this.transfer = transfer;
    this.notes = transfer.some(isStream) ? { ...notes, streams: transfer.filter(isStream) } : notes;
  }

  /** Returns the form that can be cloned. It throws as `Copy.of` does. */
  packed(): Posted {
    return this;
  }

  /** The value as it is now, whatever its owner does with it later. */
  snapshot(): Posted {
    const memories: SharedMemory[] = [];
    const { value, transfer, notes } = this.packed();
    const clone = () => cloneValue({ value, transfer, notes, memories }, transfer);
    // A clone of a memory would count toward a garbage collection: see pool-port.ts.
    const copy = cloneOmitting(() => true, memories, clone);
    for (const [at, shared] of copy.memories.entries()) attachMemory(shared, unwrapMemory(memories[at]));
    return new Posted(copy.value, copy.transfer, copy.notes);
  }
}

/** A user's value. It is walked only when it is posted, because a call that has to wait needs another kind of copy. */
export class Unpacked extends Posted {
  readonly #rules: Rules;

  constructor(rules: Rules, value: unknown, transfer?: readonly Transferable[]) {
    super(value, transfer);
    this.#rules = rules;
  }

  override packed(): Posted {
    const { keepsBuffers, trims } = this.#rules;
    const { value, notes } = Copy.of(this.value, { keepsBuffers, trims, transfer: this.transfer });
    return new Posted(value, this.transfer, notes);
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

export function parcelOf(value: unknown, target: Encoding): Parcel {
  if (typeof value === 'number') return value;
  const moved = takeTransfer(value);
  if (moved) return new Unpacked(target, ...moved);
  const encoder = encodeValue(value, target.keepsBuffers ? RULES_WITH_BUFFERS : ENCODER_RULES);
  return encoder ? new Encoded(encoder.takeText()) : new Unpacked(target, value);
}

/** The value itself, for the port. */
export function postedOf(parcel: Encoded | Posted): Posted {
  if (parcel instanceof Posted) return parcel;
  // A record has only the Buffers that are to be kept.
  return new Unpacked({ keepsBuffers: true }, decoderOf(parcel.record).next());
}
