import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadImage } from '@napi-rs/canvas';
import { build as buildHistogram, encodeIntoCompressedBase64 } from 'hdr-histogram-js';
import { expect, test } from 'vitest';
import { ForeignFile } from '../../../src/io/write.ts';
import { renderPicture } from '../../../src/report/charts/picture.ts';
import { loadView } from '../../../src/report/page/view-folder.ts';
import { writeReport } from '../../../src/report/page/write-report.ts';
import type { Cell, LabResult } from '../../../src/results/format/schema.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { pictureSize } from '../picture-size.ts';
import { build, recordOf, threadCell } from '../thread-cells.ts';

interface RungPlan {
  readonly label: string;
  readonly ns: number;
  readonly backend?: Cell['backend'];
  /** In nanoseconds, recorded one by one. */
  readonly samples?: readonly number[];
}

function rung({ label, ns, backend = 'js', samples }: RungPlan): Cell {
  const cell = threadCell({
    scenario: 'cost',
    subject: label,
    backend,
    threads: 1,
    value: ns,
    unit: 'ns',
    noise: 0,
    label,
  });
  if (samples === undefined) return cell;
  const histogram = buildHistogram({
    lowestDiscernibleValue: 1,
    highestTrackableValue: 1e10,
    numberOfSignificantValueDigits: 3,
  });
  for (const sample of samples) histogram.recordValue(sample);
  return { ...cell, latency: { unit: 'ns', hdr: encodeIntoCompressedBase64(histogram), correctedForOmission: false } };
}

const show = (cells: readonly Cell[]) =>
  build('latency-ladder', recordOf(cells, { x: null, views: ['latency-ladder'] }));

const upTo = (count: number) => Array.from({ length: count }, (_, i) => 1000 + i);

const CELLS = [
  rung({ label: 'Start of a worker', ns: 2e7, samples: [19e6, 2e7, 21e6] }),
  rung({ label: 'Function call', ns: 2 }),
  rung({ label: 'Wait and notify', ns: 1500, samples: upTo(1001) }),
  rung({ label: 'Atomic add', ns: 10 }),
  rung({ label: 'Atomic add', ns: 5, backend: 'wasm' }),
];

test('rungs are sorted by median among the references, each with the step from the row above', async () => {
  const { table, sentence } = await show(CELLS);
  expect(table?.rows.map((row) => [row[0], row[1], row.at(-2)])).toEqual([
    ['Function call', '2.00 ns', '–'],
    ['Atomic add in WebAssembly', '5.00 ns', '2.50x'],
    ['Atomic add in JavaScript', '10.0 ns', '2.00x'],
    ['Wait and notify', '1.50 µs', '150x'],
    ['LAN round trip (reference)', '100 µs', '66.7x'],
    ['Start of a worker', '20.0 ms', '200x'],
    ['5,000 km round trip (reference)', '50.0 ms', '2.50x'],
    ['10,000 km round trip (reference)', '100 ms', '2.00x'],
    ['20,000 km round trip (reference)', '200 ms', '2.00x'],
  ]);
  expect(sentence).toMatch(/references, not measured/);
});

test('percentiles are given as far as the samples reach, and references name their source', async () => {
  const { table } = await show(CELLS);
  const rowOf = (name: string) => table?.rows.find(([first]) => first === name)?.slice(2);
  expect(table?.head.slice(2, 8)).toEqual(['p0', 'p50', 'p95', 'p99', 'p100', 'samples']);
  expect(rowOf('Wait and notify')).toEqual([
    '1.00 µs',
    '1.50 µs',
    '1.95 µs',
    '1.99 µs',
    '2.00 µs',
    '1,001',
    '150x',
    'measured',
  ]);
  expect(rowOf('Start of a worker')?.slice(2, 4)).toEqual(['–', '–']);
  expect(rowOf('Function call')).toEqual(['–', '–', '–', '–', '–', '–', '–', 'measured']);
  expect(rowOf('LAN round trip (reference)')?.at(-1)).toMatch(/Jones/);
});

test('the axis reaches from a nanosecond to a second; lines reach up to the 95th and the 99th percentile, and to the slowest', async () => {
  const { chart, datasets } = await show(CELLS);
  if (chart === null) throw new Error('drew nothing');
  const { x, margin } = chart.options.scales as Record<
    string,
    { min: number; max: number; marks: { label: string }[] }
  >;
  expect([x.min, x.max]).toEqual([1, 1e9]);
  expect(x.marks.map(({ label }) => label).filter((_, at) => at % 3 === 0)).toEqual(['1 ns', '1 µs', '1 ms', '1 s']);
  expect(margin.marks.slice(0, 3).map(({ label }) => label)).toEqual(['2.00 ns', '×2.5', '5.00 ns']);
  const [js, , references, ...lines] = datasets;
  const path = lines.pop();
  expect([js, references, path].map((one) => one?.label)).toEqual(['JavaScript', 'reference, not measured', 'path']);
  expect(js.data).toHaveLength(4);
  const ends = lines.flatMap(({ data }) => data.filter(({ y }) => y === 3)).map(({ xMin, xMax }) => [xMin, xMax]);
  expect(ends.map((one) => one.map((end) => Math.round((end ?? 0) / 10) * 10))).toEqual([
    [1000, 2000],
    [1000, 1990],
    [1000, 1950],
  ]);
  expect(references.data).toHaveLength(4);
  expect(path?.data.map(({ y }) => y)).toEqual([...Array(9).keys()]);
  expect(JSON.parse(JSON.stringify(chart))).toEqual(chart);
  expect(pictureSize(renderPicture(chart))[0]).toBe(1150);
});

test('what several sections show is one rung; without a score there are no references either', async () => {
  const record: LabResult = recordOf(CELLS, { x: null, views: ['latency-ladder'] });
  const [section] = record.sections;
  const { table } = await build('latency-ladder', { ...record, sections: [section, { ...section, id: 'again' }] });
  expect(table?.rows).toHaveLength(9);
  expect(await show([{ ...CELLS[0], trials: [] }])).toMatchObject({
    sentence: 'No chart: no case has a result.',
    chart: null,
  });
});

test('the slide is a PNG of 1920 × 1080 beside the page; another program’s picture stays', async () => {
  const record = recordOf(CELLS, { x: null, views: ['latency-ladder'] });
  const folder = temporaryFolder({
    'run.json': JSON.stringify(record),
    'mine.json': JSON.stringify(record),
    'mine.png': 'mine',
  });
  for (let times = 0; times < 2; times++) await writeReport(join(folder, 'run.json'), record);
  const png = readFileSync(join(folder, 'run.png'));
  expect([png.toString('latin1', 1, 4), png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual(['PNG', 1920, 1080]);
  await loadImage(png);
  await expect(writeReport(join(folder, 'mine.json'), record)).rejects.toThrow(ForeignFile);
  expect(readFileSync(join(folder, 'mine.png'), 'utf8')).toBe('mine');
});

test('without a score there is no slide', async () => {
  const { slide } = await loadView('latency-ladder');
  expect(slide?.(recordOf([{ ...CELLS[0], trials: [] }], { x: null, views: ['latency-ladder'] }))).toBeNull();
});
