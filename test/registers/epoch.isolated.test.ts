/** A reader announces an epoch that is long past. */
import { expect, test, vi } from 'vitest';
import { createShared } from '../../src/arena.ts';
import epoch from '../../src/registers/epoch.ts';
import { pausedAt } from '../paused-call.ts';

vi.mock('../../src/atomics/backoff.ts', async (original) => ({
  ...(await original<object>()),
  relax: () => {
    throw new Error('the writer waits');
  },
}));

test.for([4, 2 ** 29, 2 ** 30 + 8, 2 ** 31 - 4])(
  'writers wait for a reader that was paused for %i writes',
  (writes) => {
    const words = createShared(epoch, 2, 1);
    const value = new Int32Array(1);
    const write = () => epoch.writeFrom(words, 1, value, 0);
    const read = () => epoch.readInto(words, 0, value, 0);
    // The reader has announced its epoch, and has not left yet. Each write adds 2 to ROOT.
    const isPaused = pausedAt(3, read, () => {
      words[epoch.layout.ROOT] += 2 * writes;
      expect(write).toThrow('the writer waits');
    });
    expect(isPaused).toBe(true);
  },
);
