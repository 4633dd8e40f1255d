/** Expectations that rest on fits, steps, matrices, shares and pooled ratios, in worlds that keep the law and in worlds that break it. */
import { expect, test } from 'vitest';
import { someReordered } from '../../labs/litmus/figures.ts';
import { judge } from '../../src/course/predict/judge.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { findLabs } from '../../src/lab/find.ts';
import type { PlannedCell } from '../../src/lab/plan/plan.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { type Expectations, type Outcome, outcomesIn } from './expectation.ts';
import { ALGORITHMS } from './expected-algorithms.ts';
import { HARDWARE } from './expected-hardware.ts';
import { type Doing, type Invented, invent, recordOf, subjects, withFigures } from './invented-runs.ts';

const MACHINE = { packages: 2, coresPerL3: 4 };
const labs = await findLabs();

type World = (cell: PlannedCell, invented: Invented) => Partial<Doing>;

const EXPECTATIONS: Record<string, Expectations> = { ...HARDWARE, ...ALGORITHMS };

/** Every case costs a bootstrap, so the runs have only these sections. */
const SECTIONS: Record<string, string[]> = {
  batching: ['publishes', 'flushes', 'locks', 'barriers'],
  locks: ['contended', 'crowded'],
  rwlocks: ['locks'],
  counters: ['lost-updates'],
  'false-sharing': ['atomic-adds'],
  latency: ['matrix', 'methods'],
  pinning: ['crowd'],
  litmus: ['plain', 'atomic', 'flag'],
  structures: ['map-mixes'],
  tail: ['fan-out', 'hedging', 'omission'],
};

function runIn(name: string, world: World, change = (record: LabResult) => record): LabResult {
  const lab = labs.get(name)!;
  const invented = invent({ ...lab, sections: lab.sections.filter(({ id }) => SECTIONS[name].includes(id)) }, MACHINE);
  return change(recordOf(invented, (cell) => ({ ns: 1000, ...world(cell, invented) })));
}

function outcomeOf(
  name: string,
  expectation: string,
  world: World,
  change?: (record: LabResult) => LabResult,
): Outcome {
  return outcomesIn(runIn(name, world, change), { [expectation]: EXPECTATIONS[name][expectation] })[expectation];
}

/** One thread gets most. */
const unfair: World = ({ threads }) => ({
  shares: Array.from({ length: threads }, (_, at) => (at === 0 ? 0.9 : 0.1 / (threads - 1))),
});

/** Each package's pairs, and those between the two. */
const byDistance =
  (near: number, far: number): World =>
  (_, { machine }) => ({
    pairNs: (a, b) => {
      const [one, other] = [a, b].map((cpu) => machine.topology.places?.find((place) => place.cpu === cpu)?.package);
      return one === other ? near : far;
    },
  });

const stepAt =
  (bytes: number): World =>
  ({ params }) => ({ ns: params.strideBytes < bytes ? 400 : 100 });

const uniform: World = () => ({});

test.for<[lab: string, expectation: string, keeps: World, breaks: World]>([
  [
    'batching',
    'the time per unit is within 25 % of a + b/k',
    ({ params }) => ({ ns: 15 + 100 / params.batch }),
    ({ params }) => ({ ns: (15 + 100 / params.batch) * 3 ** (Math.log2(params.batch) % 3) }),
  ],
  ['locks', 'FIFO locks are fair', uniform, unfair],
  ['locks', 'FIFO locks are fair when oversubscribed', uniform, unfair],
  ['rwlocks', 'FIFO and phase-fair locks are fair', uniform, unfair],
  ['false-sharing', 'adds get cheaper at a stride of half a line to two lines', stepAt(64), stepAt(256)],
  ['latency', 'latency grows with each level of the machine', byDistance(1000, 3000), byDistance(3000, 1000)],
  [
    'latency',
    'the latencies show no level that the topology lacks',
    byDistance(1000, 3000),
    () => ({ pairNs: (a, b) => (a >> 1 === b >> 1 ? 300 : 1000) }),
  ],
  [
    'structures',
    'under a lock, gets have a higher p99',
    ({ subject }) => ({ ns: subject.spec.name === 'map-futex' ? 2000 : 1000 }),
    uniform,
  ],
  [
    'tail',
    'the corrected p99 is within 2x of an open loop’s',
    uniform,
    ({ params }) => ({ ns: params.waits === 0 ? 3000 : 1000 }),
  ],
  ['pinning', 'unpinned threads migrate when oversubscribed', () => ({ migrations: () => 1 }), uniform],
])('%s: %s', ([lab, expectation, ...worlds]) => {
  expect(worlds.map((world) => outcomeOf(lab, expectation, world))).toEqual(['confirmed', 'contradicted']);
});

test.for([
  [0.05, 'confirmed'],
  [0, 'contradicted'],
] as const)('counters: a lost share of %f in each trial: %s', ([lostShare, outcome]) => {
  const counting = (record: LabResult) => withFigures(record, () => ({ lostShare }));
  expect(outcomeOf('counters', 'additions without atomics are lost', uniform, counting)).toBe(outcome);
});

/** Every outcome of a test once, and those that only a reordering explains so many times. */
const outcomes = (reordered: (subject: string) => number, others: number) => (record: LabResult) =>
  withFigures(record, ({ subject, outcomes = [] }) =>
    Object.fromEntries(
      outcomes.map(({ name, grade }) => [name, grade === 'allowed' ? others : reordered(subject)] as const),
    ),
  );
const ENOUGH = 1_000_000;

test.for<[expectation: string, outcome: Outcome, reordered: (subject: string) => number, others: number]>([
  ['atomic accesses have no forbidden outcome', 'confirmed', () => 0, ENOUGH],
  ['atomic accesses have no forbidden outcome', 'contradicted', (subject) => (subject === 'mp' ? 1 : 0), ENOUGH],
  ['atomic accesses have no forbidden outcome', 'undecided', () => 0, 5],
  ['an atomic flag is never seen before its data', 'confirmed', () => 0, ENOUGH],
  ['an atomic flag is never seen before its data', 'contradicted', (subject) => (subject === 'mp' ? 1 : 0), ENOUGH],
])('litmus: %s: %s', ([expectation, outcome, reordered, others]) => {
  expect(outcomeOf('litmus', expectation, uniform, outcomes(reordered, others))).toBe(outcome);
});

test.for([
  [1, 'right'],
  [0, 'undecided'],
] as const)('litmus: with %i reordering in each trial, the prediction that some occur is %s', ([times, verdict]) => {
  const found = new Findings(
    runIn(
      'litmus',
      uniform,
      outcomes(() => times, ENOUGH),
    ),
    subjects,
  );
  expect(
    judge(
      found,
      someReordered('plain', ({ shape }) => shape === 'SB'),
      { above: 0 },
    ).verdict,
  ).toBe(verdict);
});

/** Slow requests in terms of what the law expects, and the share of the requests that get a copy. */
const requests = (slow: number, copies: number) => (record: LabResult) => {
  const cells = record.cells.map((cell) => {
    const { servers, slowPercent } = cell.params;
    const trials = cell.trials.map((trial) => {
      const expected = trial.ops * (1 - (1 - slowPercent / 100) ** servers);
      const figures = { slow: Math.round(slow * expected), copies: Math.round(copies * trial.ops * servers) };
      return { ...trial, figures };
    });
    return { ...cell, trials };
  });
  return { ...record, cells };
};

test.for<[expectation: string, outcome: Outcome, slow: number, copies: number]>([
  ['the share of slow requests follows 1 - (1 - p)ⁿ', 'confirmed', 1, 0],
  ['the share of slow requests follows 1 - (1 - p)ⁿ', 'contradicted', 1.5, 0],
  ['hedging after the p95 copies fewer than half of the requests', 'confirmed', 1, 0.05],
  ['hedging after the p95 copies fewer than half of the requests', 'contradicted', 1, 1],
])('tail: %s: %s', ([expectation, outcome, slow, copies]) => {
  expect(outcomeOf('tail', expectation, uniform, requests(slow, copies))).toBe(outcome);
});
