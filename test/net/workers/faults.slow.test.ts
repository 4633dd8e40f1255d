import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Fault } from '../../../src/net/faults.ts';
import { ThreadNetwork } from '../../../src/net/workers/network.ts';
import { createRandom } from '../../../src/stats/random.ts';
import { CALM_MS, NODES, randomFaults, reference, TOPOLOGY } from '../random-faults.ts';
import type { Seen, Stamped } from './programs/witness.ts';

const WITNESS = join(import.meta.dirname, 'programs', 'witness.ts');
const ALWAYS = { startMs: 0, endMs: Number.POSITIVE_INFINITY };
const PATIENT_MS = 20_000;

async function started(faults: readonly Fault[]) {
  const network = await ThreadNetwork.start<string, Stamped>(WITNESS, TOPOLOGY, { faults, isTraced: true });
  onTestFinished(async () => {
    await network.close().catch(() => {});
  });
  return network;
}

// Threads may be late by any amount, so each step is checked at the time at which it happened.
test.for([1, 2, 3, 4, 5, 6, 7, 8])('on threads every step agrees with the reference: seed %i', async (seed) => {
  const faults = randomFaults(createRandom(seed), 10);
  const { isDown, isRunning, crashes, skewMs, isCut } = reference(faults);
  const network = await started(faults);
  const ask = (node: string, withinMs: number) =>
    network.request(node, { type: 'read', sentMs: network.nowMs }, withinMs);
  for (let ms = 5; ms <= CALM_MS; ms += 5) {
    await Promise.all(NODES.map((node) => ask(node, 0)));
    await network.run(ms);
  }
  const survivors = NODES.filter((node) => !isDown(node, CALM_MS));
  for (const node of survivors) expect(await ask(node, PATIENT_MS)).not.toBe(null);
  const { trace, states } = await network.close();
  expect(NODES.filter((node) => states[node])).toEqual(survivors);

  const lives = new Map<string, { initMs: number; starts: number }>();
  for (const { node, atMs, text } of trace.notes) {
    const { what, sinceMs, ...seen }: Seen = JSON.parse(text);
    const about = `${node} at ${atMs}: ${text}`;
    const { initMs, starts } = lives.get(node) ?? { initMs: -1, starts: 0 };
    const since = crashes(node, initMs, atMs);
    expect(isRunning(node, atMs), about).toBe(true);
    expect(what === 'init', about).toBe(initMs < 0 || since.length > 0);
    if (what === 'init') lives.set(node, { initMs: atMs, starts: since.some((one) => one.forgets) ? 1 : starts + 1 });
    if (what === 'timer') expect(sinceMs, about).toBeGreaterThanOrEqual(initMs);
    expect(seen, about).toEqual({ skewMs: skewMs(node, atMs), starts: lives.get(node)?.starts });
  }
  for (const flight of trace.flights) {
    const { from, to, sentMs, arrivedMs, fate } = flight;
    const isLost = isCut(from, to, sentMs) || isDown(to, sentMs) || crashes(to, sentMs, arrivedMs ?? sentMs).length > 0;
    expect(fate, JSON.stringify(flight)).toBe(isLost ? 'lost' : 'delivered');
  }
});

test('a request waits for the end of a pause, and is lost in a crash', async () => {
  const network = await started([
    { kind: 'pause', nodes: ['a'], ...ALWAYS },
    { kind: 'crash', nodes: ['b'], ...ALWAYS },
  ]);
  const waiting = network.request('a', { type: 'read', sentMs: 0 }, PATIENT_MS);
  await network.request('b', { type: 'read', sentMs: 0 }, 0);
  await network.run(10);
  await network.heal();
  expect((await waiting)?.sentMs).toBeGreaterThanOrEqual(10);
  const { deliveries } = await network.close();
  expect(deliveries.filter((one) => one.kind === 'message' && one.from === 'c1').map(({ to }) => to)).toEqual(['a']);
});

test('what a node sends when healing restarts it arrives, also at nodes that hear of the healing later', async () => {
  const network = await started([{ kind: 'crash', nodes: NODES, ...ALWAYS }]);
  await network.heal();
  for (const node of NODES) await network.request(node, { type: 'read', sentMs: 0 }, PATIENT_MS);
  const { trace, faults } = await network.close();
  expect(new Set(trace.flights.map(({ fate }) => fate))).toEqual(new Set(['delivered']));
  expect(faults[0].endMs).toBeLessThanOrEqual(trace.notes[0].atMs);
});

test('a fault on an unknown node is rejected', async () => {
  await expect(started([{ kind: 'crash', nodes: ['x'], ...ALWAYS }])).rejects.toThrow("found 'x'");
});
