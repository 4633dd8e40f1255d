/** A case whose code differs between machines must not pass for a difference between the machines. */

import { describe, expect, test } from 'vitest';
import { answerFor } from '../../src/compare/answer.ts';
import { changeOf, trendOf } from '../../src/compare/ci/trend.ts';
import { trendTable } from '../../src/compare/ci/trend-summary.ts';
import { chartsOf } from '../../src/compare/collect/charts.ts';
import { findOutliers } from '../../src/compare/collect/outliers.ts';
import { summaryOf } from '../../src/compare/collect/summary.ts';
import { timeText } from '../../src/compare/collect/times-table.ts';
import { summaryNotes } from '../../src/compare/collect/words.ts';
import { renderMarkdown } from '../../src/compare/files/markdown.ts';
import { costRows } from '../../src/compare/shared/words.ts';
import { compareVersions } from '../../src/compare/versions/compare-versions.ts';
import { gateOf } from '../../src/compare/versions/gate.ts';
import { versionCaseTable } from '../../src/compare/versions/tables.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { collectionOf } from './class.ts';
import { caveatsOf } from './compare-sides.ts';
import { runOn, series, sideOf } from './series.ts';

type Hash = 'subjectCodeHash' | 'scenarioCodeHash';

/** The machines are equally fast. `mcs` takes 50 ns and `ticket` 100 ns, and a changed algorithm four times as long. */
function run(label: string, changed: readonly string[] = [], hash: Hash = 'subjectCodeHash'): LabResult {
  const costNs = (subject: string) => (subject === 'mcs' ? 50 : 100) * (changed.includes(subject) ? 4 : 1);
  const record = runOn({ label, cpus: 4, contended: [4], sweep: [1, 2, 4], costNs });
  const cells = record.cells.map((cell) => ({
    ...cell,
    subjectCodeHash: 'old',
    scenarioCodeHash: 'old',
    ...(changed.includes(cell.subject) && { [hash]: 'new' }),
  }));
  return { ...record, cells };
}

async function compare(runs: readonly LabResult[], isSameMachine = false) {
  const sides = runs.map((record) => sideOf([record]));
  return (await answerFor(sides, isSameMachine ? { question: 'versions' } : {})).comparison;
}

describe('compare', () => {
  test.each<Hash>(['subjectCodeHash', 'scenarioCodeHash'])(
    'leaves a case with another %s out of its summary',
    async (hash) => {
      const comparison = await compare([run('a'), run('b', ['mcs'], hash)]);
      const speeds = comparison.keyRows.flatMap(({ speed }) => speed.map((own) => own?.estimate));
      expect(new Set([...speeds, ...comparison.means.speed].map((speed) => speed?.toFixed(2)))).toEqual(
        new Set(['1.00']),
      );
      expect(caveatsOf(comparison).join(' ')).toContain('different code in 3 cases, of mcs. The means leave them out.');
    },
  );

  test('marks the case', async () => {
    const runs = [run('a'), run('b', ['mcs'])];
    const answer = await answerFor(runs.map((own) => sideOf([own])));
    expect(renderMarkdown(answer)).toMatch(/mcs.*\* \|.* 4\.0x/);
  });

  test('still compares runs that share no code, and says so first', async () => {
    const { headline, means } = await compare([run('a'), run('b', ['mcs', 'ticket'])]);
    expect(headline).toMatch(/^The code differs as well as the machines\. .* a is 4\.0x as fast as b/);
    expect(means.speed[1]).toBeCloseTo(0.25);
  });

  test('compares the code on one machine', async () => {
    const { means, warnings } = await compare([run('a'), run('b', ['mcs'])], true);
    expect([means.speed[1], warnings]).toEqual([expect.closeTo(0.5), []]);
  });
});

describe('a changed benchmark loop on one machine', () => {
  function withLoop(name: string, scenarioCodeHash: string, factor: number, runs = 6) {
    const side = series({ name, runs, isIntact: true, factor: () => factor });
    const records = side.runs.map(({ record }) => ({
      ...record,
      seriesId: name,
      cells: record.cells.map((cell) => ({ ...cell, scenarioCodeHash })),
    }));
    return sideOf(records);
  }

  test('stays out of the mean, and its rows are marked', async () => {
    const comparison = await compare([run('a', ['mcs'], 'scenarioCodeHash'), run('b')], true);
    expect(comparison.means.speed[1]).toBeCloseTo(1);
    expect(comparison.warnings.join()).toContain('The benchmark loop has changed in 3 cases, of mcs.');
    const row = costRows(comparison).find(({ subject }) => subject === 'mcs')!;
    const table = versionCaseTable({ ...comparison, isSameMachine: true }, '', [{ name: '', row, runs: [] }]);
    expect(table.rows[0].values[2]).toBe('4.00x, other loop');
  });

  test('gives no speedup in the headline if it concerns all cases', async () => {
    const { headline } = await compare([run('a', ['mcs', 'ticket'], 'scenarioCodeHash'), run('b')], true);
    expect(headline).toMatch(/^The benchmark loop has changed\D*$/);
  });

  test.each([
    [0.5, 'inconclusive', 'passed'],
    [2, 'slower', 'slower'],
  ])('with %s times the time is %s, and the gate says %s', (factor, verdict, outcome) => {
    const sides = [withLoop('before', 'old', 1), withLoop('after', 'new', factor)];
    const comparison = compareVersions(sides);
    expect(new Set(costRows(comparison).map(({ against }) => against[0].verdict))).toEqual(new Set([verdict]));
    expect(gateOf(sides, comparison, []).outcome).toBe(outcome);
  });

  test('is no step in a trend, which still shows a later slowdown', () => {
    const steps = [withLoop('a', 'old', 1, 1), withLoop('b', 'new', 0.5, 1), withLoop('c', 'new', 0.75, 1)];
    const trend = trendOf([{ from: '', runs: steps.flatMap(({ runs }) => runs) }]);
    const { labs, changes } = trend;
    expect(changes).toEqual([[], ['another benchmark loop'], []]);
    expect(changeOf(labs[0].points)?.ratio).toBeCloseTo(1.5, 1);
    const firstTwo = { ...labs[0], points: labs[0].points.slice(0, 2) };
    expect(trendTable({ ...trend, labs: [firstTwo] }).rows[0]).toContain('no comparable case');
  });
});

describe('collect', () => {
  function collected(runs: readonly LabResult[]) {
    const collection = collectionOf(runs);
    const summary = summaryOf(collection);
    const times = summary.machines.map((machine) => timeText(summary.groups[0].columns[0], machine));
    return { collection, times, notes: summaryNotes(summary, collection).join(' ') };
  }

  test.each([[['a']], [['a', 'b']]])('prefers another case beside the machines %j, and marks its dots', (labels) => {
    const { collection, times } = collected([...labels.map((label) => run(label)), run('edited', ['ticket'])]);
    expect(new Set(times)).toEqual(new Set(['50.0 ns']));
    expect(chartsOf(collection)[0].lines.map(({ name }) => name)).toContainEqual(
      expect.stringMatching(/^mcs.*code differs/),
    );
  });

  test('shows the time of a machine that shares no code, with a mark', () => {
    const { times, notes } = collected([run('a'), run('b'), run('edited', ['mcs', 'ticket'])]);
    expect(times).toEqual(['100 ns', '100 ns', '*400 ns']);
    expect(notes).toContain('*: measured with different code');
  });

  test('blames an outlier on its code only if the other machines with that code are outliers too', () => {
    const usual = [...'abcdefghi'].map((label) => run(label));
    const reasonsWith = (second: LabResult) =>
      findOutliers(summaryOf(collectionOf([...usual, run('edited', ['mcs', 'ticket']), second]))).map(
        ({ reasons }) => reasons,
      );
    const unharmed = run('second');
    const cells = unharmed.cells.map((cell) => ({ ...cell, subjectCodeHash: 'new' }));
    expect(reasonsWith({ ...unharmed, cells })).toEqual([[]]);
    expect(reasonsWith(run('second', ['mcs', 'ticket']))).toEqual(Array(2).fill(['other code than on most machines']));
  });
});
