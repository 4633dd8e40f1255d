import { expect, test } from 'vitest';
import { setUp } from '../../src/kernel/set-up.ts';
import { subjectsUnderTest } from '../conformance/subjects.ts';

const THREADS = 4;
/** Around 2¹⁶, where range-stealing begins to dispatch blocks, and beyond the next such step. */
const LARGE_JOBS = [2 ** 16 - 1, 2 ** 16, 2 ** 16 + 1, 200_001];

const local = (await subjectsUnderTest('dispatch')).filter(({ spec }) => !spec.peer);

test.for(local)('$spec.name dispatches every unit of a large job once', ({ spec }) => {
  const words = new Int32Array(new SharedArrayBuffer(4 * spec.sizeWords(THREADS)));
  setUp(spec, words, { threads: THREADS });
  const into = new Int32Array(1);
  for (const units of LARGE_JOBS) {
    const taken = new Int32Array(units + 1);
    spec.start(words, units);
    // In turn, since a dispatcher may have to come first. Ends when no thread gets a unit.
    for (let self = 0, ended = 0; ended < THREADS; self = (self + 1) % THREADS) {
      const count = spec.take(words, self, into, 0);
      ended = count === 0 ? ended + 1 : 0;
      for (let i = 0; i < count; i++) taken[into[0] + i]++;
    }
    const copies = spec.assigns === 'every-thread' ? THREADS : 1;
    expect(taken.findIndex((times, unit) => times !== (unit < units ? copies : 0))).toBe(-1);
  }
});
