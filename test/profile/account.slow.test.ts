/** Invented programs on machines with many CPUs, whose true loss is known. */
import { expect, test } from 'vitest';
import { account, type Surroundings } from '../../src/profile/analyse/account.ts';
import type { Activity } from '../../src/profile/analyse/classify.ts';
import { diagnose } from '../../src/profile/analyse/diagnose.ts';
import type { Lane } from '../../src/profile/analyse/lanes.ts';
import { wholeRun } from '../../src/profile/analyse/phase.ts';
import type { Unseen } from '../../src/profile/analyse/threads.ts';
import type { Background } from '../../src/profile/analyse/windows.ts';

const clock = { fromMs: 0, tickMs: 4, ticks: 1200 };
const wallMs = clock.ticks * clock.tickMs;

interface Program {
  main?: (atMs: number) => Activity;
  workers: number;
  worker: (atMs: number, index: number) => Activity;
  granted?: number;
  machine?: Partial<Surroundings>;
  background?: Partial<Background>;
  unseen?: Unseen[];
}

/** Each thread is sampled at its own moments, as by V8. */
function lane(role: Lane['role'], index: number, activityAt: (atMs: number) => Activity, granted: number): Lane {
  const states = Array.from({ length: clock.ticks }, (_, tick) => {
    const phase = Math.abs(Math.sin(tick * 12.9898 + index * 78.233) * 43_758.5453) % 1;
    return { activity: activityAt((tick + phase) * clock.tickMs), stack: undefined };
  });
  return { name: `${role} ${index}`, role, firstTick: 0, states, granted: [granted] };
}

function analyse({
  main = () => 'idle',
  workers,
  worker,
  granted = 1,
  machine: changes,
  background,
  unseen = [],
}: Program) {
  const lanes = [
    lane('main', -1, main, granted),
    ...Array.from({ length: workers }, (_, index) => lane('worker', index, (atMs) => worker(atMs, index), granted)),
  ];
  const machine = { cpus: 64, quota: null, otherLoad: 0, unreadLoad: 0, ...changes };
  const backgrounds = background
    ? Array(clock.ticks).fill({ work: 0, gc: 0, jit: 0, profiler: 0, unsampled: 0, noCpu: 0, ...background })
    : [];
  const totals = account(lanes, backgrounds, clock, machine, wholeRun(clock));
  expect(Object.values(totals.shares).reduce((sum, share) => sum + share)).toBeCloseTo(1);
  const cpuMs = granted * workers * wallMs;
  return {
    ...totals,
    verdict: diagnose({
      ...totals,
      wallMs,
      phaseMs: wallMs,
      wasStopped: false,
      machine,
      cpuMs,
      otherLoad: machine.otherLoad,
      unreadLoad: 0,
      unseen,
      keepsUp: false,
    }),
  };
}

test.each([2, 20, 400])(
  'a serial half in rounds of %i ms is charged to the main thread, not to the workers',
  (roundMs) => {
    const isSerial = (atMs: number) => atMs % roundMs < roundMs / 2;
    const { verdict, width, shares } = analyse({
      main: (atMs) => (isSerial(atMs) ? 'work' : 'idle'),
      workers: 32,
      worker: (atMs) => (isSerial(atMs) ? 'idle' : 'work'),
    });
    expect(width).toBe(32);
    expect(verdict).toMatchObject({ cause: 'serial' });
    expect(shares.imbalance).toBeLessThan(0.15);
  },
);

test('a main thread that cannot supply its pool is the cause, although one worker gets all tasks', () => {
  const worker = (atMs: number, index: number) => (index === 0 && atMs % 10 < 7 ? 'work' : 'idle');
  expect(analyse({ main: () => 'work', workers: 8, worker }).verdict).toMatchObject({ cause: 'serial' });
});

test('one long task among 16 is imbalance, and the speedup is that of an even division', () => {
  const { verdict } = analyse({
    workers: 16,
    worker: (atMs, index) => (index === 0 || atMs < wallMs / 4 ? 'work' : 'idle'),
  });
  expect(verdict).toMatchObject({ cause: 'imbalance', speedup: expect.closeTo(16 / (1 + 15 / 4), 1) });
});

test.each(['blocked', 'spin'] as const)('16 workers that take turns at a lock are %s', (waiting) => {
  const { verdict } = analyse({
    workers: 16,
    worker: (atMs, index) => (Math.floor(atMs) % 16 === index ? 'work' : waiting),
  });
  expect(verdict).toMatchObject({ cause: waiting });
});

test('workers that block for the input of a busy main thread are no lock contention', () => {
  const worker = (atMs: number, index: number) => (Math.floor(atMs) % 20 === index ? 'work' : 'blocked');
  expect(analyse({ main: () => 'work', workers: 8, worker }).verdict).toMatchObject({ cause: 'serial' });
});

test('an unused CPU is charged to cloning while the only running thread clones', () => {
  expect(analyse({ main: () => 'clone', workers: 8, worker: () => 'idle' }).shares.clone).toBeCloseTo(1);
});

test('waits cost nothing while every CPU works', () => {
  const worker = (_: number, index: number) => (index < 4 ? 'work' : 'blocked');
  expect(analyse({ main: () => 'blocked', workers: 12, worker, machine: { cpus: 4 } }).shares.work).toBeCloseTo(1);
});

test('more threads than CPUs lose none', () => {
  expect(analyse({ workers: 16, worker: () => 'work', granted: 0.25, machine: { cpus: 4 } }).shares.work).toBeCloseTo(
    1,
  );
});

test("a quota is a cause, and other programs' load is none", () => {
  const starved = { workers: 8, worker: () => 'work' as const, granted: 0.25, background: {} };
  expect(analyse({ ...starved, machine: { quota: 2 } }).verdict).toMatchObject({
    cause: 'noCpu',
    speedup: expect.closeTo(4),
  });
  expect(analyse({ ...starved, machine: { cpus: 8, otherLoad: 6 } }).verdict).toEqual({ type: 'busy-machine' });
});

test('the compiler is a loss only where it takes the CPUs of the workers', () => {
  const compiling = { workers: 2, worker: () => 'work' as const, background: { jit: 1 } };
  expect(analyse({ ...compiling, granted: 0.5, machine: { cpus: 2 } }).verdict).toMatchObject({ cause: 'jit' });
  expect(analyse(compiling).shares.jit).toBe(0);
});

test('no cause is named if a busy thread was not seen', () => {
  const worker = (_: number, index: number) => (index < 3 ? 'unsampled' : 'clone');
  expect(analyse({ workers: 4, worker })).toMatchObject({
    shares: { unsampled: expect.closeTo(0.75) },
    verdict: { type: 'unseen-threads' },
  });
  const unseen: Unseen[] = [{ name: 'worker 3', reason: 'unsampled', cpuMs: null }];
  expect(analyse({ main: () => 'work', workers: 2, worker: () => 'idle', unseen }).verdict).toEqual({
    type: 'unseen-threads',
  });
});

test("work in libuv's pool is useful, and a pool that is too small is a loss of its own", () => {
  const hashing = { worker: () => 'idle' as const, background: { work: 4 } };
  expect(analyse({ ...hashing, workers: 4 }).shares.work).toBeCloseTo(1);
  expect(analyse({ ...hashing, workers: 8, background: { work: 4, noCpu: 4 } }).shares.native).toBeCloseTo(0);
  expect(analyse({ ...hashing, workers: 16 }).verdict).toMatchObject({ cause: 'native', speedup: expect.closeTo(4) });
});

test('waiting for a child process is named only if the child was idle too', () => {
  const unseen: Unseen[] = [{ name: 'ffmpeg', reason: 'foreign', cpuMs: null }];
  const waiting = { workers: 2, worker: () => 'blocked' as const, unseen };
  expect(analyse({ ...waiting, machine: { otherLoad: 2 } }).verdict).toEqual({ type: 'unseen-threads' });
  expect(analyse(waiting).verdict).toMatchObject({ cause: 'waiting' });
});
