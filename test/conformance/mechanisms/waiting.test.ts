import { expect, test } from 'vitest';
import { PAUSE_LIMIT } from '../../../src/atomics/backoff.ts';
import { OP } from '../../../src/check/explore/thread-code.ts';
import type { FoundSubject } from '../../../src/kernel/registry.ts';
import { algorithm, algorithms } from './algorithms.ts';
import { Stepper } from './stepper.ts';
import { count } from './steps.ts';

type Call = readonly [name: string, ...args: number[]];

/** After `before`, the call `wait` cannot return until `release` has run. */
interface Protocol {
  readonly before?: Call;
  readonly wait: Call;
  readonly release: Call;
  /** Whether `release` may in turn wait until the waiter has run. */
  readonly mayAwaitSuccessor?: boolean;
}

const PROTOCOLS = [
  ['lock', { before: ['lock', 0], wait: ['lock', 1], release: ['unlock', 0], mayAwaitSuccessor: true }],
  ['rwlock', { before: ['writeLock', 0], wait: ['readLock', 1], release: ['writeUnlock', 0], mayAwaitSuccessor: true }],
  ['rwlock', { before: ['readLock', 0], wait: ['writeLock', 1], release: ['readUnlock', 0], mayAwaitSuccessor: true }],
  ['barrier', { wait: ['arriveAndWait', 1], release: ['arriveAndWait', 0] }],
  ['eventcount', { wait: ['awaitCount', 1, 1], release: ['advance', 0] }],
  ['semaphore', { before: ['acquire', 0], wait: ['acquire', 1], release: ['release', 0] }],
  ['latch', { wait: ['awaitOpen', 1], release: ['countDown', 0] }],
  ['once', { before: ['begin', 0], wait: ['begin', 1], release: ['complete', 0] }],
  ['condition', { wait: ['awaitNotified', 1, 0], release: ['notifyOne', 0] }],
] as const;

const cases = PROTOCOLS.flatMap(([kind, protocol]) =>
  algorithms(kind).map((subject) => ({ ...subject, ...(protocol as Protocol) })),
);

function open(subject: FoundSubject & Protocol, tunables: Record<string, number> = {}): Stepper {
  const stepper = new Stepper(subject, { threads: 2, count: 1 }, tunables);
  if (subject.before) stepper.complete(...subject.before);
  return stepper;
}

test.for(cases)('$spec.name waits as its descriptor says: $spec.waiting in $wait.0', (subject) => {
  const stepper = open(subject);
  const waiter = stepper.block(...subject.wait);
  const sleeping = count(waiter, OP.PAUSE) > 0 ? 'spin-then-park' : 'park';
  expect(waiter.isAsleep ? sleeping : 'spin').toBe(subject.spec.waiting);
  const releaser = stepper.start(...subject.release).run();
  expect([waiter.run().isDone, releaser.run().isDone]).toEqual([true, true]);
  expect(count(releaser, OP.NOTIFY) > 0).toBe(subject.spec.waiting !== 'spin');
});

test.for(cases.filter(({ spec }) => spec.tunables?.spins))(
  '$spec.name polls once more for each of its spins',
  (subject) => {
    const [none, one, seven] = [0, 1, 7].map((spins) => open(subject, { spins }).block(...subject.wait));
    expect([one, seven].map((waiter) => count(waiter, OP.LOAD) - count(none, OP.LOAD))).toEqual([1, 7]);
    expect(count(seven, OP.PAUSE) - count(none, OP.PAUSE)).toBeGreaterThanOrEqual(7);
  },
);

test.for(cases.filter(({ spec }) => spec.waiting === 'spin-then-park'))(
  '$spec.name notices a release while it spins',
  (subject) => {
    const stepper = open(subject);
    const waiter = stepper.start(...subject.wait).runUntil(OP.PAUSE);
    const releaser = stepper.start(...subject.release).run();
    if (!subject.mayAwaitSuccessor) expect(releaser.isDone).toBe(true);
    expect([waiter.run(50).isDone, count(waiter, OP.WAIT)]).toEqual([true, 0]);
    expect([releaser.run().isDone, count(releaser, OP.NOTIFY)]).toEqual([true, 0]);
  },
);

const spinning = cases.filter(({ spec }) => spec.waiting === 'spin' && !spec.control);

test.for(spinning)(
  '$spec.name naps in $wait.0 after PAUSE_LIMIT pauses, so that a preempted thread can run',
  (subject) => {
    const stepper = open(subject);
    const waiter = stepper.start(...subject.wait).run(PAUSE_LIMIT);
    expect(stepper.elapsedUs).toBe(0);
    waiter.run(3 * PAUSE_LIMIT);
    expect(stepper.elapsedUs).toBeGreaterThan(0);
  },
);

test('the eventcount spin polls without a pause', () => {
  expect(count(new Stepper(algorithm('spin'), { threads: 2 }).block('awaitCount', 1, 1), OP.PAUSE)).toBe(0);
});

test.for(algorithms('eventcount'))('$spec.name notifies $spec.wakes', (subject) => {
  const events = new Stepper(subject, { threads: 2 });
  const waiter = events.block('awaitCount', 1, 1);
  events.complete('advance', 0);
  waiter.run();
  expect(count(events.complete('advance', 0), OP.NOTIFY)).toBe(subject.spec.wakes === 'always' ? 1 : 0);
});

test('parking sleeps at once without spins, and notifies only in an episode with sleepers', () => {
  const barrier = new Stepper(algorithm('parking'), { threads: 2 }, { spins: 0 });
  const sleeper = barrier.block('arriveAndWait', 0);
  barrier.complete('arriveAndWait', 1);
  expect(count(sleeper.run(), OP.PAUSE)).toBe(0);
  barrier.complete('arrive', 0);
  expect(count(barrier.complete('arrive', 1), OP.NOTIFY)).toBe(0);
});
