/** The loops for a program's messages on real threads. */
import { expect, test } from 'vitest';
import type { ExampleName } from '../../bench/messages/examples.ts';
import type { Params } from '../../src/contract.ts';
import { median } from '../../src/stats/median.ts';
import { AT_RATE, trialsOf, WAYS } from './message-trials.ts';
import { SEND_CPU_NS } from './working-port.ts';

const CASES: [keyof typeof WAYS, ExampleName, Params][] = [
  ['posted', 'log-records', { batch: 1, producers: 2 }],
  ['posted', 'log-records', { ...AT_RATE, batchNs: 1e6 }],
  ['transferred', 'buffers', { batch: 1, producers: 1 }],
  ['transferred', 'buffers', { batch: 2, producers: 2 }],
  ['channel', 'log-records', { ...AT_RATE, burstItems: 20, batchNs: 1e6, producers: 2 }],
  ['channel', 'log-records', { batch: 50, producers: 2 }],
  ['channel', 'buffers', { batch: 1, producers: 3 }],
  ['ring', 'integers', { ...AT_RATE, batchNs: 1e6, maxDelayNs: 1e6 }],
  ['ring', 'buffers', { ...AT_RATE, batchNs: 1e6, maxDelayNs: 1e6, producers: 2 }],
  ['ring', 'small-records', { batch: 1, producers: 2 }],
  ['channel', 'buffers', { ...AT_RATE, itemsPerSecond: 4000, burstItems: 40 }],
  ['declared', 'small-records', { batch: 50, producers: 1 }],
  ['ring', 'integers', { batch: 50, producers: 2 }],
  ['ring', 'small-records', { ...AT_RATE, burstItems: 20, batchNs: 1e6 }],
  ['ring', 'buffers', { batch: 1, producers: 1 }],
];

test.for(CASES)('%s delivers %s with %o', async ([way, name, params]) => {
  const { violations, consumer } = await trialsOf(WAYS[way], name, params);
  expect(violations).toEqual([]);
  expect(consumer.ops).toBeGreaterThan(0);
});

// A busy machine only adds to these times, so both bounds are lower ones.
test('the sender’s time has the work of its send', async () => {
  const { figures } = await trialsOf('test/bench/working-port.ts', 'integers', { ...AT_RATE, itemsPerSecond: 1000 });
  expect(figures?.senderCpuNs).toBeGreaterThan(0.9 * SEND_CPU_NS);
});

test('a message’s latency includes the wait for its batch', async () => {
  const { consumer } = await trialsOf(WAYS.posted, 'integers', { ...AT_RATE, batchNs: 10e6 });
  expect(Math.min(...consumer.samples)).toBeGreaterThan(0);
  expect(median(consumer.samples)).toBeGreaterThan(4.9e6);
});

test('a message waits in a channel with a delay, although it is sent at once', async () => {
  const { consumer } = await trialsOf(WAYS.channel, 'integers', { ...AT_RATE, batchNs: 10e6, maxDelayNs: 10e6 });
  expect(median(consumer.samples)).toBeGreaterThan(3e6);
});
