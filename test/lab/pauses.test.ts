import { expect, onTestFinished, test, vi } from 'vitest';
import type { MeasuredCell } from '../../src/lab/harness/cell.ts';
import { Pauses } from '../../src/lab/measure/pauses.ts';
import { readFrom } from '../../src/machine/read.ts';
import { maxKeptHeapBytes } from '../../src/machine/threads/worker-memory.ts';

const PAUSE_MS = 40 * 60_000;

/** @param jumps - of the monotonic and the wall clock in each trial. */
async function measure(...jumps: [number, number][]) {
  let [monotonicMs, wallMs, trials] = [0, 0, 0];
  vi.spyOn(performance, 'now').mockImplementation(() => monotonicMs);
  vi.spyOn(Date, 'now').mockImplementation(() => wallMs);
  onTestFinished(() => void vi.restoreAllMocks());
  async function trial() {
    const jump = jumps[trials++] ?? [20, 20];
    monotonicMs += jump[0];
    wallMs += jump[1];
    return [];
  }
  const pauses = new Pauses(20);
  await pauses.guard({ trial, move: trial } as unknown as MeasuredCell).trial(20);
  pauses.close();
  return { trials, usedMs: pauses.now() };
}

test('a trial that spans a pause is repeated, and the pause uses no budget', async () => {
  expect(await measure()).toEqual({ trials: 1, usedMs: 20 });
  expect(await measure([PAUSE_MS, PAUSE_MS])).toEqual({ trials: 2, usedMs: 20 });
  expect(await measure([20, PAUSE_MS])).toEqual({ trials: 2, usedMs: 20 });
});

test('a machine that always stalls still gets a result', async () => {
  expect((await measure(...Array(9).fill([PAUSE_MS, PAUSE_MS]))).trials).toBe(4);
});

test('on a large machine, the limit on mappings bounds the heaps of the kept workers', () => {
  const read = readFrom({ '/proc/sys/vm/max_map_count': '65530\n', '/proc/self/maps': '\n'.repeat(1000) });
  expect(maxKeptHeapBytes(2 ** 40, read) / 2 ** 18).toBeLessThan(40_000);
  expect(maxKeptHeapBytes(2 ** 40, readFrom({}))).toBe(2 ** 37);
});
