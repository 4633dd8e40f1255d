import { encodeIntoCompressedBase64, build as histogram } from 'hdr-histogram-js';
import { expect, test } from 'vitest';
import { build, recordOf, type ThreadCellPlan, threadCell } from '../thread-cells.ts';

const PLAN = { scenario: 'contended', subject: 'ticket', backend: 'wasm', value: 1e7, threads: 4 } as const;
const record = (plans: readonly Partial<ThreadCellPlan>[]) =>
  recordOf(
    plans.map((plan) => threadCell({ ...PLAN, ...plan })),
    { x: null, views: ['fairness'] },
  );

/** Another thread wins in every trial: by thread, the sums are equal. */
const inTurn = (trial: number) => [0, 1, 2, 3].map((rank) => (rank === trial % 4 ? 7 : 1));

test('fairness: shares from the most served to the least, the least fair cell first', async () => {
  const { sentence, datasets, chart, table } = await build(
    'fairness',
    record([{}, { subject: 'tas', shares: inTurn }]),
  );
  expect(sentence).toBe('tas is least fair: Jain’s index 0.481, 10.0 % to 70 % of the operations per thread.');
  expect(chart?.data.labels).toEqual(['tas', 'ticket']);
  expect(datasets.map(({ label }) => label)).toEqual(['most served', '2nd', '3rd', '4th', 'total']);
  expect(datasets[0].data[0].x).toBeCloseTo(70, 3);
  expect(datasets[3].data[0].x).toBeCloseTo(10, 3);
  expect(datasets[4].data.map(({ figure }) => figure)).toEqual(['0.481', '1.000']);
  expect(table?.rows[0]).toEqual(['tas', '4', '0.481', '10.0 %', '10.0 %', '70 %']);
});

test('fairness: with more than eight threads in a cell, ranges against the even share', async () => {
  const shares = () => Array.from({ length: 64 }, (_, rank) => (rank === 0 ? 65 : 1));
  const { datasets, chart } = await build(
    'fairness',
    record([
      { threads: 64, shares },
      { subject: 'tas', threads: 2 },
    ]),
  );
  expect(chart?.type).toBe('scatterWithErrorBars');
  expect(datasets).toHaveLength(1);
  const [greedy, even] = datasets[0].data;
  expect(greedy).toMatchObject({
    x: expect.closeTo(0.5, 3),
    xMin: expect.closeTo(0.5, 3),
    xMax: expect.closeTo(32.5, 2),
  });
  expect(even).toMatchObject({ x: expect.closeTo(1, 3), figure: '1.000' });
});

test('fairness: one thread alone has nothing to share', async () => {
  const { sentence, chart } = await build('fairness', record([{ threads: 1 }]));
  expect(sentence).toBe('No chart: no case with two threads or more has a result.');
  expect(chart).toBeNull();
  const { table } = await build('fairness', record([{ threads: 1 }, { subject: 'tas' }]));
  expect(table?.rows).toHaveLength(1);
});

test('fairness: the largest sampled wait is not given as a longest wait', async () => {
  const sampled = (subject: string, ns: number, samples: number) => {
    const waits = histogram();
    waits.recordValueWithCount(ns, samples);
    const latency = { unit: 'ns', hdr: encodeIntoCompressedBase64(waits), correctedForOmission: false } as const;
    return { ...threadCell({ ...PLAN, subject }), latency };
  };
  const cells = [sampled('tas', 500, 1000), sampled('ticket', 900, 7)];
  const { sentence, table } = await build('fairness', recordOf(cells, { x: null, views: ['fairness'] }));
  expect(sentence).not.toContain('wait');
  expect(table?.rows.flat()).not.toContain('500 ns');
});

test('fairness: the shares of a sliced trial are those within a slice', async () => {
  const whole = record([{ subject: 'tas' }]);
  const cells = whole.cells.map((cell) => ({
    ...cell,
    trials: cell.trials.map((trial) => ({ ...trial, rankedOps: [7, 1, 1, 1] })),
  }));
  const { sentence } = await build('fairness', { ...whole, cells });
  expect(sentence).toContain('10 % to 70 % of the operations per thread within a slice.');
});
