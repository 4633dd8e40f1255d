import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { type CellSetup, OpenCell } from '../../../src/lab/harness/cell.ts';
import { CellFailed } from '../../../src/lab/harness/errors.ts';
import type { PinOutcome } from '../../../src/machine/affinity.ts';
import { readTopology } from '../../../src/machine/topology.ts';
import { TIMEOUT_MS } from '../../timeout.ts';
import { faultyCell } from './fixtures/cells.ts';
import { STUCK_INIT } from './fixtures/faults.ts';

/** For threads that hang. Others get more time than a busy machine makes them wait. */
const HANG_MS = 1500;
const TRIAL_MS = 5;
const usable = readTopology().cpus.filter((cpu) => cpu.online && cpu.allowed);
const hasThreadList = existsSync('/proc/self/task');
const threads = (): number => (hasThreadList ? readdirSync('/proc/self/task').length : 0);
const noneLeft = `no thread is left${hasThreadList ? '' : ' (not checked: there is no /proc/self/task)'}`;

// What the process starts once runs from here on.
beforeAll(() => visit(faultyCell('work')));

/** Open, run two trials, close. Returns what the trials threw, or null, and what pinning came to. */
async function visit(
  setup: CellSetup,
  hangMs = TIMEOUT_MS,
): Promise<{ error: Error | null; pinnings: readonly (PinOutcome | null)[] }> {
  const open = new OpenCell(setup, hangMs);
  let error: Error | null = null;
  try {
    await open.trial(TRIAL_MS);
    await open.trial(TRIAL_MS);
  } catch (caught) {
    error = caught as Error;
  }
  return { error, pinnings: await open.close() };
}

test(`two threads that work give two trials with their own times, and say that they were not pinned; ${noneLeft}`, async () => {
  const before = threads();
  const open = new OpenCell(faultyCell('work'), TIMEOUT_MS);
  const trials = [await open.trial(TRIAL_MS), await open.trial(TRIAL_MS)];
  for (const threads of trials) {
    expect(threads.map(({ rank, role, errors }) => ({ rank, role, errors }))).toEqual([
      { rank: 0, role: 'work', errors: 0 },
      { rank: 1, role: 'work', errors: 0 },
    ]);
    for (const { ops, times } of threads) {
      expect(ops).toBeGreaterThan(0);
      expect(times.endNs).toBeGreaterThan(times.startNs);
    }
  }
  expect(trials[1][0].times.startNs).toBeGreaterThan(trials[0][0].times.endNs);
  const unpinned = { pinned: false, verified: false, reason: 'not asked for' };
  expect(await open.close()).toMatchObject([unpinned, unpinned]);
  await expect.poll(threads, { timeout: TIMEOUT_MS }).toBeLessThanOrEqual(before);
});

test('a trial shorter than a scheduler tick has CPU time', async ({ skip }) => {
  skip(process.platform === 'win32', 'Windows counts CPU time in ticks of 15.6 ms');
  const open = new OpenCell(faultyCell('work'), TIMEOUT_MS);
  const cpuNs: bigint[] = [];
  for (let i = 0; i < 20; i++) cpuNs.push(...(await open.trial(1)).map(({ times }) => times.cpuNs));
  await open.close();
  expect(cpuNs.filter((ns) => ns <= 0n)).toEqual([]);
});

const FAULTS: readonly [what: string, fault: Parameters<typeof faultyCell>[0], lost: number, message: RegExp][] = [
  ['throws', 'fail', 1, /^Thread 1 \(fail\) failed: out of cheese \(faults\.ts:\d+\)$/],
  ['calls process.exit', 'leave', 1, /^Thread 1 \(leave\) failed: .*7/],
  ['never stops', 'hang', 1, /^Expected all threads to stop within 1\.5 s, found thread 1 \(hang\) hanging\.$/],
  [
    'never reaches the start line',
    STUCK_INIT,
    0,
    /^Expected all threads to reach the start line within 1\.5 s, found thread 0 \(work\) hanging\.$/,
  ],
];

test.for(FAULTS)(
  `a thread that %s fails the cell, by rank and role, the other exits, and ${noneLeft}`,
  async ([, fault, lost, message]) => {
    const before = threads();
    const hangs = fault === 'hang' || fault === STUCK_INIT;
    const { error, pinnings } = await visit(faultyCell(fault), hangs ? HANG_MS : TIMEOUT_MS);
    expect(error).toBeInstanceOf(CellFailed);
    expect(error?.message).toMatch(message);
    expect(pinnings.map((pinning) => pinning === null)).toEqual([0, 1].map((rank) => rank === lost));
    await expect.poll(threads, { timeout: TIMEOUT_MS }).toBeLessThanOrEqual(before);
  },
);

test('a cell that was never run can be closed', async () => {
  expect(await new OpenCell(faultyCell('work'), TIMEOUT_MS).close()).toHaveLength(2);
});

const canPin = process.platform === 'linux' && usable.length > 0;
test.skipIf(!canPin)(
  `pinned threads leave the main thread's CPU mask alone${canPin ? '' : ' (skipped: pinning is for Linux)'}`,
  async () => {
    const mask = () => /^Cpus_allowed_list:.*$/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[0];
    const before = mask();
    const { error, pinnings } = await visit(faultyCell('work', [usable[0].id, usable[0].id]));
    expect(error).toBe(null);
    expect(pinnings).toMatchObject(Array(2).fill({ pinned: true, verified: true, reason: null }));
    expect(mask()).toBe(before);
  },
);

test('a CPU that does not exist leaves the threads unpinned, with the reason', async () => {
  const { error, pinnings } = await visit(faultyCell('work', [65_000, null]));
  expect(error).toBe(null);
  expect(pinnings[0]?.pinned).toBe(false);
  expect(pinnings[0]?.reason).toMatch(/./);
});
