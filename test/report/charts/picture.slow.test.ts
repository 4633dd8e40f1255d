import { expect, test } from 'vitest';
import { renderPicture } from '../../../src/report/charts/picture.ts';
import { loadView } from '../../../src/report/page/view-folder.ts';
import { summarize } from '../../../src/results/values/summary.ts';
import { sampleRecord } from '../../results/sample.ts';
import { pictureSize } from '../picture-size.ts';

const record = sampleRecord();
const built = await Promise.all(
  summarize(record).flatMap((summary) =>
    summary.section.views.map(async (name) => (await loadView(name)).build(record, summary.section, summary).chart),
  ),
);
const charts = built.filter((chart) => chart !== null);

test('every chart of the sample becomes a picture of its size, one after another in one process', () => {
  expect(charts.length).toBe(built.length);
  for (const chart of charts)
    expect(pictureSize(renderPicture(chart))).toEqual([1150, Math.floor(chart.heightPx * 1.25)]);
});

test('the same chart gives the same bytes, and one with other labels looks different', () => {
  const [chart] = charts;
  const labels = chart.data.labels?.map((label) => label.replace('spsc', 'SPSC')) ?? [];
  expect(renderPicture(chart).equals(renderPicture(chart))).toBe(true);
  expect(renderPicture(chart).equals(renderPicture({ ...chart, data: { ...chart.data, labels } }))).toBe(false);
});

test('a picture does not depend on the charts that were drawn before it', () => {
  expect(charts.toReversed().map(renderPicture).reverse()).toEqual(charts.map(renderPicture));
});

test('a chart that is higher than WebP allows is drawn at a lower resolution', () => {
  const [width, height] = pictureSize(renderPicture({ ...charts[0], heightPx: 20_000 }));
  expect(height).toBeLessThanOrEqual(16_383);
  expect(width / height).toBeCloseTo(920 / 20_000, 3);
});
