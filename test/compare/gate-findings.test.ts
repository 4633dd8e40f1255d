/** Every way in which a candidate can differ from its baseline, and what the regression gate makes of it. */

import { expect, test } from 'vitest';
import { trendOf } from '../../src/compare/ci/trend.ts';
import { trendNotes } from '../../src/compare/ci/trend-summary.ts';
import type { Side } from '../../src/compare/shared/runs/read-sides.ts';
import { compareVersions } from '../../src/compare/versions/compare-versions.ts';
import { gateOf } from '../../src/compare/versions/gate.ts';
import { FINDINGS, type FindingKind } from '../../src/compare/versions/gate-words.ts';
import type { Cell, LabResult } from '../../src/results/format/schema.ts';
import { caveatsOf } from './compare-sides.ts';
import { type SeriesPlan, series } from './series.ts';

const isCached = ({ subject }: Cell) => subject === 'spsc-cached';
const cachedTakes = (factor: number) => (cell: Cell) => (isCached(cell) ? factor : 1);
const more = (name: string, plan: Partial<SeriesPlan> = {}) => series({ name, runs: 5, isIntact: true, ...plan });
const before = (plan: Partial<SeriesPlan> = {}) => more('old', plan);
const after = (plan: Partial<SeriesPlan> = {}) => more('newer', plan);

function withRecords(side: Side, change: (record: LabResult, nth: number) => Partial<LabResult>): Side {
  return {
    ...side,
    runs: side.runs.map((run, nth) => ({ ...run, record: { ...run.record, ...change(run.record, nth) } })),
  };
}

/** Changes the case of `spsc-cached`; `null` removes it. */
function withCase(side: Side, change: (cell: Cell, nth: number) => Partial<Cell> | null): Side {
  return withRecords(side, ({ cells }, nth) => ({
    cells: cells.flatMap((cell) => {
      const changes = isCached(cell) ? change(cell, nth) : {};
      return changes === null ? [] : [{ ...cell, ...changes }];
    }),
  }));
}

const joined = (...sides: Side[]): Side => ({ from: sides[0].from, runs: sides.flatMap(({ runs }) => runs) });
const inLab = (side: Side, name: string) => withRecords(side, ({ lab }) => ({ lab: { ...lab, name } }));
const byMethod2 = (side: Side) => withRecords(side, ({ config }) => ({ config: { ...config, method: 2 } }));
const onlyCached = (side: Side) => withRecords(side, ({ cells }) => ({ cells: cells.filter(isCached) }));
const without = (side: Side) => withCase(side, () => null);
const slowed = ({ trials }: Cell, factor: number) => ({
  trials: trials.map((trial) => ({ ...trial, durationNs: trial.durationNs * factor })),
});
const emptied = ({ trials }: Cell, count: number) => ({
  trials: trials.map((trial, at) => (at < count ? { ...trial, ops: 0 } : trial)),
});
const withNewParameter = ({ params }: Cell) => ({ params: { ...params, steps: 0 } });
const WRONG = { checks: { invariantsHeld: false, details: ['An item was lost.'] } };
const HUNG = { error: 'A thread hung.' };
const COUNTING = { outcomes: [] };

function gate(sides: readonly Side[], reference: string | null = null, isStrict = true) {
  return gateOf(sides, compareVersions(sides, { reference }), [], { isStrict });
}

const CASES: Record<string, [() => Side[], ...FindingKind[]]> = {
  'identical code': [() => [before(), after()]],
  'identical code on a machine that drifted': [() => [before(), after({ controlNs: 180, factor: () => 1.2 })]],
  'a case that scatters a little': [() => [before(), withCase(after(), (cell, nth) => slowed(cell, 0.8 + nth / 10))]],
  'changed code that is faster': [
    () => [
      withCase(before(), () => ({ subjectCodeHash: 'a' })),
      withCase(after({ factor: cachedTakes(0.3) }), () => ({ subjectCodeHash: 'b' })),
    ],
  ],
  'another measuring method': [() => [before(), byMethod2(after())], 'method'],
  'a slower case by another method': [() => [before(), byMethod2(after({ factor: () => 2 }))], 'slower'],
  'shorter trials': [() => [before(), after({ trialMs: 9 })]],
  'labels that name the sides': [() => [before({ machine: { label: 'old' } }), after({ machine: { label: 'new' } })]],
  'a new parameter': [() => [before(), withCase(after(), withNewParameter)]],
  'a slower case with a new parameter': [
    () => [before(), withCase(after({ factor: cachedTakes(3) }), withNewParameter)],
    'slower',
  ],
  'a new case': [() => [without(before()), after()]],
  'a case that counts outcomes': [() => [before(), after()].map((side) => withCase(side, () => COUNTING))],
  'an empty trial on both sides': [() => [before(), after()].map((side) => withCase(side, (c) => emptied(c, 1)))],

  'a slower case beside faster ones, with drift': [
    () => [before(), after({ controlNs: 132, factor: (cell) => (isCached(cell) ? 2 : 0.5) })],
    'slower',
  ],
  'a slower case that the fullest run lacks': [
    () => [
      joined(without(before()), onlyCached(more('x'))),
      joined(without(after()), onlyCached(more('y', { factor: () => 2 }))),
    ],
    'slower',
  ],
  'a slower case that another lab has too': [
    () => [
      joined(before(), inLab(more('x'), 'other')),
      joined(after(), inLab(more('y', { factor: cachedTakes(1.3) }), 'other')),
    ],
    'slower',
  ],
  'a slower case of a missing lab, which another lab has too': [
    () => [joined(without(before()), inLab(more('x'), 'other')), after({ factor: cachedTakes(2) })],
    'slower',
    'missing',
  ],
  'a slower case with shorter trials': [() => [before(), after({ trialMs: 9, factor: cachedTakes(2) })], 'slower'],
  'a slower case on the third side': [() => [before(), after(), more('x', { factor: cachedTakes(2) })], 'slower'],

  'a wrong result in one run': [() => [before(), withCase(after(), (_, nth) => (nth ? {} : WRONG))], 'failed'],
  'a hang in one run of six': [() => [before(), withCase(after({ runs: 6 }), (_, nth) => (nth ? {} : HUNG))], 'failed'],
  'no operations': [() => [before(), withCase(after(), (cell) => emptied(cell, 999))], 'failed'],
  'no trials': [() => [before(), withCase(after(), () => ({ trials: [] }))], 'failed'],
  'a new case that is wrong': [() => [without(before()), withCase(after(), () => WRONG)], 'failed'],
  'a wrong result after a hang': [() => [withCase(before(), () => HUNG), withCase(after(), () => WRONG)], 'failed'],
  'a forbidden outcome': [
    () => [withCase(before(), () => COUNTING), withCase(after(), () => ({ ...COUNTING, ...WRONG }))],
    'failed',
  ],
  'a failed case beside slower ones': [
    () => [before(), withCase(after({ factor: () => 2 }), () => HUNG)],
    'failed',
    'slower',
  ],

  'a case that failed on both sides': [() => [before(), after()].map((s) => withCase(s, () => HUNG)), 'failedBefore'],
  'a case that failed in the baseline': [() => [withCase(before(), () => WRONG), after()], 'failedBefore'],
  'a missing case': [() => [before(), without(after())], 'missing'],
  'a case that only the third side has': [() => [before(), without(after()), more('x')], 'missing'],
  'a missing lab': [() => [joined(before(), inLab(more('x'), 'other')), after()], 'missing'],
  'other parameters': [
    () => [before(), withCase(after(), ({ params }) => ({ params: { ...params, capacitySlots: 2 } }))],
    'setup',
  ],
  'a slower case with other parameters': [
    () => [
      before(),
      withCase(after({ factor: cachedTakes(3) }), ({ params }) => ({ params: { ...params, capacitySlots: 2 } })),
    ],
    'setup',
  ],
  'a case in no section': [
    () => [withCase(before(), () => ({ id: 'other' })), withCase(after(), () => ({ id: 'other' }))],
    'missing',
  ],
  'other CPUs': [
    () => [before(), withCase(after(), ({ placement }) => ({ placement: { ...placement, cpus: [0, 0] } }))],
    'setup',
  ],
  'runs of old code among the new': [
    () => [before(), withCase(after(), (_, nth) => ({ subjectCodeHash: nth ? 'a' : 'b' }))],
    'mixed',
  ],
  'another benchmark loop': [
    () => [before(), after()].map((side) => withCase(side, () => ({ scenarioCodeHash: side.from }))),
    'scenario',
  ],
  'an interrupted run': [() => [before(), withRecords(after(), (_, nth) => ({ complete: nth > 0 }))], 'interrupted'],
  'an empty trial': [() => [before(), withCase(after(), (cell, nth) => emptied(cell, nth ? 0 : 1))], 'stalled'],
  'one run a side': [() => [before({ runs: 1 }), after({ runs: 1 })], 'runs'],
  'a case that four runs have': [() => [before(), withCase(after(), (_, nth) => (nth ? {} : null))], 'runs'],
  'no controls': [() => [before({ controlNs: null }), after()], 'control'],
  'another phase': [() => [before(), after({ controlNs: 600, factor: () => 3 })], 'phase'],
  'a slowdown that the drift may explain': [
    () => [before(), withCase(after({ controlNs: 210 }), (cell, nth) => slowed(cell, 1 + nth / 2))],
    'machine',
  ],
  'a case that is very slow in two runs': [
    () => [before(), withCase(after(), (cell, nth) => slowed(cell, nth < 2 ? 10 : 1))],
    'noise',
  ],
  'a case that is probably slower': [
    () => [before(), withCase(after(), (cell, nth) => slowed(cell, 1.1 + nth / 10))],
    'noise',
  ],
  'a noise floor that hides a slowdown': [
    () => [
      before(),
      withRecords(after({ factor: cachedTakes(2.2) }), () => ({
        noiseFloor: { ratio: 2, betweenRuns: 2, from: '', at: '' },
      })),
    ],
    'noise',
  ],
};

/** Every case is still compared. */
const COVERAGE: FindingKind[] = ['method', 'scenario', 'interrupted'];

test.each(Object.entries(CASES))('%s, with and without --strict', (_, [makeSides, ...kinds]) => {
  const sides = makeSides();
  const comparison = compareVersions(sides);
  const [strict, usual] = [true, false].map((isStrict) => gateOf(sides, comparison, [], { isStrict }));
  const reasons = kinds.map((kind) => ({ reason: FINDINGS[kind].reason }));
  expect(strict).toMatchObject({
    outcome: kinds.length === 0 ? 'passed' : FINDINGS[kinds[0]].outcome,
    findings: reasons,
  });
  expect(usual).toMatchObject(
    kinds.every((kind) => COVERAGE.includes(kind))
      ? { outcome: 'passed', findings: [], warnings: reasons }
      : { outcome: FINDINGS[kinds[0]].outcome, findings: reasons, warnings: [] },
  );
});

test('without --strict, a missing case hides no other finding', () => {
  const otherCpus = withCase(onlyCached(after()), ({ placement }) => ({ placement: { ...placement, cpus: [0, 0] } }));
  const sides = [
    [before(), without(after({ factor: () => 2 }))],
    [before(), without(after({ runs: 1 }))],
    [before(), otherCpus],
    [before(), after(), inLab(more('x'), 'other')],
  ];
  expect(sides.map((one) => gate(one, null, false).outcome)).toEqual(['slower', 'undecided', 'undecided', 'undecided']);
});

test('a finding names the case, and the side if there are several', () => {
  const { findings } = gate([before(), after(), more('x', { factor: cachedTakes(2) })]);
  expect(findings[0].items).toEqual([expect.stringMatching(/^x: \S*spsc-cached\S*: speed 0\.(49|50)\dx \(/)]);
});

test('with a single run, the case that looks slowest is named first', () => {
  const { findings } = gate([before({ runs: 1 }), after({ runs: 1, factor: cachedTakes(10) })]);
  expect(findings[0].items[0]).toContain('spsc-cached');
});

test('with --reference, both a slower reference and a lower speedup fail the gate', () => {
  const outcomeOf = (factor: number) => gate([before(), after({ factor: cachedTakes(factor) })], 'spsc-cached').outcome;
  expect([10, 1, 0.5].map(outcomeOf)).toEqual(['slower', 'passed', 'slower']);
});

test('comparisons, trends and the gate name a change of the measuring method, and only that', () => {
  const textsOf = (sides: Side[]) => {
    const trend = trendOf([joined(...sides.map((side) => withRecords(side, () => ({ seriesId: side.from }))))]);
    const notices = caveatsOf(compareVersions(sides));
    return [notices, trend.changes, trendNotes(trend), gate(sides).findings[0].items].map(String);
  };
  const slower = after({ factor: () => 2 });
  for (const text of textsOf([before(), byMethod2(slower)])) expect(text).toMatch(/measuring method/i);
  for (const text of textsOf([before(), slower].map(byMethod2))) expect(text).not.toMatch(/method/);
});
