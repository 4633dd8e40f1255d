import { expect, test } from 'vitest';
import { memoryCalls } from '../../src/machine/memory/memory-calls.ts';
import { openThreadClock } from '../../src/machine/threads/thread-cpu-time.ts';

/** Why the exact clock is not tested; `null`: it is. */
const lacking = process.platform !== 'linux' ? 'not Linux' : typeof memoryCalls() === 'string' ? 'no koffi' : null;

test.skipIf(lacking !== null)(`every read counts up to that moment${lacking ? ` (skipped: ${lacking})` : ''}`, () => {
  const read = openThreadClock();
  const reads = Array.from({ length: 1000 }, () => read() ?? 0);
  expect(reads.filter((ns, i) => i > 0 && ns <= reads[i - 1])).toEqual([]);
});

test.each([
  ['is missing', null],
  ['is refused', () => -1],
])('where clock_gettime %s, Node reports the time, except on Windows', (_, getTime) => {
  const ns = openThreadClock(getTime)();
  if (process.platform === 'win32') expect(ns).toBeNull();
  else expect(ns).toBeGreaterThan(0);
});
