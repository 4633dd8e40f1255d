import { expect, test } from 'vitest';
import type { LabResult } from '../../../src/results/format/schema.ts';
import { build, machineOf, recordOf, threadCell } from '../thread-cells.ts';

const STRIDES = [4, 8, 16, 32, 64, 128, 256];
/** Name, ns below the knee and above it, and where it is. */
const WRITERS = [
  ['plain', 12, 3, 64],
  ['atomic', 60, 6, 128],
  ['flat', 5, 5, 64],
] as const;

const cells = WRITERS.flatMap(([subject, high, low, at]) =>
  STRIDES.map((strideBytes) =>
    threadCell({
      scenario: 'add',
      subject,
      backend: 'wasm',
      threads: 2,
      value: 1e9 / (strideBytes < at ? high : low),
      params: { strideBytes },
    }),
  ),
);
const swept = { x: 'strideBytes', views: ['knee'] };

function annotationsOf(options: unknown): Record<string, unknown> {
  return (options as { plugins: { annotation: { annotations: Record<string, unknown> } } }).plugins.annotation
    .annotations;
}

test('knee: a line at each knee, its place in the sentence, and the lines without one', async () => {
  const { sentence, chart, datasets, table } = await build('knee', recordOf(cells, swept));
  expect(sentence).toBe(
    'The cost drops at stride 64 bytes for plain. The cost drops at stride 128 bytes for atomic. No drop by 1.3x or more: flat.',
  );
  expect(table?.rows[0].at(-1)).toMatch(/^(3\.9|4\.0)\dx$/);
  expect(datasets.map(({ data }) => data.map(({ x }) => x))).toEqual([STRIDES, STRIDES, STRIDES]);
  expect(Object.keys(annotationsOf(chart?.options))).toEqual(['at64', 'at128']);
  expect(table?.rows.map((row) => row.at(-2))).toEqual(['64 bytes', '128 bytes', '–']);
});

test('knee: the cache line is marked where the record knows its size', async () => {
  const { cpu, ...machine } = machineOf(2);
  const known = { ...machine, cpu: { ...cpu, cacheLineBytes: 64 } } as LabResult['machine'];
  const { sentence, chart } = await build('knee', recordOf(cells, swept, { machine: known }));
  expect(sentence).toMatch(/The machine reports cache lines of 64 bytes\.$/);
  expect(annotationsOf(chart?.options)).toMatchObject({
    at64: { xMin: 64, label: { content: ['cache line', 'knee'] } },
    at128: { label: { content: ['knee'] } },
  });
});

test('knee: without a sweep there is nothing to draw', async () => {
  const { sentence, chart } = await build('knee', recordOf(cells, { x: null, views: ['knee'] }));
  expect(sentence).toBe('No chart: no case of a sweep has a result.');
  expect(chart).toBeNull();
});
