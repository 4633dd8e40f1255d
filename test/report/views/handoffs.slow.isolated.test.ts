import { expect, test } from 'vitest';
import { build, recordOf, threadCell } from '../thread-cells.ts';

const PLAN = { scenario: 'contended', backend: 'js', value: 1e7, threads: 2, noise: 0 } as const;
const cell = (subject: string, changedHands: number, insideNs = 0) =>
  threadCell({ ...PLAN, subject, params: { insideNs }, figures: () => ({ changedHands }) });

test('handoffs: a row for each lock', async () => {
  const { table } = await build(
    'handoffs',
    recordOf([cell('ticket', 0.83), cell('futex', 0.045)], { x: null, views: ['handoffs'] }),
  );
  expect(table?.rows).toEqual([
    ['ticket', '83 %'],
    ['futex', '4.5 %'],
  ]);
});

test('handoffs: in a sweep, a row for each workload and a series for each lock', async () => {
  const cells = [cell('ticket', 0.8), cell('futex', 0.1), cell('ticket', 1, 1000), cell('futex', 0.5, 1000)];
  const { table, datasets } = await build('handoffs', recordOf(cells, { x: 'insideNs', views: ['handoffs'] }));
  expect(datasets.map(({ label }) => label)).toEqual(['ticket', 'futex']);
  expect(table?.rows).toEqual([
    ['critical section 0 ns', '80 %', '10 %'],
    ['critical section 1 µs', '100 %', '50 %'],
  ]);
});
