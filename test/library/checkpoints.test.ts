import { afterEach, expect, test, vi } from 'vitest';
import { Checkpoints, checkpointWords } from '../../src/library/synchronizers/checkpoints.ts';

afterEach(() => vi.restoreAllMocks());

test.for([1, 2, 3, 4, 5, 8, 9])(
  'each of %i writers adds nothing if it is terminated before its exchange',
  (writers) => {
    const words = new Int32Array(new SharedArrayBuffer(4 * checkpointWords(writers)));
    const checkpoints = new Checkpoints(words, writers, () => 0);
    const exchange = vi.spyOn(Atomics, 'compareExchange');
    let total = 0n;
    for (let previous = 0; previous < writers; previous++) {
      for (let writer = 0; writer < writers; writer++) {
        checkpoints.take(previous, 1);
        total++;
        exchange.mockImplementationOnce(() => {
          throw new Error('terminated');
        });
        expect(() => checkpoints.take(writer, 1000)).toThrow('terminated');
        expect(checkpoints.total(), `writer ${writer} after writer ${previous}`).toBe(total);
      }
    }
  },
);
