import { expect, test } from 'vitest';
import type { Fault } from '../../src/net/faults.ts';
import { CLIENT, Network } from '../../src/net/network.ts';
import { createRandom } from '../../src/stats/random.ts';
import { CALM_MS, NODES, randomFaults, reference, TOPOLOGY } from './random-faults.ts';
import witness, { TICK_MS } from './workers/programs/witness.ts';

const LATENCY_MS = 5;
const END_MS = CALM_MS + 20;
const TIMES = Array.from({ length: 2 * END_MS + 1 }, (_, nth) => nth / 2);

/** Every step of `witness`, and when each node has a state, worked out half a millisecond at a time. */
function predicted(faults: readonly Fault[], healMs: number, requests: readonly { node: string; atMs: number }[]) {
  const { isDown, isRunning, crashes, skewMs, isCut } = reference(faults, healMs);
  const steps: string[] = [];
  const states: string[] = [];
  const nodes = NODES.map((node) => ({ node, isStarted: false, starts: 0 }));
  let due = requests.map(({ node, atMs }) => ({ to: node, what: CLIENT, sinceMs: atMs, dueMs: atMs }));
  for (const ms of TIMES)
    for (const one of nodes) {
      const { node } = one;
      for (const { forgets } of crashes(node, ms - 0.5, ms)) {
        one.isStarted = false;
        if (forgets) one.starts = 0;
        due = due.filter(({ to, what, dueMs }) => to !== node || (what !== 'timer' && dueMs >= ms));
      }
      const arrived = due.filter(({ to, dueMs }) => to === node && dueMs <= ms);
      if (isDown(node, ms) || isRunning(node, ms)) due = due.filter((event) => !arrived.includes(event));
      if (isRunning(node, ms))
        for (const { what, sinceMs } of one.isStarted ? arrived : [{ what: 'init', sinceMs: ms }, ...arrived]) {
          if (what === 'init') Object.assign(one, { isStarted: true, starts: one.starts + 1 });
          steps.push(
            `${ms} ${node} ${JSON.stringify({ what, sinceMs, skewMs: skewMs(node, ms), starts: one.starts })}`,
          );
          if (what !== 'init' && what !== 'timer') continue;
          due.push({ to: node, what: 'timer', sinceMs: ms, dueMs: ms + TICK_MS });
          for (const to of TOPOLOGY[node])
            if (!isCut(node, to, ms)) due.push({ to, what: node, sinceMs: ms, dueMs: ms + LATENCY_MS });
        }
      if (one.isStarted) states.push(`${ms} ${node}`);
    }
  return { steps: steps.sort(), states };
}

test('under any combination of faults, nodes take exactly the steps that a reference predicts', () => {
  for (let seed = 1; seed <= 500; seed++) {
    const random = createRandom(seed);
    const faults = randomFaults(random, 1 + random.below(10));
    const healMs = random.below(3) === 0 ? random.below(CALM_MS) + 0.5 : Number.POSITIVE_INFINITY;
    const network = new Network(witness, TOPOLOGY, { seed, faults, latency: () => LATENCY_MS, isTraced: true });
    const requests = [network.request('a', { type: 'read', sentMs: 0 })];
    const states: string[] = [];
    for (const ms of TIMES) {
      network.run(ms);
      if (ms === healMs) network.heal();
      if (ms % 5 === 0) requests.push(network.request(NODES[random.below(3)], { type: 'read', sentMs: ms }));
      for (const node of NODES) if (network.stateOf(node)) states.push(`${ms} ${node}`);
    }
    const steps = network.trace.notes.map(({ atMs, node, text }) => `${atMs} ${node} ${text}`).sort();
    const expected = predicted(faults, healMs, requests);
    const about = `seed ${seed}, healed at ${healMs}: ${JSON.stringify(faults)}`;
    expect({ steps, states }, about).toEqual(expected);
    const { flights } = network.trace;
    const unsettled = flights.filter(({ fate, sentMs }) => fate === 'on its way' && sentMs <= CALM_MS);
    expect(unsettled, about).toEqual([]);
  }
});

test('a paused node starts first, then handles what has waited in the order of arrival', () => {
  const faults: Fault[] = [
    { kind: 'pause', nodes: ['b'], startMs: 0, endMs: 10 },
    { kind: 'pause', nodes: ['b'], startMs: 8, endMs: 15 },
  ];
  const network = new Network(witness, { a: ['b'], b: [] }, { faults, latency: () => 5, isTraced: true });
  network.run(7);
  const request = network.request('b', { type: 'read', sentMs: 7 });
  network.run(15);
  const seen = network.trace.notes.filter(({ node }) => node === 'b').map(({ text }) => JSON.parse(text));
  expect(seen.map(({ what, sinceMs }) => `${what} ${sinceMs}`)).toEqual(['init 15', 'a 0', 'c1 7', 'a 5', 'a 10']);
  expect(request.repliedMs).toBe(15);
});

const PERIOD = { startMs: 0, endMs: 10 };

test.for<[object, string]>([
  [{ kind: 'crash', nodes: ['x'], ...PERIOD }, "a node of the network, found 'x'"],
  [{ kind: 'pause', nodes: 'a', ...PERIOD }, "an array of nodes in the fault 'pause', found a"],
  [{ kind: 'crash', nodes: ['a'], startMs: 10, endMs: 5 }, "startMs <= endMs in the fault 'crash', found 10 and 5"],
  [{ kind: 'crash', nodes: ['a'], startMs: 10 }, 'found 10 and undefined'],
  [{ kind: 'skew', nodes: ['a'], ...PERIOD }, 'a number as byMs'],
  [{ kind: 'freeze', nodes: ['a'], ...PERIOD }, 'one of the kinds drop, '],
])('the fault %j is rejected', ([fault, text]) => {
  expect(() => new Network(witness, TOPOLOGY, { faults: [fault as Fault] })).toThrow(text);
});

test('faults on absent nodes or with an empty period have no effect', () => {
  const notesWith = (faults: Fault[]) => {
    const network = new Network(witness, TOPOLOGY, { faults, isTraced: true });
    network.run(200);
    return network.trace.notes;
  };
  const idle: Fault[] = [
    { kind: 'pause', nodes: ['x'], ...PERIOD },
    { kind: 'drop', to: 'x', ...PERIOD },
    { kind: 'pause', nodes: ['a'], startMs: 10, endMs: 5 },
  ];
  expect(notesWith([]).length).toBeGreaterThan(2);
  expect(notesWith(idle)).toEqual(notesWith([]));
});
