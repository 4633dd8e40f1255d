/** A simulated case stops after three trials that agree, and still compares with one that has all six. */

import { expect, test } from 'vitest';
import { discover } from '../../src/kernel/registry.ts';
import type { CellSetup } from '../../src/lab/harness/cell.ts';
import { measureLab, planLab, type RunRequest } from '../../src/lab/measure/measure.ts';
import { type Effort, type LabSpec, named, sectionFor } from '../../src/lab.ts';
import { findDoubts } from '../../src/results/caveats/doubts.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { caseValue } from '../../src/results/values/case-value.ts';
import { ratioTo } from '../../src/results/values/compare-cells.ts';
import { atOneDistance } from '../../src/results/values/trials-at-distance.ts';
import { SimulatedCell } from '../../src/simulate/cell.ts';
import { simulatedHost } from '../../src/simulate/host.ts';
import { simulatedMachine } from '../../src/simulate/machine.ts';

const registry = await discover();
const machine = simulatedMachine('core:2');
const THINK_NS: Record<string, readonly number[]> = {
  striped: [10_000, 10_100, 10_000],
  'fetch-add': [20_000, 20_000, 21_000, 40_000, 40_000, 40_000],
};
const LAB: LabSpec = {
  name: 'settling',
  title: 'Settling',
  question: 'How many trials does a case get?',
  threads: () => [2],
  sections: [
    sectionFor('counter', {
      id: 'adding',
      title: 'Adding',
      question: 'How fast?',
      scenario: 'add',
      subjects: named(...Object.keys(THINK_NS)),
    }),
  ],
};

function simulate(effort: Effort): Promise<LabResult> {
  const visits = new Map<string, number>();
  const openCell = (setup: CellSetup): SimulatedCell => {
    const { name } = setup.subject.spec;
    const visit = visits.get(name) ?? 0;
    visits.set(name, visit + 1);
    const thinkNs = THINK_NS[name][visit % THINK_NS[name].length];
    return new SimulatedCell({ ...setup, params: { ...setup.params, thinkNs } }, machine, 1);
  };
  const host = { ...simulatedHost(machine, 1), prepare: async () => ({ kernels: new Map(), openCell }) };
  const choice = { effort, subjects: null, backends: ['wasm'], threads: null, pin: 'cores', capacitySlots: 1024 };
  const request = { choice, registry, host, seed: 1, runs: 1, budgetS: null, label: null, command: 'npm run lab' };
  return measureLab(planLab(LAB, request as unknown as RunRequest), {
    compiling: { step() {}, end() {} },
    progress: { visit() {}, trial() {} },
    signal: new AbortController().signal,
    noiseFloor: null,
  }).then(atOneDistance);
}

const record = await simulate('default');
const [steady, varying] = Object.keys(THINK_NS).map((name) => record.cells.find(({ subject }) => subject === name)!);

test('only the case whose trials agree stops early, and it gets no warning', () => {
  expect([steady.trials.length, varying.trials.length]).toEqual([3, 6]);
  expect(findDoubts(steady, record)).toEqual([]);
});

test('a ratio uses all trials of the case that varies', () => {
  const ratio = ratioTo(steady, varying, {})!;
  expect(ratio.estimate).toBeCloseTo(caseValue(steady).estimate / caseValue(varying).estimate, 10);
  expect(ratio.estimate).toBeCloseTo(2.86, 1);
  expect(ratio.high).toBeGreaterThan(4);
  expect(ratioTo(varying, steady, {})?.low).toBeCloseTo(1 / ratio.high!, 10);
});

test('three trials decide nothing if they differ, or if they were measured', () => {
  expect(ratioTo(steady, { ...varying, trials: varying.trials.slice(0, 3) }, {})?.low).toBeNull();
  const { simulated: _, ...measured } = steady;
  expect(caseValue(measured).low).toBeNull();
});

test('a thorough run simulates every trial', async () => {
  expect((await simulate('thorough')).cells.map(({ trials }) => trials.length)).toEqual([12, 12]);
});
