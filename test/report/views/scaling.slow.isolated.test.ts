import { expect, test } from 'vitest';
import type { Cell } from '../../../src/results/format/schema.ts';
import { build, machineOf, recordOf, threadCell } from '../thread-cells.ts';

/** Millions of operations a second with 1, 2, 4 and 8 threads. */
const RATES = [
  ['sharded', 'wasm', [50, 98, 190, 170]],
  ['shared', 'wasm', [60, 30, 20, 2]],
  ['shared', 'js', [9, 8, 8, 7]],
] as const;
const COUNTS = [1, 2, 4, 8];

function cells(keep: (cell: Cell) => boolean = () => true): Cell[] {
  return RATES.flatMap(([subject, backend, rates]) =>
    rates.map((millions, at) =>
      threadCell({ scenario: 'add', subject, backend, threads: COUNTS[at], value: millions * 1e6, ops: 'additions' }),
    ),
  ).filter(keep);
}

const swept = { x: 'threads', views: ['scaling'] } as const;
const on = (cpus: number, keep?: (cell: Cell) => boolean) =>
  build('scaling', recordOf(cells(keep), swept, { machine: machineOf(cpus) }));

/** As if the threads divided one job, with the first case as the baseline. */
function divided(cpus: number, measured: Cell[] = cells()) {
  const record = recordOf(measured, swept, { machine: machineOf(cpus) });
  const [section] = record.sections;
  const plan = section.plan;
  const cases = Object.fromEntries(measured.map(({ id }) => [id, { ...plan.cases[id], independent: true as const }]));
  return build('scaling', {
    ...record,
    sections: [{ ...section, baseline: measured[0].id, plan: { ...plan, cases } }],
  });
}

test('scaling: independent work has an ideal line, and speedups over one baseline', async () => {
  const { datasets } = await divided(4);
  expect(datasets.map(({ data }) => data[0].y)).toEqual([1, 60 / 50, 9 / 50, 1].map((y) => expect.closeTo(y, 1)));
  expect(datasets[3]).toMatchObject({ label: 'ideal', data: [{ x: 1 }, { x: 4, y: 4 }] });
});

test('scaling: throughput without an ideal line where threads contend, and a mark at the CPUs', async () => {
  const { sentence, datasets, chart } = await on(4);
  expect(sentence).toBe('All threads together, with 4 CPUs available; higher is better.');
  expect(datasets.map(({ label }) => label)).toEqual([
    'sharded in WebAssembly',
    'shared in WebAssembly',
    'shared in JavaScript',
  ]);
  for (const { data } of datasets) expect(data.map(({ x }) => x)).toEqual(COUNTS);
  expect(Number(datasets[0].data[2].y) / 190).toBeCloseTo(1, 1);
  expect(chart?.options).toMatchObject({ plugins: { annotation: { annotations: { 'all CPUs': { xMin: 4 } } } } });
  expect(chart?.options).toMatchObject({
    scales: { x: { marks: COUNTS.map((value) => ({ value, label: `${value}` })) } },
  });
});

test('scaling: throughput for every number of threads, and the speedup at the CPUs with its interval', async () => {
  const { table } = await on(4);
  expect(table?.head).toEqual([
    'M additions/s',
    '1 thread',
    '2 threads',
    '4 threads',
    '8 threads',
    'speedup, 4 threads over 1',
    '95 % CI',
  ]);
  const [sharded] = table?.rows ?? [];
  expect(sharded[0]).toBe('sharded in WebAssembly');
  expect(Number(sharded[3]) / 190).toBeCloseTo(1, 1);
  const [low, high] = sharded[6].split('–').map(Number);
  expect(low).toBeLessThan(Number.parseFloat(sharded[5]));
  expect(high).toBeGreaterThan(Number.parseFloat(sharded[5]));
});

test('scaling: absolute throughput and no ideal line where a line has no point for one thread', async () => {
  const { datasets, table, chart } = await on(
    4,
    (cell) => cell.threads > 1 || cell.subject === 'shared' || cell.backend === 'js',
  );
  expect(datasets).toHaveLength(3);
  expect(Number(datasets[0].data[0].y)).toBeGreaterThan(90);
  expect(chart?.options).toMatchObject({ scales: { y: { title: { text: 'additions per second' } } } });
  expect(table?.rows[0].slice(-2)).toEqual(['–', '–']);
});

test('scaling: CPUs beyond the sweep are neither marked nor exceeded', async () => {
  const { chart, datasets } = await divided(64);
  expect(chart?.options).toMatchObject({ plugins: { annotation: { annotations: {} } } });
  expect(datasets.at(-1)?.data[1]).toMatchObject({ x: 8, y: 8 });
});

test('throughput: the same lines in absolute terms', async () => {
  const { chart, datasets } = await build('throughput', recordOf(cells(), { x: 'threads', views: ['throughput'] }));
  expect(chart?.options).toMatchObject({ scales: { y: { title: { text: 'additions per second' } } } });
  expect(Number(datasets[0].data[0].y) / 50).toBeCloseTo(1, 1);
});

test('throughput: fewer than four numbers of threads are bars, not a curve', async () => {
  const few = cells(({ threads }) => threads < 8);
  const { chart } = await build('throughput', recordOf(few, { x: 'threads', views: ['scaling'] }));
  expect(chart?.type).toBe('barWithErrorBars');
});

test('scaling: another sweep, or one number of threads, is no chart', async () => {
  expect(await build('scaling', recordOf(cells(), { x: 'batch', views: ['scaling'] }))).toMatchObject({ chart: null });
  expect((await on(4, ({ threads }) => threads === 2)).sentence).toBe(
    'No chart: fewer than two numbers of threads have a score.',
  );
});

test('scaling: Amdahl’s ceiling where the serial part of the jobs was measured', async () => {
  const withSerialPart = cells().map((cell) => ({
    ...cell,
    trials: cell.trials.map((trial) => ({ ...trial, figures: { serialNs: trial.durationNs / 5 } })),
  }));
  const { datasets } = await divided(4, withSerialPart);
  const ceiling = datasets.at(-1);
  expect(ceiling?.label).toBe('Amdahl’s ceiling (20.0 % serial)');
  expect(ceiling?.data.at(-1)).toEqual({ x: 4, y: 1 / (0.2 + 0.8 / 4) });
});
