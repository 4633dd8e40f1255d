/** A FIFO lock keeps the order in which its threads arrive, so that order must not depend on their sockets. */
import { expect, test } from 'vitest';
import { discover } from '../../src/kernel/registry.ts';
import { measured } from '../../src/lab/measure/measured.ts';
import { SimulatedCell } from '../../src/simulate/cell.ts';
import { simulatedMachine } from '../../src/simulate/machine.ts';
import { Trace } from '../../src/simulate/trace.ts';
import { mean } from '../../src/stats/mean.ts';

const registry = await discover();
const SEEDS = Array.from({ length: 16 }, (_, seed) => seed);

/** Returns the share of handoffs between sockets in one round of the queue, after all threads have joined it. */
async function crossingShare(
  name: string,
  loop: string,
  sockets: number,
  threads: number,
  seed: number,
): Promise<number> {
  const machine = simulatedMachine(`package:${sockets} node:1 core:${threads / sockets}`);
  const { cpus } = machine.topology;
  const subject = registry.ofKind('lock').find(({ spec }) => spec.name === name)!;
  const scenario = registry.scenario('lock', loop);
  const params = { threads, dataLines: 1, insideNs: 0, outsideNs: 0, longEvery: 0, longUs: 0 };
  const length = { startNs: 0, minEvents: 0, maxEvents: 1e6, minCalls: 2 * threads };
  const trace = new Trace({ calls: ['unlock'], milestone: { call: 'lock' } }, threads, length);
  const setup = { subject, scenario, params, cpus: cpus.map(({ id }) => id), kernel: null };
  await new SimulatedCell(setup, machine, seed, trace).trial(1);

  const turns = trace.cpus.flatMap(({ milestonesNs }, at) => milestonesNs.map((ns) => ({ ns, node: cpus[at].numa })));
  const round = turns.sort((a, b) => a.ns - b.ns).slice(-threads - 1);
  return round.slice(1).filter(({ node }, previous) => node !== round[previous].node).length / threads;
}

test('the start puts a FIFO lock that is mostly free into no convoy of sleepers', async () => {
  const machine = simulatedMachine('laptop');
  const subject = registry.ofKind('lock').find(({ spec }) => spec.name === 'mcs-park')!;
  const tunables = Object.entries(subject.spec.tunables ?? {}).map(([name, tunable]) => [name, tunable.default]);
  const work = { threads: 16, insideNs: 200, outsideNs: 15_000, longEvery: 0, longUs: 0 };
  const params = { ...Object.fromEntries(tunables), ...work };
  const cpus = machine.topology.cpus.map(({ id }) => id);
  const setup = { subject, scenario: registry.scenario('lock', 'contended'), params, cpus, kernel: null };
  for (const seed of SEEDS.slice(0, 4)) {
    const { durationNs, ops } = measured(await new SimulatedCell(setup, machine, seed).trial(1), 0, 0);
    expect(durationNs / ops).toBeCloseTo(15_200 / 16, -2);
  }
});

test.for([
  ['mcs', 'contended', 2, 8],
  ['mcs', 'contended', 2, 32],
  ['mcs', 'protected-data', 2, 32],
  ['mcs', 'contended', 4, 32],
  ['clh', 'contended', 4, 16],
  ['ticket', 'contended', 2, 32],
] as const)(
  '%s, %s, on %i sockets with %i threads crosses as often as a random order',
  async ([name, loop, sockets, threads]) => {
    const shares = await Promise.all(SEEDS.map((seed) => crossingShare(name, loop, sockets, threads, seed)));
    const remoteShare = (threads - threads / sockets) / (threads - 1);
    expect(Math.abs(mean(shares) - remoteShare)).toBeLessThan(0.06);
    expect(new Set(shares).size).toBeGreaterThan(1);
  },
);
