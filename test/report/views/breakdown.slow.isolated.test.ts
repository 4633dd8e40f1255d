import { expect, test } from 'vitest';
import { build, recordOf, type ThreadCellPlan, threadCell } from '../thread-cells.ts';

const PLAN = { scenario: 'contended', subject: 'tas', backend: 'wasm', value: 1e6, threads: 2, noise: 0 } as const;
const WORK = { insideNs: 500, outsideNs: 500 };
const record = (plans: readonly Partial<ThreadCellPlan>[]) =>
  recordOf(
    plans.map((plan) => threadCell({ ...PLAN, ...plan })),
    { x: null, views: ['breakdown'] },
  );
const spinning: Partial<ThreadCellPlan> = {
  params: WORK,
  thread: (durationNs) => ({ cpuNs: 0.8 * durationNs, runDelayNs: 0.2 * durationNs, voluntarySwitches: 0 }),
};
const parking: Partial<ThreadCellPlan> = {
  ...spinning,
  subject: 'futex',
  value: 0.1e6,
  thread: (durationNs, ops) => ({
    cpuNs: 0.25 * durationNs,
    runDelayNs: 0,
    voluntarySwitches: ops / 10,
    failedTries: 2 * ops,
  }),
};

test('breakdown: parts of each bar are shares, the whole is the figure, and the cheapest comes first', async () => {
  const { sentence, datasets, chart } = await build('breakdown', record([parking, spinning]));
  expect(sentence).toBe(
    'tas takes the least thread time per section: 2.00 µs, 50 % of it work. futex takes the most: 20.0 µs, 75 % of it asleep. These are means over all operations, so they can differ from the times in other tables. Times on and waiting for a CPU are estimates, capped at what the trial’s length allows. Time asleep is the remainder, so it includes a thread’s late start or early end. Steal time counts as asleep.',
  );
  expect(chart?.data.labels).toEqual(['tas', 'futex']);
  expect(datasets.map(({ label }) => label)).toEqual([
    'work',
    'spinning and lock code',
    'waiting for a CPU',
    'asleep',
    'total',
  ]);
  for (const bar of [0, 1]) {
    const sum = datasets.reduce((total, { data }) => total + Number(data[bar].x), 0);
    expect(sum).toBeCloseTo(100, 6);
  }
  expect(datasets[4].data.map(({ figure }) => figure)).toEqual(['2.00 µs', '20.0 µs']);
  expect(datasets[1].data[0]).toMatchObject({ figure: '30', x: expect.closeTo(30, 1) });
});

test('breakdown: the table has times, CPU time, switches and failed attempts per operation', async () => {
  const { table } = await build('breakdown', record([parking]));
  expect(table?.rows[0]).toEqual([
    'futex',
    '20.0 µs',
    '1.00 µs',
    '4.00 µs',
    '0 ns',
    '15.0 µs',
    '5.00 µs',
    '100',
    expect.any(String),
    '2.00',
  ]);
  expect(table?.rows[0]).toHaveLength(table?.head.length ?? 0);
  expect(table?.head[0]).toBe('mean per section');
});

test('breakdown: what the system does not report is unknown, in the chart and in the table', async () => {
  const thread = () => ({ cpuNs: null, runDelayNs: null, voluntarySwitches: null, involuntarySwitches: null });
  const { datasets, table, sentence } = await build('breakdown', record([{ params: WORK, thread }]));
  expect(datasets.map(({ label }) => label)).toEqual(['work', 'unknown', 'total']);
  expect(sentence).toMatch(/50 % of it (work|unknown)\. These are means[^.]*\.$/);
  expect(table?.rows[0].slice(1, 9)).toEqual(['2.00 µs', '1.00 µs', '–', '–', '–', '–', '–', '–']);
});
