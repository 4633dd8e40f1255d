import { expect, onTestFinished, test, vi } from 'vitest';
import { Pauses } from '../../src/lab/measure/pauses.ts';
import { readFrom } from '../../src/machine/read.ts';
import { maxKeptHeapBytes } from '../../src/machine/threads/worker-memory.ts';

const PAUSE_MS = 40 * 60_000;

/** @param jumps - of the monotonic and the wall clock in each trial. */
function measure(...jumps: [number, number][]) {
  let [monotonicMs, wallMs] = [0, 0];
  vi.spyOn(performance, 'now').mockImplementation(() => monotonicMs);
  vi.spyOn(Date, 'now').mockImplementation(() => wallMs);
  onTestFinished(() => void vi.restoreAllMocks());
  const pauses = new Pauses(20);
  for (const jump of jumps) {
    monotonicMs += jump[0];
    wallMs += jump[1];
    pauses.count();
  }
  pauses.close();
  return { pauses: pauses.count(), usedMs: pauses.now() };
}

test('a pause is noticed by either clock, and uses no budget', () => {
  expect(measure([20, 20])).toEqual({ pauses: 0, usedMs: 20 });
  expect(measure([PAUSE_MS, PAUSE_MS], [20, 20])).toEqual({ pauses: 1, usedMs: 20 });
  expect(measure([20, PAUSE_MS], [20, 20])).toEqual({ pauses: 1, usedMs: 20 });
});

test('on a large machine, the limit on mappings bounds the heaps of the kept workers', () => {
  const read = readFrom({ '/proc/sys/vm/max_map_count': '65530\n', '/proc/self/maps': '\n'.repeat(1000) });
  expect(maxKeptHeapBytes(2 ** 40, read) / 2 ** 18).toBeLessThan(40_000);
  expect(maxKeptHeapBytes(2 ** 40, readFrom({}))).toBe(2 ** 37);
});

test.for([
  { gib: 0.5, runs: 1, heapMiB: 64 },
  { gib: 1, runs: 1, heapMiB: 256 },
  { gib: 2, runs: 1, heapMiB: 768 },
  { gib: 2, runs: 3, heapMiB: 256 },
])('kept heaps take what a small container can spare: %j', ({ gib, runs, heapMiB }) => {
  expect(maxKeptHeapBytes(gib * 2 ** 30, readFrom({}), runs) / 2 ** 20).toBe(heapMiB);
});
