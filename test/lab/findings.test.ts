/** Findings from invented times: which row they call faster, and by how much. */

import { describe, expect, test } from 'vitest';
import { conclude } from '../../src/lab/conclude/conclude.ts';
import { mergeRuns } from '../../src/lab/conclude/merge-runs.ts';
import {
  atThreads,
  type FindingSpec,
  HANDOFFS,
  type LabSpec,
  named,
  sectionFor,
  type TableSpec,
} from '../../src/lab.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { screenFindings } from '../../src/results/text/finding-text.ts';
import { invent, recordOf, subjects, withFigures } from '../labs/invented-runs.ts';
import { withCommand } from '../results/sample.ts';

const TABLE: TableSpec = { name: 'Locks', section: 'locks', byThreads: true };
const LAB: LabSpec = {
  name: 'test',
  title: 'Test',
  question: 'Which?',
  threads: () => [2],
  sections: [
    sectionFor('lock', {
      id: 'locks',
      title: 'Locks',
      question: 'Which?',
      scenario: 'contended',
      subjects: named('tas', 'mcs', 'clh'),
      sweep: () => atThreads(2),
    }),
  ],
  overview: {
    tables: [TABLE],
    findings: [
      {
        table: TABLE,
        of: 'tas',
        than: 'mcs',
        sentence: (ratio) => `tas is ${ratio} as fast as mcs`,
        cause: 'It spins.',
      },
    ],
  },
};

/** @param noisy - a row whose blocks take half or twice its time. */
function runWith(ns: Readonly<Record<string, number>>, noisy?: string): LabResult {
  return recordOf(invent(LAB, { coresPerL3: 2 }, 'quick', ['js']), ({ subject }) => ({
    ns: ns[subject.spec.name],
    noise: (block) => (subject.spec.name === noisy ? [0.5, 2][block % 2] : 1),
  }));
}

function findingsOf(record: LabResult, experiment?: LabSpec['experiment']) {
  return screenFindings(conclude({ ...LAB, ...(experiment && { experiment }) }, record, subjects).overview);
}

/** Returns the faster row, the slower one and their ratio as a reader takes them from the sentence, or nothing for a tie. */
function claimIn(sentence: string): (string | number)[] {
  const rows = sentence.match(/\b(tas|mcs|clh)\b/g) ?? [];
  const [, ratio, word] = /([\d.]+)x as (fast|long)/.exec(sentence) ?? [];
  return ratio === undefined ? [] : [...(word === 'fast' ? rows : rows.toReversed()), Number(ratio)];
}

test.for([
  { added: [], named: ['clh', 'mcs'], claim: ['mcs', 'clh', 3] },
  { added: ['clh'], named: ['mcs'], claim: ['mcs', 'clh', 3] },
  { added: ['tas'], named: ['clh'], claim: ['tas', 'clh', 6] },
  { added: ['clh'], named: [], claim: ['tas', 'clh', 6] },
  { added: ['tas'], named: [], claim: ['tas', 'mcs', 2] },
  { added: ['clh', 'mcs'], named: [], claim: ['mcs', 'clh', 3] },
])('with $added added and $named named, the first finding is $claim', ({ claim, ...experiment }) => {
  const [{ sentence, figure }] = findingsOf(runWith({ tas: 100, mcs: 200, clh: 600 }), experiment);
  expect(claimIn(sentence)).toEqual(claim);
  expect(figure.estimate).toBeCloseTo(Number(claim[2]));
});

test('rows within the noise floor have no winner', () => {
  const [{ sentence }] = findingsOf(runWith({ tas: 100, mcs: 102, clh: 600 }), { added: [], named: ['tas', 'mcs'] });
  expect(claimIn(sentence)).toEqual([]);
});

test.for([
  { tas: 50, claim: ['tas', 'mcs', 4], cause: 'It spins.' },
  { tas: 800, claim: ['mcs', 'tas', 4], cause: undefined },
])('a lab’s finding is $claim, and has its cause only if the lab expects that', ({ tas, claim, cause }) => {
  const [finding] = findingsOf(runWith({ tas, mcs: 200, clh: 600 }));
  expect(claimIn(finding.sentence)).toEqual(claim);
  expect(finding.figure.estimate).toBeCloseTo(4);
  expect(finding.cause).toBe(cause);
});

test('a row that was wrong in another case, in one run of a series, wins nothing', () => {
  const runs = [true, false].map((invariantsHeld) => {
    const run = runWith({ tas: 100, mcs: 200, clh: 600 });
    const tas = run.cells.find(({ subject }) => subject === 'tas')!;
    const checks = { invariantsHeld, details: invariantsHeld ? [] : ['Two threads held the lock.'] };
    return { ...run, cells: [...run.cells, { ...tas, id: 'other', checks }] };
  });
  const series = mergeRuns([...Array(5).fill(runs[0]), runs[1]]);
  const findings = findingsOf(series, { added: [], named: ['tas', 'mcs', 'clh'] });
  expect(findings.flatMap(({ sentence }) => claimIn(sentence))).toEqual(['mcs', 'clh', 3]);
});

test.for([
  { tas: 100, claim: ['tas', 'mcs', 2] },
  { tas: 800, claim: ['mcs', 'tas', 4] },
])('without a finding of the lab, a narrowed run says $claim about its first row', ({ tas, claim }) => {
  const record = withCommand(runWith({ tas, mcs: 200, clh: 600 }), 'npm run lab:test -- --backend js');
  const { overview } = conclude({ ...LAB, overview: { tables: [TABLE], findings: [] } }, record, subjects);
  expect(screenFindings(overview).map(({ sentence }) => claimIn(sentence))).toEqual([claim]);
  expect(screenFindings(overview)[0].figure.estimate).toBeCloseTo(Number(claim[2]));
});

test('an interrupted run has findings only if every case has enough blocks', () => {
  const run = { ...runWith({ tas: 100, mcs: 200, clh: 600 }), complete: false };
  const cells = run.cells.map((cell) => (cell.subject === 'clh' ? { ...cell, trials: cell.trials.slice(0, 1) } : cell));
  expect([run, { ...run, cells }].map((record) => findingsOf(record).length)).toEqual([1, 0]);
});

describe('an expected effect', () => {
  const [expected] = LAB.overview!.findings as FindingSpec[];
  const others = ['A', 'B', 'C'].map((name) => ({ ...expected, than: 'clh', sentence: () => name }));
  const findingsFor = (record: LabResult, ...findings: FindingSpec[]) =>
    screenFindings(conclude({ ...LAB, overview: { tables: [TABLE], findings } }, record, subjects).overview);

  test('has no cause if it is small', () => {
    const [finding] = findingsOf(runWith({ tas: 100, mcs: 115, clh: 600 }));
    expect(finding.sentence).toMatch(/^tas is 1\.[12]x as fast as mcs/);
    expect(finding.cause).toBeUndefined();
  });

  test('that is absent keeps its place after the clear differences, without its cause', () => {
    const findings = findingsFor(runWith({ tas: 100, mcs: 100, clh: 600 }), expected, ...others);
    expect(findings.map(({ sentence }) => sentence)).toEqual(['A.', 'B.', expect.stringMatching(/about as fast/)]);
    expect(findings[2].cause).toBeUndefined();
  });

  test('that is reversed stays the headline, with the cause for that direction', () => {
    const spec = { ...expected, oppositeCause: 'It queues.' };
    const [{ sentence, cause }] = findingsFor(runWith({ tas: 100, mcs: 50, clh: 600 }), spec, ...others);
    expect([claimIn(sentence), cause]).toEqual([['mcs', 'tas', 2], 'It queues.']);
  });

  test('is not called absent if it is large but undecided', () => {
    const [{ sentence }] = findingsFor(runWith({ tas: 100, mcs: 200, clh: 600 }, 'tas'), expected);
    expect(sentence).toMatch(/tas may be faster than mcs/);
  });

  test('of a later finding that is absent displaces no clear difference', () => {
    const run = runWith({ tas: 100, mcs: 100, clh: 600 });
    const sentences = (...rest: FindingSpec[]) =>
      findingsFor(run, others[0], expected, ...rest).map(({ sentence }) => sentence);
    expect(sentences(...others.slice(1))).toEqual(['A.', 'B.', 'C.']);
    expect(sentences()).toEqual(['A.', expect.stringContaining('tas is about as fast as mcs')]);
  });

  test.for([
    { mcs: 400, handoffs: 0.4, hasCause: true },
    { mcs: 400, handoffs: 0.6, hasCause: false },
    { mcs: 140, handoffs: 0.6, hasCause: true },
    { mcs: 400, handoffs: 1, hasCause: false },
    { mcs: 400, handoffs: 0.4, countSupports: (_: number, faster: number) => faster < 0.1, hasCause: false },
  ])('of 100 against $mcs ns, with $handoffs against 0.9 handoffs, has a cause: $hasCause', (example) => {
    const { mcs, handoffs, hasCause, ...rule } = example;
    const run = withFigures(runWith({ tas: 100, mcs, clh: 600 }), ({ subject }) => ({
      changedHands: subject === 'tas' ? handoffs : 0.9,
    }));
    const [{ cause }] = findingsFor(run, { ...expected, count: HANDOFFS, ...rule });
    expect(cause !== undefined).toBe(hasCause);
  });
});
