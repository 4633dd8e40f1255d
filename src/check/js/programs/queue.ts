/** Programs for queues. Producer p pushes 10 (p + 1) + 1, + 2 …, which fit into any element type. */

import { counted } from '../../../io/counted.ts';
import { type Methods, queueMethods, type Shape, wasFull, wrongCount } from '../../../user-modules/adapter.ts';
import type { Operation } from '../../linearizable/history.ts';
import { fifo } from '../../linearizable/models/fifo.ts';
import { linearize } from '../../linearizable/wgl.ts';
import { running } from '../running.ts';
import {
  call,
  count,
  openedLate,
  overlap,
  type Program,
  type ProgramThread,
  startingSlowly,
  violate,
  withOverlap,
} from './program.ts';

type Push = 'push' | 'tryPush' | 'pushMany';
type Pop = 'pop' | 'tryPop' | 'popMany';

const CAPACITY = 2;
/** A queue may round its capacity up, but must not hold this many items. */
const TOO_MANY = 6;

const BATCH = 3;

const itemOf = (producer: number, nth: number): number => 10 * (producer + 1) + nth + 1;
const producerOf = (item: number): number => Math.floor(item / 10) - 1;

async function flush(object: Methods): Promise<void> {
  if (typeof object.flush === 'function') await call(object, 'flush');
}

async function callMany(object: Methods, method: 'pushMany' | 'popMany', items: Int32Array): Promise<number> {
  const result = await call(object, method, [items], method === 'pushMany' ? [...items] : [items.length]);
  const complaint = wrongCount(method, result, items.length);
  if (complaint) violate(complaint);
  return result as number;
}

/** Retries until it has pushed at least the first of the items, and returns how many. */
async function pushSome(object: Methods, push: Push, items: readonly number[]): Promise<number> {
  for (let isRetry = false; ; isRetry = true) {
    running().attempt(isRetry);
    const pushed =
      push === 'pushMany'
        ? await callMany(object, push, Int32Array.from(items.slice(0, BATCH)))
        : Number(!wasFull(push, await call(object, push, [items[0]])));
    if (pushed > 0) return pushed;
  }
}

/** Retries until it has popped from 1 to `most` items. */
async function popSome(object: Methods, pop: Pop, most: number): Promise<number[]> {
  const into = new Int32Array(Math.min(most, BATCH));
  for (let isRetry = false; ; isRetry = true) {
    running().attempt(isRetry);
    const items =
      pop === 'popMany' ? [...into.subarray(0, await callMany(object, pop, into))] : [await call(object, pop)];
    if (items[0] !== undefined && items[0] !== null) return items as number[];
  }
}

/** Each item must arrive once, and those of a producer in their order. */
function transfer([push, pop]: readonly [Push, Pop], producers: number, consumers: number, items: number): Program {
  const all = Array.from({ length: items }, (_, i) => itemOf(i % producers, Math.floor(i / producers)));
  const fillsQueue = items === TOO_MANY;
  const producer = (self: number): ProgramThread => ({
    role: 'producer',
    async run(object) {
      const left = all.filter((one) => producerOf(one) === self);
      while (left.length > 0) left.splice(0, await pushSome(object, push, left));
      if (fillsQueue) count(1, 'early');
      await flush(object);
    },
  });
  const consumer = (): ProgramThread => ({
    role: 'consumer',
    async run(object, { name }) {
      if (fillsQueue && count(0, 'late') > 0)
        running().giveUp(
          `the queue took ${items} items with a capacity of ${CAPACITY}, so a full queue is not checked. Use the option capacity in create(), and return false or wait when the queue is full.`,
        );
      const popped: number[] = [];
      const share = items / consumers;
      while (popped.length < share)
        for (const item of await popSome(object, pop, share - popped.length)) {
          const earlier = popped.filter((one) => producerOf(one) === producerOf(item));
          const next = itemOf(producerOf(item), earlier.length);
          const got = `${pop}() of ${name} returns ${String(item)}`;
          if (!all.includes(item)) violate(`${got}, which no thread has pushed.`);
          if (earlier.includes(item)) violate(`${got} a second time.`);
          if (earlier.some((one) => one > item)) violate(`${got} after an item that was pushed later.`);
          if (consumers === 1 && item !== next) violate(`${got}, but ${next} was pushed before it.`);
          popped.push(item);
        }
      return popped;
    },
  });
  return {
    name: `${push}/${pop}: ${counted(producers, 'producer')}, ${counted(consumers, 'consumer')}, ${counted(items, 'item')}`,
    isQuick: items <= 3 || fillsQueue,
    options: { capacity: CAPACITY },
    threads: [...times(producers, producer), ...times(consumers, consumer)],
    verify(results) {
      const lost = all.find((item) => !results.flat().includes(item));
      return lost === undefined ? undefined : `No consumer gets item ${lost}, and two get the same item.`;
    },
  };
}

/**
 * Single attempts, whose history must be linearizable. A push may fail at any time, because the real capacity is not
 * known, and a pop while it overlaps another call.
 */
function attempts({ methods }: Shape, producers: number, consumers: number): Program {
  const each = producers + consumers === 2 ? 2 : 1;
  const thread = (role: 'producer' | 'consumer', self: number): ProgramThread => ({
    role,
    async run(object) {
      const history: Operation[] = [];
      for (let nth = 0; nth < (role === 'consumer' && consumers === 1 ? 2 : each); nth++) {
        const args = role === 'producer' ? [itemOf(self, nth)] : [];
        const name = role === 'producer' ? 'tryPush' : 'tryPop';
        // Time is the number of calls that have returned.
        const calledAt = 2 * count(0, 'late');
        const returned = await call(object, name, args);
        const result = role === 'producer' ? Number(Boolean(returned)) : Number(returned ?? -1);
        history.push({ thread: self, name, args, result, calledAt, returnedAt: 2 * count(1, 'early') + 1 });
      }
      return history;
    },
  });
  const refusals = methods.includes('flush') ? 'any-time' : 'when-overlapped';
  const model = fifo({ capacity: Number.POSITIVE_INFINITY, refusals, pushRefusals: 'any-time' });
  return {
    name: `linearizability: ${counted(producers, 'producer')}, ${counted(consumers, 'consumer')}`,
    isQuick: producers + consumers === 2,
    options: { capacity: 2 * CAPACITY },
    threads: [
      ...times(producers, (self) => thread('producer', self)),
      ...times(consumers, (self) => thread('consumer', producers + self)),
    ],
    verify: (results) =>
      linearize(results.flat() as Operation[], model).verdict === 'illegal'
        ? 'The results are not linearizable: no FIFO queue returns them in an order that respects real time.'
        : undefined,
  };
}

/** One thread makes the calls of two producers or two consumers, which are the threads `at` and `at + 1`. */
function merged(calls: string, program: Program, at: number): Program {
  const [first, second] = program.threads.slice(at);
  const run: ProgramThread['run'] = async (object, self) =>
    (
      await overlap(
        () => first.run(object, self),
        () => second.run(object, self),
      )
    ).flat();
  return withOverlap(calls, at, { ...program, threads: program.threads.toSpliced(at, 2, { ...first, run }) });
}

function times<T>(length: number, make: (index: number) => T): T[] {
  return Array.from({ length }, (_, index) => make(index));
}

export function queuePrograms(shape: Shape): Program[] {
  const { methods } = shape;
  const producers = shape.producers === 'many' ? [1, 2] : [1];
  const consumers = shape.consumers === 'many' ? [1, 2] : [1];
  const ends = producers.flatMap((p) => consumers.map((c) => [p, c] as const));
  const preferred = queueMethods(shape);
  // An attempt must also wake a thread that waits at the other end.
  const mixed = (['push', 'tryPush', 'pushMany'] as const)
    .flatMap((push) => (['pop', 'tryPop', 'popMany'] as const).map((pop) => [push, pop] as const))
    .filter((pair) => pair.every((name) => methods.includes(name)) && String(pair) !== String(preferred));
  const canAttempt = methods.includes('tryPush') && methods.includes('tryPop');
  return [
    ...[1, 3, TOO_MANY].map((items) => transfer(preferred, 1, 1, items)),
    ...mixed.map((pair) => transfer(pair, 1, 1, 4)),
    ...ends.slice(1).flatMap(([p, c]) => (p + c === 4 ? [2] : [2, 4]).map((items) => transfer(preferred, p, c, items))),
    ...(canAttempt ? ends.filter(([p, c]) => p + c < 4).map(([p, c]) => attempts(shape, p, c)) : []),
    ...(methods.includes('pop') ? [startingSlowly('producer', 0, transfer(preferred, 1, 1, 1))] : []),
    ...(methods.includes('push') ? [startingSlowly('consumer', 1, transfer(preferred, 1, 1, TOO_MANY - 1))] : []),
    openedLate(transfer(preferred, 1, 1, 2)),
    ...(shape.producers === 'many' ? [merged('pushes', transfer(preferred, 2, 1, 4), 0)] : []),
    ...(shape.consumers === 'many' ? [merged('pops', transfer(preferred, 1, 2, 2), 1)] : []),
  ];
}
