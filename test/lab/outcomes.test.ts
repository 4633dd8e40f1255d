/** Scenarios that count outcomes: their grades, and what a forbidden one does to a run. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import scenario from '../../bench/litmus/outcomes.ts';
import sb from '../../bench/shapes/sb.ts';
import lab from '../../labs/litmus/lab.ts';
import type { ThreadOutcome } from '../../src/contract.ts';
import { discover, PROJECT } from '../../src/kernel/registry.ts';
import { OpenCell } from '../../src/lab/harness/cell.ts';
import { countOutcomes, forbiddenSeen } from '../../src/lab/measure/outcomes.ts';
import { recordCells } from '../../src/lab/measure/record.ts';
import { runPlan } from '../../src/lab/measure/run.ts';
import { type PlannedCell, planRun } from '../../src/lab/plan/plan.ts';
import { failureOf } from '../../src/results/values/value.ts';
import { syntheticTopology } from '../machine/synthetic-machine.ts';

const SEES_NOTHING = join(PROJECT, 'test/lab/fixtures/sees-nothing.ts');
const SETTINGS = { blocks: 1, trialsPerVisit: 1, trialMs: 5, warmupTrialMs: 2, mostWarmupTrials: 1 };
const [ATOMIC, PLAIN] = [0, 1];

const gradesOf = (form: number) =>
  Object.fromEntries(scenario.outcomes(sb, { threads: 2, form }).map(({ name, grade }) => [name, grade]));

test('an interleaving is allowed; the rest is interesting without atomics, and forbidden with them', () => {
  expect(gradesOf(ATOMIC)).toMatchObject({ '0,0': 'forbidden', '0,1': 'allowed', '1,0': 'allowed', '1,1': 'allowed' });
  expect(gradesOf(PLAIN)).toMatchObject({ '0,0': 'interesting', '0,1': 'allowed', '1,0': 'allowed', '1,1': 'allowed' });
});

test('a value that no thread stores is forbidden in every form', () => {
  for (const form of [ATOMIC, PLAIN]) expect(gradesOf(form)).toMatchObject({ '2,0': 'forbidden', '0,3': 'forbidden' });
});

test('what the threads counted is added up, and a forbidden outcome is named with its reason', () => {
  const cell = {
    subject: { path: '', spec: sb },
    scenario: { path: '', spec: scenario },
    params: { threads: 2, form: ATOMIC },
  } as unknown as PlannedCell;
  const thread = (...counts: number[]) => ({ counts: Int32Array.from(counts) }) as unknown as ThreadOutcome;
  const clean = countOutcomes(cell, [thread(0, 5), thread(0, 7, 0, 0, 1)]);
  expect(clean.filter(({ times }) => times > 0).map(({ name, times }) => [name, times])).toEqual([
    ['1,0', 12],
    ['0,1', 1],
  ]);
  expect(forbiddenSeen(clean)).toEqual([]);
  expect(forbiddenSeen(countOutcomes(cell, [thread(3)]))).toEqual([
    expect.stringMatching(/^Forbidden outcome 0,0 was observed: .+\.$/),
  ]);
});

test('a cell with a forbidden outcome has no score, but keeps its counts', async () => {
  const registry = await discover([SEES_NOTHING]);
  const plan = planRun(lab, registry, syntheticTopology({ coresPerL3: 2 }), {
    ...{ effort: 'quick', subjects: ['sees-nothing'], backends: ['js'], threads: null, pin: 'none', capacitySlots: 64 },
  });
  const quiet = { visit: () => {}, trial: () => {} };
  const runs = await runPlan(plan, new Map(), SETTINGS, 1, quiet, new AbortController().signal);
  const { cells } = recordCells(plan, runs);
  const [atomic, plain] = [ATOMIC, PLAIN].map((form) => cells.find(({ params }) => params.form === form));
  expect(atomic && failureOf(atomic)).toBe('Forbidden outcome 0,0 was observed: neither thread saw the other’s store.');
  expect(plain && failureOf(plain)).toBe(null);
  for (const cell of [atomic, plain]) {
    expect(cell?.trials[0].figures?.['0,0']).toBeGreaterThan(0);
    expect(cell?.outcomes?.map(({ name }) => name).sort()).toEqual(['0,0', '0,1', '1,0', '1,1']);
  }
});

test('tests of three and four threads also run where threads share CPUs, and show nothing forbidden', async () => {
  const registry = await discover();
  const counting = registry.scenario('litmus', 'outcomes');
  for (const subject of registry.ofKind('litmus').filter(({ spec }) => spec.threads > 2)) {
    const { threads } = subject.spec;
    const params = { threads, form: ATOMIC };
    const cell = new OpenCell({
      ...{ subject, scenario: counting, params, kernel: null },
      cpus: Array<null>(threads).fill(null),
    });
    const trial = await cell.trial(20);
    await cell.close();
    const outcomes = countOutcomes({ subject, scenario: counting, params }, trial);
    expect(outcomes.reduce((sum, { times }) => sum + times, 0)).toBeGreaterThan(0);
    expect(forbiddenSeen(outcomes)).toEqual([]);
  }
});
