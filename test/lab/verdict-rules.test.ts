/** The rules by which a lab's screen calls a row faster, tied or the cause, with an example on both sides of each boundary. */

import { expect, test } from 'vitest';
import { judge } from '../../src/course/predict/judge.ts';
import { tiesWith } from '../../src/lab/conclude/best-row.ts';
import { supportsCause } from '../../src/lab/conclude/causes.ts';
import { contestChoice } from '../../src/lab/conclude/contest-choice.ts';
import { canAdvise } from '../../src/lab/conclude/interrupted.ts';
import { clearGain, versus } from '../../src/lab/conclude/pick.ts';
import { type Count, type FindingSpec, type Findings, named } from '../../src/lab.ts';
import { findingText, screenFindings } from '../../src/results/text/finding-text.ts';
import { outcomeClause } from '../../src/results/text/outcome-clause.ts';
import { speedupOf } from '../../src/results/values/contest.ts';
import type { SummaryRow } from '../../src/results/values/summary.ts';
import { exactRun, TABLE, type Times } from './exact-rows.ts';

const ratio = (estimate: number) => expect.closeTo(estimate, 2);

test.for([
  [104, true],
  [106, false],
  [[124, 1.3], true],
  [[126, 1.3], false],
] as const)('a row of %j ns keeps up with one of 100: %s', ([mcs, isTie]) => {
  const { found, rows } = exactRun({ tas: 100, mcs });
  expect(tiesWith(found, rows.mcs, rows.tas)).toBe(isTie);
});

test.for([
  [106, 'gain', 1.06, /^is 1.1x as fast/],
  [104, 'equal', 1.04, /^is about as fast/],
  [100 / 1.04, 'equal', 1 / 1.04, /^is about as fast/],
  [100 / 1.06, 'loss', 1.06, /^takes 1.1x as long/],
  [[100, 1.24], 'equal', 1, /^is about as fast/],
  [[100, 1.26], 'undecided', 1, /^may be faster or slower/],
] as const)('a row of 100 ns against one of %j: %s', ([mcs, kind, estimate, text]) => {
  const { found, rows } = exactRun({ tas: 100, mcs });
  const outcome = versus(found, rows.tas, rows.mcs);
  expect(outcome).toMatchObject({ kind, figure: { estimate: ratio(estimate) } });
  expect(outcomeClause(outcome!, { subject: '', than: 'mcs' })).toMatch(text);
  expect(clearGain(found, rows.tas, rows.mcs) !== undefined).toBe(kind === 'gain');
});

test.for([
  ['1.24x', 124, undefined, false],
  ['1.26x', 126, undefined, true],
  ['1.5x, and as many more events', 150, { estimate: 15.1 }, true],
  ['1.5x, and fewer than that', 150, { estimate: 14.9 }, false],
  ['9x, and twice the events', 900, { estimate: 20.1 }, true],
  ['9x, and fewer than that', 900, { estimate: 19.9 }, false],
  ['2x, and clearly more events', 200, { estimate: 30, low: 11.5 }, true],
  ['2x, and counts that overlap', 200, { estimate: 30, low: 10.5 }, false],
] as const)('a ratio of %s gets its cause, or not', ([, mcs, events, isSupported]) => {
  const { record, found, rows } = exactRun({ tas: 100, mcs });
  const measure = (_: Findings, row: SummaryRow) => (row.cell.subject === 'mcs' ? events : { estimate: 10, high: 11 });
  const figure = speedupOf(record, rows.tas, rows.mcs)!;
  expect(supportsCause(found, figure, { count: { quantity: { measure } } as unknown as Count })).toBe(isSupported);
});

const FINDING = { table: TABLE, of: 'tas', than: 'mcs', sentence: () => 'gain', cause: 'It spins.' };

function sentencesOf(times: Times, ...findings: FindingSpec[]) {
  const { overview } = exactRun(times, { overview: { tables: [TABLE], findings } }).conclusions();
  return screenFindings(overview).map(findingText);
}

test.for([
  [106, /^gain/],
  [104, /tas is about as fast as mcs/],
  [[110, 1.12], /tas is about as fast as mcs/],
  [[110, 1.09], /tas may be faster than mcs \(1.0x to 1.2x/],
  [[124, 1.3], /tas may be faster or slower than mcs/],
  [[126, 1.3], /tas may be faster than mcs/],
  [[100 / 1.24, 1.3], /tas may be faster or slower than mcs/],
  [[100 / 1.26, 1.3], /tas may be slower than mcs/],
  [100 / 1.06, /tas takes 1.1x as long as mcs/],
] as const)('the finding about 100 ns against %j is %s', ([mcs, sentence]) => {
  expect(sentencesOf({ tas: 100, mcs }, FINDING)).toEqual([expect.stringMatching(sentence)]);
});

test.for([
  [1.24, 2],
  [1.26, 1],
] as const)('beside a gain, a tie whose interval ends at %f leaves %i findings', ([arm, count]) => {
  const sentences = sentencesOf({ tas: 100, mcs: [100, arm], clh: 200 }, FINDING, { ...FINDING, than: 'clh' });
  expect(sentences).toHaveLength(count);
});

/** `tas` stands for the library's object. */
function choiceAmong(times: Times, control?: string) {
  const choice = { name: 'tas', of: [{ table: TABLE, subject: 'tas' }], reason: 'it is safe' };
  const overview = { tables: [TABLE], choice: { ...choice, conditionOf: () => undefined } };
  return exactRun({ tas: 100, ...times }, { overview, control }).conclusions();
}

test.for([
  [110, /it takes 100 ns, which is faster than mcs in JavaScript/, false],
  [101, /about as fast as mcs/, false],
  [99, /about as fast as mcs/, false],
  [96, /about as fast as mcs/, false],
  [94, /as long as mcs/, true],
] as const)('the choice of 100 ns beside a row of %i', ([mcs, sentence, hasAlternative]) => {
  const { choice } = choiceAmong({ mcs }).overview!;
  expect(choice?.sentence).toMatch(sentence);
  expect(choice?.alternative !== undefined).toBe(hasAlternative);
});

test('the alternative is the row that is clearly faster, even if a noisy one measured faster still', () => {
  const { choice } = choiceAmong({ mcs: 80, ticket: [70, 2] }).overview!;
  expect(choice?.sentence).toMatch(/as long as mcs\.$/);
  expect(choice?.alternative?.cell).toContain('/mcs/');
});

test.for([
  [{ mcs: 96 }, ['tas', 'clh']],
  [{ mcs: 94 }, ['tas', 'clh', 'mcs']],
  [{ mcs: 94, ticket: [80, 2] }, ['tas', 'clh', 'mcs', 'ticket']],
  [{ ticket: [80, 2] }, ['tas', 'clh']],
  [{ mcs: 150 }, ['tas', 'clh']],
] as const)('a table of tas and clh adds a hidden row only if it beats both: %j', ([hidden, names]) => {
  const tables = [{ ...TABLE, rows: [{ subject: 'tas' }, { subject: 'clh' }] }];
  const { overview } = exactRun({ tas: 100, clh: 200, ...hidden }, { overview: { tables } }).conclusions();
  expect(overview!.tables[0].rows.map(({ name }) => name)).toEqual(names);
});

test.for([
  ['a lead within the floor', { mcs: 96 }, undefined],
  ['a lead beyond it', { mcs: 94 }, 'mcs'],
  ['a loss beyond it', { mcs: 106 }, 'futex'],
  ['a noisy lead that is clear', { mcs: [80, 1.18] }, 'mcs'],
  ['the same lead as the best of two', { mcs: [80, 1.18], clh: 300 }, undefined],
] as const)('the recommendation of a lab without an object, after %s', ([, times, winner]) => {
  const { lab, record, found, rows } = exactRun({ futex: 100, ...times });
  const choice = contestChoice(found, [], lab, [speedupOf(record, rows.mcs, rows.futex)!]);
  expect(choice?.cell).toBe(winner && rows[winner].cell.id);
});

test.for([
  [100, 'It is the best choice in 2 of the 3 workloads, and the rest had no clear winner.'],
  [200, 'It is the best choice in 2 of the 3 workloads.'],
] as const)('a recommendation tells a tie from a loss, with %i ns against 100 in one workload', ([clh, extent]) => {
  const { lab, record, found, rows } = exactRun({ futex: 100, mcs: 50, clh });
  const contests = [rows.mcs, rows.mcs, rows.clh].map((row) => speedupOf(record, row, rows.futex)!);
  expect(contestChoice(found, [], lab, contests)?.sentence).toBe(
    `Of these algorithms, use mcs in your own program. ${extent}`,
  );
});

test.for([
  [6, 50, true],
  [6, 100, true],
  [6, [80, 1.3], false],
  [5, 50, false],
] as const)(
  'a run that was interrupted after %i blocks, with a rival of %j ns, may advise: %s',
  ([blocks, mcs, mayAdvise]) => {
    const { record, rows } = exactRun({ tas: 100, mcs });
    const cells = record.cells.map((cell) => ({ ...cell, trials: cell.trials.slice(0, blocks) }));
    const interrupted = { ...record, cells, complete: false };
    expect(canAdvise(interrupted, [speedupOf(record, rows.mcs, rows.tas)!])).toBe(mayAdvise);
  },
);

test.for([
  [106, 'right'],
  [104, 'wrong'],
  [[106, 1.02], 'undecided'],
] as const)('the prediction that 100 ns is over 1.05x as fast as %j ns is %s', ([mcs, verdict]) => {
  const ratio = { rows: { section: 'locks', subjects: named('tas') }, than: { subjects: named('mcs') } };
  expect(judge(exactRun({ tas: 100, mcs }).found, ratio, { above: 1.05 }).verdict).toBe(verdict);
});
