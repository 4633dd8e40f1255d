/** The loops that write and check batches of integers, the same for every library. */
export const BATCH = 1024;

/** Slots of a ring that carries batches: room for many, as in the unbounded queue of a message port. */
export const CAPACITY = 64 * BATCH;

/** The integers below `count`, a multiple of BATCH. Every batch is the same array, refilled. */
export function* batchesOf(count: number, length: number = BATCH): Generator<Int32Array> {
  const batch = new Int32Array(length);
  for (let first = 0; first < count; first += length) yield fill(batch, first);
}

function fill(batch: Int32Array, first: number): Int32Array {
  for (let i = 0; i < batch.length; i++) batch[i] = first + i;
  return batch;
}

/** Whether the first `length` integers of the batch count up from `first`. */
export function countsUp(batch: Int32Array, length: number, first: number): boolean {
  let differences = 0;
  for (let i = 0; i < length; i++) differences |= batch[i] ^ (first + i);
  return differences === 0;
}
