/** The same runs give the same value in every command, and a ratio is the quotient of the values beside it. */

import { expect, test } from 'vitest';
import { caseTimes } from '../../src/compare/ci/case-times.ts';
import { chartsOf } from '../../src/compare/collect/charts.ts';
import { Collection } from '../../src/compare/collect/collection.ts';
import type { Against } from '../../src/compare/shared/schema.ts';
import { costRows } from '../../src/compare/shared/words.ts';
import { compareVersions } from '../../src/compare/versions/compare-versions.ts';
import { verdictText } from '../../src/compare/versions/verdict.ts';
import { mergeRuns } from '../../src/lab/conclude/merge-runs.ts';
import { costTexts } from '../../src/report/terminal/native-text.ts';
import { caseValue } from '../../src/results/values/case-value.ts';
import { pairsOf } from '../../src/results/values/pair-matrix.ts';
import { costBounds } from '../../src/results/values/series.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { labsAtOneDistance } from '../../src/results/values/trials-at-distance.ts';
import { recordedRun } from '../results/recorded-runs.ts';
import { sideOf } from './series.ts';

const [before, after] = ['locks-1', 'locks-2'].map((series) =>
  [1, 2, 3, 4, 5].map((run) => recordedRun(`${series}/${run}`)),
);
const comparison = compareVersions([sideOf(before), sideOf(after)]);
const rounded = (values: readonly (number | null)[]) => values.map((value) => Number(value?.toPrecision(9)));

test.for([2, 5, 10])('%i runs have one value and one interval in a series, export, trend and collect', (count) => {
  const runs = labsAtOneDistance([...before, ...after].slice(0, count));
  const times = new Map(caseTimes(sideOf(runs)).map(({ cell, figure }) => [cell.id, figure]));
  const collection = new Collection();
  for (const run of runs) collection.add(run, { path: run.runId, file: run.runId, student: 'anna', isLoose: true });
  const collected = chartsOf(collection).flatMap((table) =>
    (table.absolute ?? table).lines.flatMap(({ figures }) => [...figures.values()]),
  );
  const sections = summarize(mergeRuns(runs));
  expect(sections.flatMap(({ rows }) => rows).length).toBeGreaterThan(5);
  for (const { rows, baseline } of sections)
    for (const row of rows) {
      const { estimate = 0, low = null, high = null } = times.get(row.cell.id) ?? {};
      const perOpNs = row.perOpNs ?? 0;
      expect(rounded([perOpNs, ...costBounds({ ...row, perOpNs })])).toEqual(rounded([estimate, low, high]));
      expect(collected.map((one) => rounded([one.estimate, one.low, one.high]))).toContainEqual(
        rounded([row.median, row.low, row.high]),
      );
      if (row.ratio) expect(row.ratio.estimate).toBeCloseTo((baseline?.perOpNs ?? 0) / perOpNs, 8);
    }
});

test('a comparison has those values, and their quotient within its interval', () => {
  const times = new Map(caseTimes(sideOf(before)).map(({ cell, figure }) => [cell.id, figure]));
  expect(costRows(comparison).length).toBeGreaterThan(5);
  for (const { cell, sides, against } of costRows(comparison)) {
    const [first, second] = sides.map((side) => side?.figure?.estimate ?? 0);
    const [{ ratio }] = against;
    expect(sides[0]?.figure).toEqual(times.get(cell));
    expect(ratio.estimate).toBe(first / second);
    expect(ratio.low).toBeLessThan(ratio.estimate);
    expect(ratio.high).toBeGreaterThan(ratio.estimate);
  }
});

test('a verdict that the speed does not explain names the ratio that was tested', () => {
  const [model] = costRows(comparison)[0].against;
  const textOf = (verdict: Against['verdict'], speed: number, tested: number) =>
    verdictText(
      { ...model, verdict, ratio: { ...model.ratio, estimate: speed }, tested: { ...model.ratio, estimate: tested } },
      comparison,
    );
  expect(textOf('same', 1.4, 1.01)).toBe('same (like for like: 1.01x)');
  expect(textOf('slower', 0.6, 0.5)).toBe('slower');
});

test('the only pair of CPUs has the value of its case', () => {
  const tours = recordedRun('latency').cells.filter(({ pairs }) => pairs?.length === 1);
  expect(tours.length).toBeGreaterThan(0);
  for (const cell of tours) expect(pairsOf(cell, [])[0].ns).toBeCloseTo(caseValue(cell).estimate, 0);
});

test('a stored ratio to a native peer is printed as a speedup, the quotient of the times', () => {
  const ratio = { estimate: 0.995, low: 0.938, high: 1.06 };
  expect(costTexts({ ns: 89, ratio }, { ns: 80 })).toEqual(['89.0', '0.899x (0.899–1.07)']);
});
