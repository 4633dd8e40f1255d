/** Counts the ArrayBuffers that a function allocates, from single calls in the warm-up. */
import { types } from 'node:util';
import { getHeapStatistics } from 'node:v8';
import { ownValue } from '../../src/io/own-data.ts';

/** A sample takes several microseconds, in which the warm-up makes no call. */
const MAX_SAMPLES = 64;
/** V8 keeps a typed array of this size in its heap, until something asks for its buffer. */
const MAX_ON_HEAP_BYTES = 64;

/** V8 tells only the bytes of all buffers. So a call that adds some counts as one buffer, unless it returns more. */
export class AllocatedBuffers {
  #samples = 0;
  #buffers = 0;
  #bytes = 0;
  #bytesBefore = 0;

  get needsSample(): boolean {
    return this.#samples < MAX_SAMPLES;
  }

  /** This is a lower bound. */
  get countPerCall(): number {
    return this.#buffers / Math.max(1, this.#samples);
  }

  get bytesPerCall(): number {
    return this.#bytes / Math.max(1, this.#samples);
  }

  beforeCall(): void {
    this.#bytesBefore = getHeapStatistics().external_memory;
  }

  afterCall(result: unknown): void {
    const addedBytes = getHeapStatistics().external_memory - this.#bytesBefore;
    if (addedBytes < 0) return; // a collection has freed some
    this.#samples++;
    if (addedBytes === 0) return;
    const length = !types.isProxy(result) && Array.isArray(result) ? result.length : 0;
    const elements = Array.from({ length }, (_, index) => ownValue(result, index));
    const returned = [...new Set(elements.flatMap(bufferOf))];
    const areNew = returned.reduce((sum, { byteLength }) => sum + byteLength, 0) <= addedBytes;
    this.#buffers += areNew ? Math.max(1, returned.length) : 1;
    this.#bytes += addedBytes;
  }
}

function bufferOf(value: unknown): ArrayBufferLike[] {
  if (types.isArrayBuffer(value)) return [value];
  return ArrayBuffer.isView(value) && value.byteLength > MAX_ON_HEAP_BYTES ? [value.buffer] : [];
}
