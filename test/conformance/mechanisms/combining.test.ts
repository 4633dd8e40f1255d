import { expect, test } from 'vitest';
import { OP } from '../../../src/check/explore/thread-code.ts';
import { ADD } from '../../../src/delegation/_object.ts';
import { algorithm } from './algorithms.ts';
import { Stepper } from './stepper.ts';
import { count, isReadModifyWrite, isWrite, sharedLines } from './steps.ts';

test.for([
  { name: 'combining', call: 'add', args: [1] },
  { name: 'flat-combining', call: 'execute', args: [ADD, 1] },
])('$name: the combiner serves the other threads, which write only to their own lines', ({ name, call, args }) => {
  const object = new Stepper(algorithm(name), { threads: 3 });
  const combiner = object.start(call, 1, ...args);
  combiner.runUntil(OP.COMPARE_EXCHANGE).run(1);
  const waiters = [0, 2].map((self) => object.block(call, self, ...args));
  expect([combiner, ...waiters].map((thread) => thread.run().isDone)).toEqual([true, true, true]);
  expect(waiters.flatMap(({ steps }) => steps.filter(isReadModifyWrite))).toEqual([]);
  expect(sharedLines(waiters.map(({ steps }) => steps.filter(isWrite)))).toEqual([]);
});

test.for([
  { groupBits: 0, stores: 4 },
  { groupBits: 1, stores: 2 },
  { groupBits: 3, stores: 1 },
])('ffwd answers 4 clients with $stores atomic stores if groupBits is $groupBits', ({ groupBits, stores }) => {
  const object = new Stepper(algorithm('ffwd'), { threads: 4 }, { groupBits });
  const clients = [0, 1, 2, 3].map((self) => object.block('execute', self, ADD, 1));
  expect(count(object.complete('serve'), OP.STORE)).toBe(stores);
  expect(clients.every((client) => client.run().isDone)).toBe(true);
  expect(sharedLines(clients.map(({ steps }) => steps.filter(isWrite)))).toEqual([]);
});
