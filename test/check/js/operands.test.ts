import { expect, test } from 'vitest';
import { check } from '../../../src/check/js/index.ts';
import { moduleFile } from './modules.ts';

test('a user’s counterexample has what a failed compare-and-swap or wait expected, and a notify’s count', async () => {
  const file = moduleFile(`export default {
    setup: () => new Int32Array(new SharedArrayBuffer(4)),
    threads: [(words) => {
      Atomics.compareExchange(words, 0, 5, 1);
      Atomics.wait(words, 0, 6);
      Atomics.notify(words, 0, 7);
      throw new Error('end');
    }],
  };`);
  await expect(check(file)).rejects.toThrow(/0,\s+not\s+5.*0,\s+not\s+6.*count\s+7/s);
});
