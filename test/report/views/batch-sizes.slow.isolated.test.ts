import { expect, test } from 'vitest';
import { summarize } from '../../../src/results/values/summary.ts';
import { build, recordOf, threadCell } from '../thread-cells.ts';

const A_NS = 15;
/** What a step costs, by section. */
const STEPS = [
  ['publishes', 45],
  ['barriers', 150],
] as const;

const cells = STEPS.map(([subject, stepNs]) =>
  [1, 4, 16, 64, 256, 1024].map((batch) =>
    threadCell({
      scenario: 'units',
      subject,
      backend: 'js',
      threads: 2,
      value: 1e9 / (A_NS + stepNs / batch),
      params: { batch },
    }),
  ),
);
const swept = { x: 'batch', views: ['batch-sizes'] };
const plain = recordOf(cells.flat(), swept);
const record = {
  ...plain,
  sections: STEPS.map(([id], at) => ({
    ...plain.sections[0],
    ...{ id, title: id, law: 'a + b/k', fitsInverseLaw: true, cells: cells[at].map((cell) => cell.id) },
  })),
};

test('batch-sizes: a line for each section, and its knee at ten times b/a', async () => {
  const { sentence, datasets, table } = await build('batch-sizes', record);
  expect(summarize(record)).toHaveLength(2);
  const shown = datasets.filter(({ label }) => label !== undefined);
  expect(shown.map(({ label }) => label)).toEqual(['publishes', 'barriers']);
  const knees = datasets.flatMap(({ data }) => data.filter(({ figure }) => figure !== undefined));
  for (const [at, [, stepNs]] of STEPS.entries()) {
    const { x, xMin, xMax } = knees[at];
    expect((x ?? 0) / ((10 * stepNs) / A_NS)).toBeCloseTo(1, 0.5);
    expect(xMin).toBeLessThan(x ?? 0);
    expect(xMax).toBeGreaterThan(x ?? 0);
    expect(sentence).toContain(`${STEPS[at][0]}: ${knees[at].figure}`);
  }
  expect(table?.rows.map(([name]) => name)).toEqual(['publishes', 'barriers']);
  expect(table?.head.at(-1)).toBe('k = 1024');
});

test('batch-sizes: two sizes are too few for a fit, and for knees', async () => {
  const ends = cells.map((line) => [line[0], line[line.length - 1]]);
  const sections = record.sections.map((section, at) => ({ ...section, cells: ends[at].map(({ id }) => id) }));
  const { chart, sentence } = await build('batch-sizes', { ...record, sections, cells: ends.flat() });
  expect(chart).toBeNull();
  expect(sentence).toBe('No chart: a fit of a + b/k takes three batch sizes, and progress in every trial.');
});

test('batch-sizes: costs that do not fall have no knee, and the sentence says why they are missing', async () => {
  const [, flat] = cells.map((line) => line.map((cell) => ({ ...cell, trials: cells[1][0].trials })));
  const { datasets, sentence } = await build('batch-sizes', { ...record, cells: [...cells[0], ...flat] });
  expect(datasets.flatMap(({ label }) => label ?? [])).toEqual(['publishes']);
  expect(sentence).toMatch(/ Not shown: barriers, as what a unit or a step costs is lost in the noise\.$/);
});

test('batch-sizes: sections that do not state the law are not lines of it', async () => {
  const { chart, sentence } = await build('batch-sizes', plain);
  expect(sentence).toBe('No chart: no line has a knee.');
  expect(chart).toBeNull();
});
