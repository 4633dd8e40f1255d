/** Each rule of the model shows in a benchmark loop. All times are virtual. */
import { expect, test } from 'vitest';
import { CALIBRATED_PAUSE_NS } from '../../src/kernel/pause-calibration.ts';
import { presetNames, simulatedMachine } from '../../src/simulate/machine.ts';
import { simulateLoop } from './simulated-loop.ts';

const laptop = simulatedMachine('laptop');

function laptopWith(costs: object) {
  return { ...laptop, profile: { ...laptop.profile, costs: { ...laptop.profile.costs, ...costs } } };
}

const HANDOFF_NS = 120;
const distant = laptopWith({ transfer: { 'same-l3': { modified: HANDOFF_NS, clean: HANDOFF_NS } } });

test.each(presetNames())('%s pauses for as long as the labs', (name) => {
  expect(simulatedMachine(name).profile.costs.pause).toBe(CALIBRATED_PAUSE_NS);
});

test('a pausing waiter leaves the line to the holder, so ttas beats ticket with two threads', async () => {
  const [ttas, ticket] = [await simulateLoop('lock.contended', 'ttas'), await simulateLoop('lock.contended', 'ticket')];
  expect(ticket.ns / ttas.ns).toBeGreaterThan(2);
});

test('the misses of a critical section with 16 lines overlap', async () => {
  const { ns } = await simulateLoop('lock.protected-data', 'ticket', { dataLines: 16, outsideNs: 0 }, distant);
  expect(ns).toBeLessThan(5 * HANDOFF_NS);
});

test('a CAS loop fails, collapses with more threads, and gains from backoff', async () => {
  const [alone, two, eight] = await Promise.all(
    [1, 2, 8].map((threads) => simulateLoop('counter.add', 'cas-loop', { threads })),
  );
  expect(alone.failedAttempts).toBe(0);
  expect(two.failedAttempts).toBeGreaterThan(0.2);
  expect(eight.ns / two.ns).toBeGreaterThan(2);
  expect(eight.ns / (await simulateLoop('counter.add', 'cas-backoff', { threads: 8 })).ns).toBeGreaterThan(2);
});

test('a round trip through two textbook rings takes six to nine handoffs, as on real machines', async () => {
  const { ns } = await simulateLoop('ring.ping-pong', 'spsc-lamport', {}, distant);
  expect(ns / HANDOFF_NS).toBeGreaterThan(6);
  expect(ns / HANDOFF_NS).toBeLessThan(9);
});

test('atomic loads of consecutive lines are prefetched', async () => {
  // Eight slots share a line, so each end would otherwise wait for an eighth of a transfer per item.
  const { ns } = await simulateLoop('ring.throughput', 'spsc-fastforward', {}, distant);
  expect(ns).toBeLessThan(HANDOFF_NS / 8);
});

test('the branches between two accesses take time', async () => {
  const reads = async (turn: number) =>
    (await simulateLoop('counter.mixed', 'fetch-add', { threads: 1, readPercent: 100 }, laptopWith({ turn }))).ns;
  expect(await reads(0)).toBeCloseTo(laptop.profile.costs.access, 1);
  expect((await reads(4)) - (await reads(0))).toBeGreaterThan(4);
});
