import { cpSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { PROJECT } from '../../../src/kernel/registry.ts';
import { renderPicture } from '../../../src/report/charts/picture.ts';
import { hasCanvas } from '../../../src/report/charts/slide.ts';
import { loadView } from '../../../src/report/page/view-folder.ts';
import { summarize } from '../../../src/results/summary.ts';
import { sampleRecord } from '../../results/sample.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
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

test('pictures are drawn with the laboratory’s own canvas, not with that of a project in which it is installed', async () => {
  const folder = temporaryFolder();
  symlinkSync(join(PROJECT, 'node_modules'), join(folder, 'node_modules'));
  for (const name of ['report/charts/slide.ts', 'io/write-page.ts', 'io/write.ts'])
    cpSync(join(PROJECT, 'src', name), join(folder, 'installed/src', name));
  const installed = await import(pathToFileURL(join(folder, 'installed/src/report/charts/slide.ts')).href);
  expect([hasCanvas(), installed.hasCanvas()]).toEqual([true, false]);
});
