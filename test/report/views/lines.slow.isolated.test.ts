import { expect, test } from 'vitest';
import { build, recordOf, threadCell } from '../thread-cells.ts';

const WAITS = { ticket: { SERVING: 75, TICKETS: 25 }, mcs: { NODES: 30, TAIL: 20 } };

const cells = Object.entries(WAITS).map(([subject, waits]) => ({
  ...threadCell({ scenario: 'x', subject, backend: 'wasm', threads: 2, value: 1e7 }),
  simulated: true as const,
  lines: Object.entries(waits).map(([name, ns]) => ({ name, ns, transfers: 1 })),
}));
const shown = { x: null, views: ['lines'] };

test('lines: shares of the waiting time by cache line, the shortest wait first', async () => {
  const { sentence, datasets, table } = await build('lines', recordOf(cells, shown));
  expect(sentence).toMatch(
    /of 2 simulated threads per \w+ ranges from 50\.0 ns with mcs \(60 % of it for NODES\) to 100 ns with ticket \(75 %/,
  );
  expect(datasets[0].data.map(({ figure }) => figure)).toEqual(['NODES 60', 'SERVING 75']);
  expect(table?.rows).toHaveLength(4);
});

test('lines: one subject is not compared', async () => {
  const { sentence } = await build('lines', recordOf(cells.slice(0, 1), shown));
  expect(sentence).toMatch(/per \w+ is 100 ns with ticket \(75 % of it for SERVING\)\.$/);
});

test('lines: a measured run has nothing to draw', async () => {
  const measured = cells.map(({ lines: _, ...cell }) => cell);
  expect((await build('lines', recordOf(measured, shown))).chart).toBeNull();
});
