import { expect, test } from 'vitest';
import { traffic as barriers } from '../../labs/barriers/traffic.ts';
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
  roundEndsWith?: string,
): Promise<TracedCase> {
  const [subject] = registry.ofKind(kind).filter(({ spec }) => spec.name === name);
  const scenario = registry.scenario(kind, SCENARIOS[kind]);
  const defaults = Object.entries(scenario.spec.params).map(([key, param]) => [key, param.default]);
  const params = { ...Object.fromEntries(defaults), ...tunables, threads };
  return traceCase({ subject, scenario, params, cpus: Array(threads).fill(null) }, machine, roundEndsWith);
}

const LAWS = [
  // The tail, the data, and two nodes that each go to a neighbour and back.
  ['lock', 'mcs', () => 6],
  // The next ticket, the data, the release, a copy for each waiter, and about one repeated poll.
  ['lock', 'ticket', (n: number) => n + 3],
  ['counter', 'fetch-add', () => 1],
  // The counter visits each thread, and so does the episode number.
  ['barrier', 'central', (n: number) => 2 * n + 1],
  // In each round, each thread's flag goes to its partner and back.
  ['barrier', 'dissemination', (n: number) => 2 * n * Math.ceil(Math.log2(n))],
] as const;

test.each(LAWS)('the transfers of the %s %s follow its law', async (kind, name, law) => {
  for (const threads of [6, 16]) {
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

test.each(['tas', 'ticket', 'mcs', 'futex', 'c-tkt-tkt'])(
  'one core at a time holds %s, for its whole critical section',
  async (name) => {
    const { lanes, messages } = excerpt(await trace('lock', name, 6, { insideNs: 100 }), 5000);
    const holds = lanes.flatMap((lane, core) => lane.holds!.map((hold) => ({ ...hold, core })));
    holds.sort((a, b) => a.fromNs - b.fromNs);
    expect(holds.length).toBeGreaterThan(2);
    // The edges of the diagram may cut the first hold and the last.
    for (let nth = 1; nth < holds.length - 1; nth++) {
      const { core, fromNs, toNs } = holds[nth];
      const previous = holds[nth - 1];
      expect(fromNs).toBeGreaterThan(previous.toNs);
      expect(toNs - fromNs).toBeGreaterThanOrEqual(100);
      expect(lanes[core].atomicWritesNs).toContain(toNs);

      const data = messages.filter(
        ({ line, arrivedNs }) => line === 'data' && arrivedNs >= fromNs && arrivedNs <= toNs,
      );
      expect(data).toMatchObject(core === previous.core ? [] : [{ from: previous.core, to: core }]);
    }
  },
);

test('in each round of dissemination, a core signals once and hears from twice as far away', async () => {
  const { roundEndsWith } = barriers.diagrams.find(({ subject }) => subject === 'dissemination')!;
  const { lanes, messages, episodeEndsNs } = excerpt(
    await trace('barrier', 'dissemination', 8, {}, roundEndsWith),
    2000,
  );
  const [, beganNs, leftNs] = episodeEndsNs!;
  expect(Math.min(...leftNs)).toBeGreaterThan(Math.max(...beganNs));
  for (const [core, lane] of lanes.entries()) {
    const rounds = lane.rounds!.filter(({ fromNs, toNs }) => fromNs >= beganNs[core] && toNs <= leftNs[core]);
    expect(rounds.map(({ round }) => round)).toEqual([1, 2, 3]);
    for (const { round, fromNs, toNs } of rounds) {
      const senders = messages
        .filter(({ to, arrivedNs }) => to === core && arrivedNs > fromNs && arrivedNs <= toNs)
        .map(({ from }) => from);
      expect(lane.atomicWritesNs.filter((ns) => ns >= fromNs && ns < toNs)).toHaveLength(1);
      expect(senders).toContain((core + 8 - 2 ** (round - 1)) % 8);
    }
  }
});
