import { describe, expect, test } from 'vitest';
import { OP } from '../../../src/check/explore/thread-code.ts';
import { algorithm, algorithms } from './algorithms.ts';
import { Stepper } from './stepper.ts';
import { count, isWrite, lines, pauseRuns, polls, sharedLines } from './steps.ts';

const locks = algorithms('lock');

/** Other correct locks may wait in `unlock` or poll with writes, as Hemlock does. */
const CLASSIC_FAIR_LOCKS = ['ticket', 'ticket-pb', 'anderson', 'clh', 'mcs', 'mcs-park', 'c-tkt-tkt', 'hmcs'];
const CLASSIC_LOCKS = [...CLASSIC_FAIR_LOCKS, 'tas', 'ttas', 'ttas-backoff', 'futex', 'adaptive', 'recoverable'];

/**
 * Lets the threads arrive in the given order, and returns the first `turns` holders. Each holder asks for the lock again as
 * soon as its `unlock` returns, and the latest arrival always runs first.
 */
function holders(lock: Stepper, arrivals: readonly number[], turns: number): number[] {
  const waiting = new Map(arrivals.map((self) => [self, lock.start('lock', self).run()]));
  const runWaiters = (): number[] =>
    [...waiting].reverse().flatMap(([self, call]) => (call.run(200).isDone ? self : []));
  return Array.from({ length: turns }, () => {
    const admitted = runWaiters();
    expect(admitted.length, 'threads in the critical section').toBe(1);
    const [holder] = admitted;
    waiting.delete(holder);
    const unlock = lock.start('unlock', holder).run();
    // The waiters run only if unlock needs them, so that a holder that can barge does.
    if (!unlock.isDone) runWaiters();
    expect(unlock.run().isDone, 'unlock has returned').toBe(true);
    waiting.set(holder, lock.start('lock', holder).run(200));
    return holder;
  });
}

/** Returns a lock for four threads that thread 0 holds. */
function heldLock(name: string, tunables: Record<string, number> = {}): Stepper {
  const lock = new Stepper(algorithm(name), { threads: 4 }, tunables);
  lock.complete('lock', 0);
  return lock;
}

test.for(locks.filter(({ spec }) => spec.fairness === 'fifo'))('$spec.name admits threads in FIFO order', (subject) => {
  const arrivals = [2, 4, 0, 3, 1];
  expect(holders(new Stepper(subject, { threads: 5 }), arrivals, 10)).toEqual([...arrivals, ...arrivals]);
});

test.for(CLASSIC_LOCKS)('%s unlocks while its waiters are preempted', (name) => {
  const lock = heldLock(name);
  const waiting = new Map([2, 1, 3].map((self) => [self, lock.block('lock', self)]));
  let holder = 0;
  for (let turn = 0; turn < 10; turn++) {
    expect(lock.start('unlock', holder).run().isDone).toBe(true);
    waiting.set(holder, lock.start('lock', holder));
    [holder] = [...waiting].filter(([, call]) => call.run().isDone)[0];
    waiting.delete(holder);
  }
});

test('the unlock of Hemlock waits for its successor', () => {
  const lock = heldLock('hemlock-fixture');
  const successor = lock.block('lock', 1);
  const unlock = lock.block('unlock', 0);
  expect([successor.run().isDone, unlock.run().isDone]).toEqual([true, true]);
});

test.for(locks.filter(({ spec }) => spec.family === 'queue'))(
  '$spec.name gives each waiter a cache line to poll',
  ({ spec }) => {
    const lock = heldLock(spec.name);
    expect(sharedLines([1, 2, 3].map((self) => polls(lock.block('lock', self))))).toEqual([]);
  },
);

describe.for(['c-tkt-tkt', 'hmcs'])('%s', (name) => {
  test.for([
    { passes: 0, expected: [0, 2, 1, 3, 0, 2, 1, 3] },
    { passes: 1, expected: [0, 1, 2, 3, 0, 1, 2, 3] },
    { passes: 3, expected: [0, 1, 0, 1, 2, 3, 2, 3] },
  ])('passes the lock $passes times within a NUMA node', ({ passes, expected }) => {
    const lock = new Stepper(algorithm(name), { threads: 4 }, { passes });
    expect(holders(lock, [0, 2, 1, 3], 8)).toEqual(expected);
  });

  test('follows setNode, and a handoff within a node writes to no line that another node polls', () => {
    const lock = new Stepper(algorithm(name), { threads: 4 });
    for (const [self, node] of [6, 7, 7, 6].entries()) lock.complete('setNode', self, node);
    lock.complete('lock', 0);
    const waiters = [1, 2, 3].map((self) => lock.block('lock', self));
    const writes = lock.complete('unlock', 0).steps.filter(isWrite);
    expect(waiters.map((call) => call.run().isDone)).toEqual([false, false, true]);
    expect(sharedLines([writes, polls(waiters[0]), polls(waiters[1])])).toEqual([]);
  });
});

test('tas polls with exchanges, and returns how many failed', () => {
  const lock = heldLock('tas');
  const waiter = lock.block('lock', 1);
  expect(new Set(polls(waiter).map(({ op }) => op))).toEqual(new Set([OP.EXCHANGE]));
  const failed = count(waiter, OP.EXCHANGE);
  lock.complete('unlock', 0);
  expect(waiter.run().result).toBe(failed);
});

describe.for(['ttas', 'ttas-backoff'])('%s', (name) => {
  test('does not write to a held lock', () => {
    const lock = heldLock(name);
    expect(lock.block('lock', 1).steps.filter(isWrite)).toEqual([]);
    expect(lock.complete('tryLock', 2).steps.filter(isWrite)).toEqual([]);
  });

  test('waits after a lost exchange, and counts it', () => {
    const lock = new Stepper(algorithm(name), { threads: 2 });
    const loser = lock.start('lock', 1).runUntil(OP.EXCHANGE);
    lock.complete('lock', 0);
    expect(loser.run().isDone).toBe(false);
    lock.complete('unlock', 0);
    expect(loser.run().result).toBe(1);
  });
});

test.for(CLASSIC_FAIR_LOCKS)('%s waits without writing', (name) => {
  expect(polls(heldLock(name).block('lock', 1)).filter(isWrite)).toEqual([]);
});

test.for(locks.filter(({ spec }) => spec.fairness !== 'none'))(
  '$spec.name waits without writing to a cache line that another waiter polls',
  ({ spec }) => {
    const lock = heldLock(spec.name);
    const waiters = [1, 2, 3].map((self) => polls(lock.block('lock', self)));
    const written = lines(waiters.flat().filter(isWrite));
    expect(sharedLines(waiters).filter((line) => written.has(line))).toEqual([]);
  },
);

test.for(['tas', 'ttas', 'ticket', 'anderson', 'clh', 'mcs', 'c-tkt-tkt', 'hmcs'])('%s does not back off', (name) => {
  expect(new Set(pauseRuns(heldLock(name).block('lock', 1)))).toEqual(new Set([1]));
});

test('ttas-backoff doubles its pause up to maxPauses', () => {
  const firstPauses = (lock: Stepper): number[] => pauseRuns(lock.block('lock', 1)).slice(0, 8);
  expect(firstPauses(heldLock('ttas-backoff'))).toEqual([1, 2, 4, 8, 16, 32, 64, 64]);
  expect(firstPauses(heldLock('ttas-backoff', { maxPauses: 20 }))).toEqual([1, 2, 4, 8, 16, 20, 20, 20]);
});

test('ticket-pb pauses in proportion to its place in the queue', () => {
  const lock = heldLock('ticket-pb', { pausesPerPlace: 5 });
  const waiters = [1, 2, 3].map((self) => lock.block('lock', self));
  expect(waiters.map((call) => pauseRuns(call).at(-1))).toEqual([5, 10, 15]);
  lock.complete('unlock', 0);
  expect(pauseRuns(waiters[2].run(100)).at(-1)).toBe(10);
});

test('adaptive spins less after it had to sleep, and more after spinning succeeded', () => {
  const lock = heldLock('adaptive');
  /** Releases the lock after so many steps of a waiter, and returns the waiter's pauses. */
  const contend = (maxSteps?: number): number => {
    const waiter = lock.start('lock', 1).run(maxSteps);
    lock.complete('unlock', 0);
    expect(waiter.run().isDone).toBe(true);
    lock.complete('unlock', 1);
    lock.complete('lock', 0);
    return count(waiter, OP.PAUSE);
  };
  const pauses = Array.from({ length: 10 }, () => contend());
  expect(pauses[1]).toBeLessThan(pauses[0]);
  expect(pauses[9]).toBeLessThan(pauses[0] / 4);
  for (let round = 0; round < 20; round++) contend(10);
  expect(contend()).toBe(pauses[0]);
});

test.for(locks.filter(({ spec }) => spec.waiting !== 'spin'))('$spec.name wakes one sleeper at a time', ({ spec }) => {
  const lock = heldLock(spec.name);
  const waiters = [1, 2, 3].map((self) => lock.block('lock', self));
  const unlock = lock.start('unlock', 0).run();
  expect(waiters.map(({ isAsleep }) => isAsleep)).toEqual([false, true, true]);
  expect([waiters[0].run().isDone, unlock.run().isDone]).toEqual([true, true]);
});

test.for(['futex', 'adaptive', 'recoverable'])(
  '%s: a woken thread that loses the lock spins only if no other sleeps',
  (name) => {
    const spinsAgain = (sleepers: readonly number[]): boolean => {
      const lock = heldLock(name);
      const [woken] = sleepers.map((self) => lock.block('lock', self));
      const before = count(woken, OP.PAUSE);
      lock.complete('unlock', 0);
      lock.complete('lock', 0);
      return count(woken.run(), OP.PAUSE) > before;
    };
    expect([spinsAgain([1]), spinsAgain([1, 2])]).toEqual([true, false]);
  },
);

test.for(locks.filter(({ spec }) => spec.lockFor))('$spec.name sleeps for the whole timeout of lockFor', ({ spec }) => {
  for (const timeoutUs of [0, 1, 2_500_000]) {
    const lock = heldLock(spec.name);
    expect([lock.complete('lockFor', 1, timeoutUs).result, lock.elapsedUs]).toEqual([0, timeoutUs]);
  }
});

test.for(locks)('$spec.name reports no failed attempt without contention', (subject) => {
  expect(new Stepper(subject, { threads: 2 }).complete('lock', 0).result).toBe(0);
});
