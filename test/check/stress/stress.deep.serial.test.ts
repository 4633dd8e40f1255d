/** Stress rounds with real threads: healthy subjects pass, broken ones are found. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { CHANGED, TIMED_OUT, WOKEN } from '../../../src/atomics/wait.ts';
import { drawConfiguration } from '../../../src/check/stress/configuration.ts';
import { historyWindow } from '../../../src/check/stress/history-window.ts';
import { stressedKind } from '../../../src/check/stress/kinds.ts';
import { SUM } from '../../../src/check/stress/protocol.ts';
import type { StressedKind } from '../../../src/check/stress/round.ts';
import type { Violation } from '../../../src/check/stress/stress.ts';
import { ThreadPool } from '../../../src/check/stress/thread-pool.ts';
import type { Backend } from '../../../src/contract.ts';
import { buildKernels } from '../../../src/kernel/build.ts';
import { discover, type FoundSubject } from '../../../src/kernel/registry.ts';
import { plant } from '../../seeded-bugs/planted.ts';
import { compile, MIXED, requestOf, run, SEED } from './request.ts';

/** Seconds within which a broken subject must be found: one to three rounds of 20 to 60 ms, on a busy machine longer. */
const BUDGET = 40;

const PATIENT = { patienceMs: 20_000, signal: new AbortController().signal, onQuiet: () => {} };
const EARLY_RING = { subjects: ['early-ring'], also: [join(import.meta.dirname, 'early-ring.ts')] };
const LOOPING_INIT = { subjects: ['looping-init'], also: [join(import.meta.dirname, 'looping-init.ts')] };

const BUGS = await plant(['lock']);
const HIDES_THE_DEATH = {
  subjects: ['recoverable-hides-the-death'],
  also: [join(BUGS, 'recoverable-hides-the-death.ts')],
};

beforeAll(() =>
  compile({
    subjects: [
      'spsc-cached',
      'futex',
      'recoverable',
      'spsc-lamport',
      ...EARLY_RING.subjects,
      ...HIDES_THE_DEATH.subjects,
    ],
    also: [...EARLY_RING.also, ...HIDES_THE_DEATH.also],
  }),
);

describe(`seed ${SEED}`, () => {
  test('a ring and a lock pass, and their operations are counted', async () => {
    let found: Awaited<ReturnType<typeof run>>;
    do {
      found = await run({ subjects: ['spsc-cached', 'futex'], mixtures: MIXED, seconds: 0.5 });
      expect(found.violation).toBeNull();
    } while (found.tallies.some(({ rounds }) => rounds === 0)); // on a busy machine
    const { tallies, litmus } = found;
    for (const { rounds, operations, mixtures } of tallies) {
      expect(rounds).toBeGreaterThan(0);
      expect(operations).toBeGreaterThan(rounds);
      expect([...mixtures]).toEqual(MIXED.map((mixture) => [mixture, rounds]));
    }
    expect(litmus.rounds).toBe(0);
  });

  test('no litmus outcome is forbidden, and each test has outcomes', async () => {
    const { litmus } = await run({ subjects: [], withLitmus: true, seconds: 0.1 });
    expect(litmus.wrong).toBeNull();
    expect([...litmus.outcomes.keys()]).toEqual(
      expect.arrayContaining(['SB', 'MP', 'LB', 'CoRR', 'IRIW', '2+2W', 'MP, plain data', 'SB, plain', 'ping-pong']),
    );
  });

  test('a lock that looks and then stores lets two threads in', async () => {
    const { violation } = await run({
      subjects: ['tas-locks-in-two-steps'],
      also: [join(BUGS, 'tas-locks-in-two-steps.ts')],
      mixtures: ['js'],
      seconds: BUDGET,
    });
    expect(violation?.result.wrong).toMatch(
      /^(While thread \d+ held the lock|Thread \d+ acquired the lock while|unlock failed)/,
    );
  });

  test('a ring that publishes a slot before it fills it is found, and the record shows where', async () => {
    const { violation } = await run({ ...EARLY_RING, mixtures: MIXED, seconds: BUDGET });
    expect(violation).not.toBeNull();
    const { result, configuration } = violation as Violation;
    expect(result.wrong).toBeTruthy();
    if (!configuration.round.isRecorded) return;
    const window = historyWindow(result.history ?? [], result.culprits ?? []);
    expect(window.filter((line) => line.startsWith('>')).length).toBe(result.culprits?.length);
  });

  test('a ring whose init never returns is found, although the main thread is in it', async () => {
    const { violation } = await run({ ...LOOPING_INIT, mixtures: ['js'], patienceMs: 50, seconds: BUDGET });
    expect(violation?.result.wrong).toMatch(/main thread.*initializing.*0\.3 s/);
  });

  test('an interrupt reaches the main thread in a ring whose init never returns, and is not taken for a finding', async () => {
    const listen = () => {};
    process.on('SIGINT', listen);
    // Again and again: the main thread need not be there yet.
    const sender = spawn('sh', ['-c', `while sleep 0.3; do kill -INT ${process.pid}; done`]);
    onTestFinished(async () => {
      sender.kill();
      await once(sender, 'exit');
      process.off('SIGINT', listen);
    });
    const { violation, tallies, cut } = await run({ ...LOOPING_INIT, mixtures: ['js'], seconds: 0.1 });
    expect(violation).toBeNull();
    expect(tallies[0].rounds).toBe(0);
    const reason = /^Interrupted.*initializing/;
    expect(cut).toEqual({ subject: 'looping-init', reason: expect.stringMatching(reason) });
  });

  test('a lock that hides the death of its holder is found after a death', async () => {
    const { subjects, also } = HIDES_THE_DEATH;
    const seed = await deadlySeed(subjects[0], also);
    const { violation } = await run({ subjects, also, patienceMs: 500, seconds: BUDGET, seed });
    expect(violation?.configuration.kill).toBeTruthy();
  });

  test.for(['recoverable', 'spsc-lamport'])('%s survives the end of a thread at any moment', async (name) => {
    const seed = await deadlySeed(name);
    const { violation, tallies } = await run({ subjects: [name], seconds: 0.2, seed });
    expect(violation).toBeNull();
    expect(tallies[0].deaths).toBeGreaterThan(0);
  });
});

/** A seed whose first round ends a thread. */
async function deadlySeed(name: string, also: readonly string[] = []): Promise<number> {
  const found = (await discover(also)).subjects.find(({ spec }) => spec.name === name) as FoundSubject;
  const kind = stressedKind(found.spec) as StressedKind;
  const choices = requestOf({ subjects: [name], seconds: 1 });
  let seed = SEED;
  while (drawConfiguration(found.spec, kind, choices, seed).kill === null) seed++;
  return seed;
}

const PAIRS: readonly (readonly [Backend, Backend])[] = [
  ['js', 'js'],
  ['wasm', 'wasm'],
  ['js', 'wasm'],
  ['wasm', 'js'],
];

test.for(PAIRS)('when a sleeper (%s) has been ended, notify(1) wakes the younger one (%s)', async (backends) => {
  const driver = join(import.meta.dirname, 'sleeper.ts');
  const [wasm] = backends.includes('wasm') ? await buildKernels([{ entry: driver }]) : [];
  const kernelOf = (backend: Backend) => (backend === 'wasm' && wasm ? new WebAssembly.Module(wasm) : null);
  const pool = new ThreadPool(2);
  try {
    const words = pool.prepare(1);
    const tasks = backends.map((backend, self) => ({
      ...{ driver, subject: null, role: 'sleep', self, cpu: null, kernel: kernelOf(backend) },
    }));
    let woken = -1;
    const onKill = () => {
      woken = Atomics.notify(words, 0, 1);
    };
    const timing = { ...PATIENT, roundMs: 10, kill: { rank: 0, afterMs: 60 }, onKill, survivorsMayBlock: false };
    const played = await pool.play(tasks, 1, timing);
    expect(played).toMatchObject({ dead: 0, failed: null, hanging: [] });
    expect(woken).toBe(1);
    expect({ [WOKEN]: 'woken', [CHANGED]: 'changed', [TIMED_OUT]: 'timed out' }[pool.mine[1][SUM]]).toBe('woken');
  } finally {
    await pool.close();
  }
});

test('where one thread cannot begin, those at the start line are sent back', async () => {
  const pool = new ThreadPool(3);
  try {
    pool.prepare(1);
    const sleeper = join(import.meta.dirname, 'sleeper.ts');
    const tasks = [sleeper, sleeper, join(import.meta.dirname, 'missing.ts')].map((driver, self) => ({
      ...{ driver, subject: null, role: 'sleep', self, cpu: 0, kernel: null },
    }));
    const played = await pool.play(tasks, 1, { ...PATIENT, roundMs: 10, kill: null, survivorsMayBlock: false });
    expect(played).toMatchObject({ dead: null, hanging: [], givenUp: null, failed: { rank: 2 } });
  } finally {
    await pool.close();
  }
});

test('after an interrupt nobody waits long for threads that do not come back', async () => {
  const driver = join(import.meta.dirname, 'sleeper.ts'); // both sleep longer than the patience that is left
  const pool = new ThreadPool(2);
  try {
    pool.prepare(1);
    const tasks = [0, 1].map((self) => ({ driver, subject: null, role: 'sleep', self, cpu: null, kernel: null }));
    const quiet: (readonly number[])[] = [];
    const patience = {
      patienceMs: 20_000,
      signal: AbortSignal.abort(),
      onQuiet: (ranks: readonly number[]) => quiet.push(ranks),
    };
    const played = await pool.play(tasks, 1, { ...patience, roundMs: 10, kill: null, survivorsMayBlock: false });
    expect(played).toMatchObject({ hanging: [0, 1], givenUp: { awaited: 'progress', isCut: true } });
    expect(quiet[0]).toEqual([0, 1]);
  } finally {
    await pool.close();
  }
});
