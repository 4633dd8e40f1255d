import { expect, test } from 'vitest';
import vectorClock, { type Stamp } from '../../../labs/distributed/clocks/exercises/4.3-vector-clocks/solution.ts';
import { type LogicalClock, stamped, type WrongOrder, wrongOrder } from '../../../src/net/judges/causal-order.ts';
import { uniform } from '../../../src/net/latency.ts';
import { Network, type NetworkOptions } from '../../../src/net/network.ts';
import type { Body, NodeProgram } from '../../../src/net/program.ts';

/** a writes to b, which writes to c. All messages arrive twice. */
const relay: NodeProgram<null, Body> = {
  init(context) {
    if (context.self === 'a') context.send('b', { type: 'hello' });
    else context.note('begins');
  },
  onMessage(context) {
    for (const peer of context.peers) context.send(peer, { type: 'hello' });
  },
};

function judged<Stamp>(
  first: Stamp,
  clock: LogicalClock<Stamp>,
  options: NetworkOptions = {},
): WrongOrder<Stamp> | null {
  const faults = [{ kind: 'duplicate', startMs: 0, endMs: 1000 } as const];
  const network = new Network(relay, { a: ['b'], b: ['c'], c: [] }, { ...options, faults, isTraced: true });
  network.run(1000);
  const events = stamped(network.trace, first, clock);
  expect(events).toHaveLength(1 + 5 + 5);
  return wrongOrder(events, clock);
}

test('a vector clock is right about every pair, also if the copy of a message overtakes it', () => {
  for (const seed of [1, 2, 3, 4, 5])
    expect(judged({ a: 0, b: 0, c: 0 }, vectorClock, { seed, latency: uniform(10, 200) })).toBeNull();
});

test('a Lamport clock orders concurrent events', () => {
  const lamportClock: LogicalClock<number> = {
    tick: (own) => own + 1,
    merge: Math.max,
    compare: (a, b) => (a < b ? 'before' : a > b ? 'after' : 'concurrent'),
  };
  expect(judged(0, lamportClock)).toMatchObject({ found: 'before', truth: expect.stringContaining('concurrent') });
});

test('a clock that forgets what messages pass on hears which way the influence took', () => {
  const forgetful: LogicalClock<Stamp> = {
    ...vectorClock,
    merge: (own, received) => ({ ...vectorClock.merge(own, received), ...(own.c > 0 && { a: 0 }) }),
  };
  expect(judged({ a: 0, b: 0, c: 0 }, forgetful)?.truth).toBe(
    "a1 is before c2: a's message of 0 ms reached b at 100 ms, and b's message of 100 ms reached c at 200 ms",
  );
});

test('a clock that returns no stamp is told which function did', () => {
  const wrong: LogicalClock<Stamp> = { ...vectorClock, tick: () => ({ self: Number.NaN }) };
  expect(() => judged({}, wrong)).toThrow('from tick(), found {self NaN}');
});
