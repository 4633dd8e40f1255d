import { expect, test } from 'vitest';
import { type Addition, fatesOf, type Read, readAt } from '../../../src/net/judges/broadcast-set.ts';
import { Network } from '../../../src/net/network.ts';
import { topology } from '../../../src/net/topologies.ts';
import { median } from '../../../src/stats/median.ts';
import { createRandom } from '../../../src/stats/random.ts';
import { broadcast } from '../broadcast.ts';

const read = (node: string, atMs: number, ...values: number[]): Read => ({ node, atMs, values: new Set(values) });

test.for<[fate: string, latencyMs: number, Read[]]>([
  ['stable', 0, [read('n1', 5), read('n1', 10, 7)]],
  ['stale', 20, [read('n1', 20, 7), read('n2', 30), read('n2', 40, 7)]],
  ['lost', 30, [read('n1', 20, 7), read('n1', 40)]],
  ['lost', 30, [read('n1', 40, 7), read('n2', 40), read('n3', 40, 7)]],
  ['never read', 0, [read('n1', 5, 7)]],
])('a value that is acknowledged at 10 ms is %s, with a latency of %i ms', ([fate, latencyMs, reads]) => {
  expect(fatesOf([{ value: 7, acknowledgedMs: 10 }], reads)).toMatchObject([{ value: 7, fate, latencyMs }]);
});

// Maelstrom's guide, doc/03-broadcast/02-performance.md: 25 nodes, links of 100 ms, 100 operations per second.
test.for([
  ['grid', 27.8, 452, 791],
  ['total', 290.6, 77, 97],
  ['tree4', 12, 386, 505],
] as const)('broadcasts cost what the guide of Maelstrom reports: %s', ([name, messages, medianMs, maximumMs]) => {
  const nodes = topology(name, 25);
  const network = new Network(broadcast, nodes);
  const random = createRandom(1);
  const additions: Addition[] = [];
  const reads: Read[] = [];
  for (let atMs = 0; atMs < 5000; atMs += 40 * random.next()) {
    network.run(atMs);
    reads.push(...readAt(network, [`n${random.below(25)}`]));
    network.request(`n${random.below(25)}`, { type: 'broadcast', message: additions.length });
    additions.push({ value: additions.length, acknowledgedMs: atMs });
  }
  network.run(10_000);
  reads.push(...readAt(network, Object.keys(nodes)));
  const fates = fatesOf(additions, reads);
  expect(fates.filter(({ fate }) => fate === 'lost')).toEqual([]);
  const latencies = fates.map(({ latencyMs }) => latencyMs);
  expect(Math.abs(network.counts.messages / (2 * additions.length) / messages - 1)).toBeLessThan(0.03);
  expect(Math.abs(median(latencies) - medianMs)).toBeLessThan(25);
  expect(Math.abs(Math.max(...latencies) - maximumMs)).toBeLessThan(25);
});
