/** How the items of a typed ring lie in its slots. */
import type { Words } from '../../contract.ts';

export type TypedArray = ArrayBufferView & ArrayLike<number | bigint>;

/** The constructor of a typed array, such as `Float32Array`. */
export interface ArrayType {
  readonly prototype: TypedArray;
  readonly BYTES_PER_ELEMENT: number;
}

/** What this package uses of a typed array of any type. */
export interface Elements extends ArrayBufferView {
  [index: number]: unknown;
  readonly length: number;
  readonly BYTES_PER_ELEMENT: number;
  readonly [Symbol.toStringTag]: string;
  set(source: Elements, at?: number): void;
  subarray(from: number, to: number): Elements;
  slice(from?: number, to?: number): Elements;
}

export interface ElementsType {
  new (source: number | ArrayBufferLike, byteOffset?: number, length?: number): Elements;
  readonly BYTES_PER_ELEMENT: number;
}

/** The memory of the slots as an array of another type. */
export function elementsOf(type: ElementsType, memory: Words): Elements {
  return new type(memory.buffer, memory.byteOffset, memory.byteLength / type.BYTES_PER_ELEMENT);
}

/**
 * Reads and writes slots. All accesses are plain: the caller has claimed the slots (slot-ends.ts), and a range of slots
 * does not wrap.
 */
export interface Slots<Item = unknown, Batch = unknown> {
  /** Whether a view covers a run of slots, and not just one. */
  readonly hasRuns: boolean;
  /** Throws what `write` would. */
  check(item: Item): void;
  /** Returns an equal item that shares no memory with this one. Throws what `write` would. */
  copy(item: Item): Item;
  write(slot: number, item: Item): void;
  read(slot: number): Item;

  /** The number of items in a batch. Throws if it is no batch of this type. */
  countOf(batch: Batch): number;
  writeMany(slot: number, batch: Batch, from: number, count: number): void;
  readMany(slot: number, batch: Batch, at: number, count: number): void;
  newBatch(count: number): Batch;
  /** A batch of the same length, with copies of at least the items from `from` on. Throws what `write` would. */
  copyBatch(batch: Batch, from: number): Batch;
  /** A copy of the first items. */
  firstOf(batch: Batch, count: number): Batch;

  /** What `reserve` or `peek` returns. */
  view(slot: number, count: number, isProducer: boolean): unknown;
  /** Makes the last view of an end unusable, where that is possible. */
  endView(isProducer: boolean): void;
}
