import { expect, test } from 'vitest';
import { exploreOrders } from '../../src/net/delivery-orders.ts';
import type { NodeProgram } from '../../src/net/program.ts';
import { replay } from '../../src/net/replay.ts';
import { type Paxos, paxos, roles, withClients } from './paxos.ts';

const forgetful: Paxos = {
  ...paxos,
  onMessage(context, from, message) {
    const promised = context.disk?.promised ?? 0;
    paxos.onMessage(context, from, message);
    if (message.type === 'prepare' && context.disk) context.disk.promised = promised;
  },
};

test('acceptors that forget their promises let two values be chosen, and the shortest such run is found', () => {
  const program = withClients(forgetful, {});
  const { counterexample } = exploreOrders(
    program,
    roles(2, 3),
    (states) => new Set(states.flatMap(({ decided }) => decided ?? [])).size <= 1,
  );
  expect(counterexample).toHaveLength(5 + 16);
  const { flights } = replay(program, roles(2, 3), counterexample ?? []).trace;
  expect(flights.filter(({ fate }) => fate === 'delivered')).toHaveLength(16);
  expect(flights.findLast(({ arrivedMs }) => arrivedMs === 16)?.message.type).toBe('accepted');
});

test('every pick that a node can make is tried, and a timer fires once', () => {
  const coins: NodeProgram<readonly number[], never, null> = {
    init(context) {
      context.state = [context.choose(2)];
      context.setTimer('again', 5);
    },
    onMessage() {},
    onTimer(context) {
      context.state = [...context.state, context.choose(3)];
    },
  };
  const seen = new Set<string>();
  const all = exploreOrders(coins, { n0: [] }, ([picks]) => seen.add(picks.join('')).size > 0);
  expect([...seen].sort()).toEqual(['0', '00', '01', '02', '1', '10', '11', '12']);
  expect(all.isComplete).toBe(true);
});

test('a program that reads a clock is refused', () => {
  const late: NodeProgram<number, never, null> = {
    init(context) {
      context.state = context.now();
    },
    onMessage() {},
  };
  expect(() => exploreOrders(late, { n0: [] }, () => true)).toThrow('cannot call now() or wallClock()');
});
