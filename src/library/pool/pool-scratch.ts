/**
 * The shared memory through which a map's ordinary typed arrays travel. The threads work on it in place, which is faster than
 * moving a slice for each chunk. Fresh pages are slow too, so the next map reuses it.
 */
import { countSharedMemory } from '../memory/pressure.ts';

/** Each thread keeps a buffer until its next garbage collection, and an idle one makes none. Larger maps move slices. */
export const MAX_SCRATCH_BYTES = 2 ** 24;

/** A small map must not keep a large buffer alive. */
const MAX_WASTE_RATIO = 4;

/** A WeakRef would not do: the arrays of a few maps are enough to cause a garbage collection. */
const KEPT_MS = 1000;

let spare: SharedArrayBuffer | undefined;
let expiry: NodeJS.Timeout | undefined;

export class Scratch {
  readonly buffer: SharedArrayBuffer;
  /** Whether it adds to the memory that the threads hold until their next garbage collection. */
  readonly isNew: boolean;

  constructor(byteLength: number) {
    const old = spare;
    const fits = old && old.byteLength >= byteLength && old.byteLength <= MAX_WASTE_RATIO * byteLength;
    this.buffer = fits ? old : new SharedArrayBuffer(byteLength);
    this.isNew = !fits;
    if (fits) spare = undefined;
    else countSharedMemory(this.buffer, byteLength);
  }

  /** Call it only if all items have finished. After a failure or an abort, a thread may still use the buffer. */
  release(): void {
    spare = this.buffer;
    clearTimeout(expiry);
    expiry = setTimeout(dropSpare, KEPT_MS).unref();
  }
}

function dropSpare(): void {
  spare = undefined;
}
