import { expect, test } from 'vitest';
import type { Params } from '../../src/contract.ts';
import { discover } from '../../src/kernel/registry.ts';
import { simulatedMachine } from '../../src/simulate/machine.ts';
import { excerpt } from '../../src/simulate/traffic/excerpt.ts';
import { type TracedCase, traceCase } from '../../src/simulate/traffic/trace-case.ts';

const registry = await discover();
const machine = simulatedMachine('core:2');
const SCENARIOS = { lock: 'contended', counter: 'add', barrier: 'episodes', ring: 'throughput' };

function trace(
  kind: keyof typeof SCENARIOS,
  name: string,
  threads: number,
  tunables: Params = {},
): Promise<TracedCase> {
  const [subject] = registry.ofKind(kind).filter(({ spec }) => spec.name === name);
  const scenario = registry.scenario(kind, SCENARIOS[kind]);
  const defaults = Object.entries(scenario.spec.params).map(([key, param]) => [key, param.default]);
  const params = { ...Object.fromEntries(defaults), ...tunables, threads };
  return traceCase({ subject, scenario, params, cpus: Array(threads).fill(null) }, machine);
}

const LAWS = [
  // The tail, the data, and two nodes that each go to a neighbour and back.
  ['lock', 'mcs', () => 6],
  // The next ticket, the data, the release, and a copy for each waiter.
  ['lock', 'ticket', (n: number) => n + 2],
  ['counter', 'fetch-add', () => 1],
  // The counter visits each thread, and so does the episode number.
  ['barrier', 'central', (n: number) => 2 * n + 1],
  // In each round, each thread's flag goes to its partner and back.
  ['barrier', 'dissemination', (n: number) => 2 * n * Math.ceil(Math.log2(n))],
] as const;

test.each(LAWS)('the transfers of the %s %s follow its law', async (kind, name, law) => {
  for (const threads of [6, 24]) {
    const { perOperation } = await trace(kind, name, threads);
    expect(Math.abs(perOperation.transfers / law(threads) - 1), `${threads} threads`).toBeLessThan(0.1);
  }
});

test.each([6, 24])('the release of tas competes with the attempts of all %i threads', async (threads) => {
  const { perOperation } = await trace('lock', 'tas', threads);
  // The release is served after a geometric number of requests with mean n. Three standard errors are 20 %.
  expect(Math.abs(perOperation.transfers / (threads + 2) - 1)).toBeLessThan(0.2);
});

test('shards need no transfers, even while many threads start, unless they share a cache line', async () => {
  const striped = await trace('counter', 'striped', 64);
  expect(striped.perOperation).toMatchObject({ transfers: 0, atomicWrites: 1 });
  expect((await trace('counter', 'per-thread', 2)).perOperation).toMatchObject({ transfers: 0, atomicWrites: 0 });
  expect((await trace('counter', 'striped', 2, { strideBytes: 4 })).perOperation.transfers).toBe(1);
});

test('a cached ring publishes twice per item, and moves little more than its slots', async () => {
  const traced = await trace('ring', 'spsc-cached', 2);
  expect(traced.perOperation.atomicWrites).toBe(2);
  // A line of 16 slots goes to the consumer, and back in a buffered store.
  expect(traced.perOperation.transfers).toBeGreaterThan(2 / 16);
  expect(traced.perOperation.transfers).toBeLessThan(0.3);
  const names = new Set(traced.trace.transfers.map(({ line }) => traced.nameOf(line)));
  expect([...names]).toEqual(expect.arrayContaining(['head', 'tail', 'slots']));
});

test('a release invalidates the waiters of a ticket lock, but none of MCS', async () => {
  const ticket = excerpt(await trace('lock', 'ticket', 6), 1000).messages;
  const mcs = excerpt(await trace('lock', 'mcs', 6), 1000).messages;
  expect(new Set(ticket.filter(({ invalidated }) => invalidated.length >= 3).map(({ line }) => line))).toEqual(
    new Set(['serving']),
  );
  expect(mcs.flatMap(({ invalidated }) => invalidated)).toEqual([]);
  // A line that was requested speculatively still takes time to travel.
  for (const { sentNs, arrivedNs } of mcs) expect(arrivedNs - sentNs).toBeGreaterThan(10);
});
