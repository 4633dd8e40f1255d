import algorithm from '../../src/atomics/counters/per-thread.ts';
import { counterObject } from './_counter.ts';

export * from './_counter.ts';
export default counterObject(algorithm, [
  'each thread that adds needs one of a fixed number of shards: by default 64, or four per CPU if that is more',
  'a read is exact only after the reader has synchronized with the adding threads; before that it may be stale',
  'each shard takes 256 bytes, and once a thread has used it, one load in every read',
]);
