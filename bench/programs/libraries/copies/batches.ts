/** Batches that are only copied. The first and the last element have the batch's number, modulo 128. */
export interface Batches {
  readonly type: 'Int32Array' | 'Uint8Array';
  readonly length: number;
  /** In elements. It exceeds `length`. */
  readonly capacity: number;
  readonly count: number;
}
export type Batch = Int32Array | Uint8Array;

export function newBatch({ type, length }: Batches): Batch {
  return new globalThis[type](length);
}

export function numbered(batch: Batch, index: number): Batch {
  batch[0] = batch[batch.length - 1] = index & 127;
  return batch;
}

export function matches(batch: Batch, index: number): boolean {
  return batch[0] === (index & 127) && batch[batch.length - 1] === (index & 127);
}
