import { expect, test } from 'vitest';
import { TIME } from '../../../src/report/charts/axis.ts';
import { type Curves, curveNotes, panelCharts, panelsPerRow } from '../../../src/report/charts/curves.ts';
import { spreadLabels } from '../../../src/report/charts/end-labels.ts';
import { groupedBars } from '../../../src/report/charts/grouped-bars.ts';
import { prepareChart } from '../../../src/report/charts/prepare-chart.ts';
import { shownFigure } from '../../../src/results/values/shown-figure.ts';

type Options = {
  scales: { x: object; y: { min: number; max: number; marks: { value: number }[] } };
  plugins: { annotation: { annotations: object } };
};

const SIZE = { widthPx: 400, heightPx: 300 };

function line(name: string, values: Record<number, number>, unit = 'M/s') {
  const points = Object.entries(values).map(([count, estimate]) => ({
    count: Number(count),
    value: shownFigure({ cells: [], quantity: 'rate', unit, estimate, low: null, high: null }, 'measured'),
  }));
  return { name, style: 0, points };
}

const machines: Curves = {
  title: 'Locks',
  notes: [],
  panels: [
    { title: 'laptop', lines: [line('tas', { 1: 70, 8: 5 })], boundaries: [{ count: 8, name: 'all cores' }] },
    { title: 'server', lines: [line('=mine', { 1: 50, 88: 0.25 })], boundaries: [{ count: 22, name: 'one socket' }] },
  ],
};

test('panels share their axes, and have their own counts and boundaries', () => {
  const [laptop, server] = panelCharts(machines, SIZE).map(({ options }) => options as unknown as Options);
  expect(laptop.scales.y).toEqual(server.scales.y);
  expect(laptop.scales.x).toEqual({ ...server.scales.x, marks: [1, 8].map((value) => ({ value, label: `${value}` })) });
  expect(laptop.scales.y.min).toBeLessThan(0.25);
  expect(laptop.scales.y.max).toBeGreaterThan(70);
  expect(laptop.plugins.annotation.annotations).toMatchObject({ 'all cores': { xMin: 8 } });
  expect(Object.keys(server.plugins.annotation.annotations)).toEqual(['one socket']);
});

test('each line ends in its name and its last value, and there is no legend', () => {
  const charts = panelCharts(machines, SIZE);
  expect(charts.map(({ data }) => data.datasets[0].endLabel)).toEqual([
    ['tas', '5.0 M/s'],
    ['=mine', '250 k/s'],
  ]);
  expect(charts[0].options.plugins).toMatchObject({ legend: { display: false } });
});

test('the note says which direction is faster', () => {
  const times = {
    ...machines,
    panels: [{ title: '', lines: [line('central', { 2: 90, 4: 200 }, 'ns')], boundaries: [] }],
  };
  expect(curveNotes(machines)[0]).toContain('higher');
  expect(curveNotes(times)[0]).toContain('lower');
});

test.for([
  [1, 1],
  [4, 4],
  [5, 3],
  [8, 4],
])('of %i panels, %i stand in a row', ([count, perRow]) => {
  expect(panelsPerRow({ ...machines, panels: Array(count).fill(machines.panels[0]) })).toBe(perRow);
});

test.for([
  ['apart stay', [20, 60], [20, 60]],
  ['that overlap stand around their mean', [50, 52, 54], [42, 52, 62]],
  ['push their neighbours', [38, 50, 50], [36, 46, 56]],
  ['stay inside the chart', [0, 1, 99, 100], [5, 15, 85, 95]],
] as const)('labels %s', ([_, ys, middles]) => {
  const labels = ys.map((y) => ({ y, heightPx: 10 }));
  expect(spreadLabels(labels, 0, 100)).toEqual(middles);
});

test('a legend leaves out a series that has no bar', () => {
  const series = [[{ name: 'tas', value: 5, low: null, high: null }], [null]].map((bars) => ({ style: {}, bars }));
  const chart = groupedBars({ names: ['tas'], series, scale: { unit: 'ns', divisor: 1 }, measure: TIME, title: [] });
  const { options } = prepareChart({ ...chart }, () => '#000') as {
    options: { plugins: { legend: { labels: { filter(item: object): boolean } } } };
  };
  expect([0, 1].map((datasetIndex) => options.plugins.legend.labels.filter({ datasetIndex }))).toEqual([true, false]);
});

test.for([
  [0.43, 71],
  [0.99, 1.01],
  [0.0015, 240],
])('the marks of the value axis enclose points from %f to %f', ([least, most]) => {
  const panels = [{ title: '', lines: [line('tas', { 1: most, 8: least })], boundaries: [] }];
  const [{ options }] = panelCharts({ ...machines, panels }, SIZE);
  const { min, max, marks } = (options as unknown as Options).scales.y;
  expect([min < least, max > most]).toEqual([true, true]);
  expect(marks[0].value).toBeLessThanOrEqual(1.03 * least);
  expect(1.03 * marks.at(-1)!.value).toBeGreaterThanOrEqual(most);
});

test('a count of zero is on the axis', () => {
  const panels = [{ title: '', lines: [line('per-thread', { 2: 0, 8: 0 }, '')], boundaries: [] }];
  const [{ options }] = panelCharts({ ...machines, areCounts: true, panels }, SIZE);
  expect((options as unknown as Options).scales.y).toMatchObject({ type: 'linear', min: 0 });
});

test('no line hides another: the thick one lies lowest, and each above it has longer gaps', () => {
  const equal = ['a', 'b', 'c'].map((name) => ({ ...line(name, { 1: 50, 2: 20 }), isEmphasized: name === 'a' }));
  const panels = [{ title: '', lines: [...equal, line('apart', { 1: 50, 2: 5 })], boundaries: [] }];
  const [{ data }] = panelCharts({ ...machines, panels }, SIZE);
  expect(data.datasets.map(({ label, borderDash }) => [label, borderDash])).toEqual([
    ['b', [5, 10]],
    ['c', [10, 5]],
    ['apart', []],
    ['a', []],
  ]);
});
