import { encodeIntoCompressedBase64, build as histogram } from 'hdr-histogram-js';
import { expect, test } from 'vitest';
import { build, recordOf, threadCell } from '../thread-cells.ts';

/** A cell with so many servers for each request, and the latencies of 1000 requests in ms. */
function requests(servers: number, slow: number, figures = {}) {
  const latencies = histogram();
  latencies.recordValueWithCount(1e6, 1000 - slow);
  if (slow > 0) latencies.recordValueWithCount(10e6, slow);
  const cell = threadCell({
    ...{ scenario: 'fan-out', subject: 'park', backend: 'js', value: 1000, noise: 0, threads: servers },
    params: { servers, slowPercent: 1 },
    figures: (_trial, ops) => ({ slow: (ops * slow) / 1000, ...figures }),
  });
  const latency = { unit: 'ns', hdr: encodeIntoCompressedBase64(latencies), correctedForOmission: false } as const;
  return { ...cell, label: 'wait for all', latency };
}
const swept = (view: string) => ({ x: 'servers', views: [view] });

test('fan-out: slow requests with their intervals, beside the law', async () => {
  const record = recordOf([requests(1, 10), requests(64, 480)], swept('fan-out'));
  const { sentence, datasets, table } = await build('fan-out', record);
  expect(sentence).toBe('The curve is the model with p = 1.0 % of slow replies. Bars are 95 % confidence intervals.');
  const [measured, law] = datasets;
  expect(measured.data.map(({ x }) => x)).toEqual([1, 64]);
  expect(measured.data[1].yMin).toBeLessThan(0.48);
  expect(law.data.at(-1)).toEqual({ x: expect.closeTo(64), y: expect.closeTo(1 - 0.99 ** 64) });
  expect(table?.rows.map((row) => [row[0], row[2], row[4]])).toEqual([
    ['1', '1.0 %', '1.0 %'],
    ['64', '48 %', '47 %'],
  ]);
});

test('fan-out: without a count there is nothing to draw', async () => {
  const cells = [requests(1, 10)].map((cell) => ({ ...cell, trials: cell.trials.map(({ figures, ...rest }) => rest) }));
  const { sentence, chart } = await build('fan-out', recordOf(cells, swept('fan-out')));
  expect([sentence, chart]).toEqual(['No chart: no case counted slow requests.', null]);
});

test('tails: the median and the p99 of each cell', async () => {
  const record = recordOf([requests(1, 0), requests(8, 80)], swept('tails'));
  const { sentence, datasets, table } = await build('tails', record);
  expect(sentence).toBe(
    'The median is a trimmed mean of the trials’ medians, and the p99 is of all trials’ samples together.',
  );
  expect(datasets.map(({ label }) => label)).toEqual(['median', 'p99']);
  expect(table?.rows[1]).toEqual(['8 servers', '1.00 ms', '10.0 ms']);
});

test('tails: the mean of the servers’ p99s stands beside the p99 of all', async () => {
  const record = recordOf([requests(1, 20, { meanOfP99sNs: 3e6 })], swept('tails'));
  const { sentence, datasets, table } = await build('tails', record);
  expect(sentence).toContain('The mean of the servers’ p99s is that of the median trial.');
  expect(datasets.map(({ label }) => label)).toEqual(['median', 'p99', 'mean of the servers’ p99s']);
  expect(table?.rows[0].slice(2)).toEqual(['10.0 ms', '3.00 ms']);
});

test('tails: without latencies there is nothing to draw', async () => {
  const { latency, ...cell } = requests(1, 0);
  expect((await build('tails', recordOf([cell], swept('tails')))).chart).toBeNull();
});
