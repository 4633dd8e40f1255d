/** Slots that hold the elements of a typed array: one each, or a block of them. */

import { copyArray, copyBytes, MIN_BULK_LENGTH } from '../../atomics/bulk-copy.ts';
import type { Words } from '../../contract.ts';
import { rangeError, typeError } from '../memory/errors.ts';
import { describe, FIELD_TYPES, floats, rejectValue, type ValueRange } from '../queues/fields.ts';
import { type Elements, type ElementsType, elementsOf, type Slots } from './slots.ts';

/** By name, which unlike a constructor can be posted. */
const ARRAYS: Readonly<Record<string, readonly [type: unknown, range: ValueRange]>> = {
  Int8Array: [Int8Array, FIELD_TYPES.i8],
  Uint8Array: [Uint8Array, FIELD_TYPES.u8],
  Uint8ClampedArray: [Uint8ClampedArray, FIELD_TYPES.u8],
  Int16Array: [Int16Array, FIELD_TYPES.i16],
  Uint16Array: [Uint16Array, FIELD_TYPES.u16],
  Int32Array: [Int32Array, FIELD_TYPES.i32],
  Uint32Array: [Uint32Array, FIELD_TYPES.u32],
  Float16Array: [globalThis.Float16Array, floats(16, 65520)], // since Node.js 24
  Float32Array: [Float32Array, FIELD_TYPES.f32],
  Float64Array: [Float64Array, FIELD_TYPES.f64],
  BigInt64Array: [BigInt64Array, FIELD_TYPES.i64],
  BigUint64Array: [BigUint64Array, FIELD_TYPES.u64],
};

export function arrayTypeOf(name: string): ElementsType {
  const type = Object.hasOwn(ARRAYS, name) ? ARRAYS[name][0] : undefined;
  if (type) return type as ElementsType;
  throw typeError(
    `Expected type to be a built-in typed array such as Uint8Array, or fields such as { x: 'f64' }, found ${name || 'a function'}.`,
  );
}

/** Short runs of single elements are read in chunks of 64. Fewer are copied by a loop, which needs no view. */
const CHUNK_BITS = 6;
const CHUNK_LENGTH = 1 << CHUNK_BITS;
/** Longer runs are read with one bulk copy. */
const MAX_CHUNKED_LENGTH = 2 * MIN_BULK_LENGTH;
/** A view takes about 100 bytes of the heap. */
const MAX_VIEWS = 2 ** 16;

abstract class ArraySlots {
  // `declare`: see RingEnd.
  declare protected readonly name: string;
  declare protected readonly elements: Elements;
  /** Elements in a slot, and in a chunk. */
  declare protected readonly itemLength: number;
  declare private readonly chunkLength: number;
  readonly #type: ElementsType;
  /** Views of the chunks, made at their first use, so that copying allocates nothing afterwards. */
  readonly #chunks: (Elements | undefined)[];

  constructor(name: string, memory: Words, itemLength: number, chunkLength: number) {
    this.#type = arrayTypeOf(name);
    this.name = name;
    this.elements = elementsOf(this.#type, memory);
    this.itemLength = itemLength;
    this.chunkLength = chunkLength;
    this.#chunks = new Array(Math.min(Math.floor(this.elements.length / chunkLength), MAX_VIEWS));
  }

  countOf(batch: Elements): number {
    if (this.isArray(batch) && batch.length % this.itemLength === 0) return batch.length / this.itemLength;
    throw this.wrongArray(batch, this.itemLength === 1 ? '' : ` with a multiple of ${this.itemLength} elements`);
  }

  writeMany(slot: number, batch: Elements, from: number, count: number): void {
    const { elements, itemLength } = this;
    const at = slot * itemLength;
    const start = from * itemLength;
    const length = count * itemLength;
    if (length === batch.length) copyArray(elements, at, batch);
    else copy(elements, at, batch, start, length);
  }

  newBatch(count: number): Elements {
    return new this.#type(count * this.itemLength);
  }

  copyBatch(batch: Elements): Elements {
    const copied = new this.#type(batch.length); // A Buffer's `slice` would return a view.
    copied.set(batch);
    return copied;
  }

  firstOf(batch: Elements, count: number): Elements {
    return batch.slice(0, count * this.itemLength);
  }

  endView(): void {} // a view of shared memory cannot be detached

  protected chunk(index: number): Elements {
    return this.#chunks[index] ?? this.#newChunk(index);
  }

  /** Of any realm. */
  protected isArray(value: unknown): boolean {
    return (
      value instanceof this.#type ||
      (ArrayBuffer.isView(value) && (value as Elements)[Symbol.toStringTag] === this.name)
    );
  }

  protected wrongArray(value: Elements, lengths: string): Error {
    const expected = `Expected ${describe(this.newBatch(0))}${lengths}`;
    return this.isArray(value)
      ? rangeError(`${expected}, found ${value.length} elements.`)
      : typeError(`${expected}, found ${describe(value)}.`);
  }

  #newChunk(index: number): Elements {
    const chunk = this.elements.subarray(index * this.chunkLength, (index + 1) * this.chunkLength);
    if (index < MAX_VIEWS) this.#chunks[index] = chunk;
    return chunk;
  }
}

function copy(to: Elements, at: number, from: Elements, start: number, length: number): void {
  const size = to.BYTES_PER_ELEMENT;
  if (length >= MIN_BULK_LENGTH) copyBytes(to, size * at, from, size * start, size * length);
  else for (let i = 0; i < length; i++) to[at + i] = from[start + i];
}

export class ElementSlots extends ArraySlots implements Slots<unknown, Elements> {
  readonly hasRuns = true;
  readonly #range = ARRAYS[this.name][1];

  constructor(name: string, memory: Words) {
    super(name, memory, 1, CHUNK_LENGTH);
  }

  check(item: unknown): void {
    if (!this.#range.accepts(item)) rejectValue('an item', this.#range, item);
  }

  copy(item: unknown): unknown {
    this.check(item);
    return item;
  }

  write(slot: number, item: unknown): void {
    this.check(item);
    this.elements[slot] = item;
  }

  read(slot: number): unknown {
    return this.elements[slot];
  }

  readMany(slot: number, batch: Elements, at: number, count: number): void {
    if (count > MAX_CHUNKED_LENGTH) {
      copy(batch, at, this.elements, slot, count);
      return;
    }
    const shift = at - slot;
    const end = slot + count;
    let from = Math.min((slot + CHUNK_LENGTH - 1) & -CHUNK_LENGTH, end);
    copy(batch, at, this.elements, slot, from - slot);
    for (; from + CHUNK_LENGTH <= end; from += CHUNK_LENGTH) batch.set(this.chunk(from >> CHUNK_BITS), from + shift);
    copy(batch, from + shift, this.elements, from, end - from);
  }

  view(slot: number, count: number): Elements {
    return this.elements.subarray(slot, slot + count);
  }
}

export class BlockSlots extends ArraySlots implements Slots<Elements, Elements> {
  readonly hasRuns = false;

  constructor(name: string, memory: Words, blockLength: number) {
    super(name, memory, blockLength, blockLength);
  }

  check(block: Elements): void {
    if (!this.isArray(block) || block.length !== this.itemLength)
      throw this.wrongArray(block, ` of ${this.itemLength} elements`);
  }

  copy(block: Elements): Elements {
    this.check(block);
    const copied = this.newBatch(1); // A Buffer's `slice` would return a view.
    copied.set(block);
    return copied;
  }

  write(slot: number, block: Elements): void {
    this.check(block);
    copyArray(this.elements, slot * this.itemLength, block);
  }

  read(slot: number): Elements {
    return this.chunk(slot).slice();
  }

  readMany(slot: number, batch: Elements, at: number, count: number): void {
    const { itemLength } = this;
    if (count > 2 && count * itemLength > MAX_CHUNKED_LENGTH)
      copy(batch, at * itemLength, this.elements, slot * itemLength, count * itemLength);
    else for (let i = 0; i < count; i++) copyArray(batch, (at + i) * itemLength, this.chunk(slot + i));
  }

  view(slot: number): Elements {
    return this.chunk(slot);
  }
}
