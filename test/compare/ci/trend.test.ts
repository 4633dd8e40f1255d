import { expect, test } from 'vitest';
import { type Trend, trendOf } from '../../../src/compare/ci/trend.ts';
import { renderTrend } from '../../../src/compare/ci/trend-page.ts';
import { trendNotes, trendTable } from '../../../src/compare/ci/trend-summary.ts';
import { runOn, sideOf } from '../series.ts';

/** The version and the algorithms' code are new from the measurement with the given number on. */
function trendWith(costsNs: readonly number[], { newVersion = Infinity, newCode = Infinity } = {}): Trend {
  const records = costsNs.map((ns, at) => {
    const record = runOn({ label: 'a', cpus: 2, contended: [2], sweep: [2], costNs: () => ns });
    const number = at + 1;
    return {
      ...record,
      runId: `${number}`,
      seriesId: `${number}`,
      startedAt: `2026-12-0${number}T12:00:00.000Z`,
      lab: { ...record.lab, version: number < newVersion ? '1.0.0' : '2.0.0' },
      cells: record.cells.map((cell) => ({ ...cell, subjectCodeHash: number < newCode ? 'old' : 'new' })),
    };
  });
  return trendOf([sideOf(records)]);
}

test('a step between two runs of one version is not put down to a later version', () => {
  const trend = trendWith([100, 150, 150, 150], { newVersion: 4 });
  const step = '1.50x at measurement 2: no recorded change';
  expect(trendTable(trend).rows).toEqual([[trend.labs[0].name, '2', '1.50x', step]]);
  expect(trendNotes(trend)).toEqual(['New in measurement 4: crosscore 1.0.0 → 2.0.0.']);
  const page = renderTrend(trend);
  expect(page.indexOf(step)).toBeGreaterThan(page.search(/<figure|$/));
});

test.each([
  ['with a version', [100, 100, 50, 50], { newVersion: 3 }, '0.500x at measurement 3: new conditions'],
  ['with the code', [100, 100, 150], { newCode: 3 }, '1.50x at measurement 3: new code'],
  ['after a larger outlier', [100, 300, 100, 100, 150, 150], {}, '1.50x at measurement 5: no recorded change'],
  ['slightly, on a steady machine', [100, 101, 99, 100, 100, 112], {}, '1.12x at measurement 6: no recorded change'],
  ['within its noise', [100, 109, 96, 104, 100, 118], {}, 'none'],
  ['only for one outlier', [100, 156, 104, 101, 106], {}, 'none'],
  ['gradually', [100, 110, 121, 133], {}, 'none'],
  ['not at all', [100, 101, 101], {}, 'none'],
])('a trend says that the time changed %s', (_, costsNs, changes, expected) => {
  expect(trendTable(trendWith(costsNs, changes)).rows[0].at(-1)).toBe(expected);
});

test('runs are in the order of their times, whatever offsets these are written with', () => {
  const times = ['2026-12-01T13:00:00.000Z', '2026-12-01T17:30:00.000+05:30'];
  const records = trendWith([100, 100]).steps.map((record, at) => ({ ...record, startedAt: times[at] }));
  expect(trendOf([sideOf(records)]).steps.map(({ startedAt }) => startedAt)).toEqual(times.toReversed());
});

test('the work for a trend’s page grows linearly with its runs', () => {
  const readsFor = (count: number): number => {
    const { steps, labs } = trendWith([100]);
    let reads = 0;
    const [{ records, times }] = labs[0].points;
    const counting = Object.assign(new Map(times), { get: (key: string) => ++reads && times.get(key) });
    const points = Array.from({ length: count }, (_, step) => ({ step, records, times: counting }));
    renderTrend({ steps: points.map(() => steps[0]), changes: points.map(() => []), labs: [{ name: 'a', points }] });
    return reads;
  };
  expect(readsFor(80) / readsFor(20)).toBeLessThan(4.5);
});
