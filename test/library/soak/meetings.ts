/** Barriers, conditions, latches, one-time initializations and counters: no thread goes on too early, and none is left behind. */
import assert from 'node:assert/strict';
import { setImmediate as turn } from 'node:timers/promises';
import {
  type Barrier,
  barrier,
  type Condition,
  type Counter,
  condition,
  counter,
  type Latch,
  latch,
  mutex,
  type Once,
  once,
} from '../../../src/library/index.ts';
import type { Random } from '../../../src/stats/random.ts';
import { anyOptions, anyTimeout, type Episode, oneOf, sharedInts, THREADS, unlessCancelled } from './episode.ts';

const ROUNDS = 40;

/** Resolves to `false` after a timeout or an abort. */
async function waitAt(object: Barrier | Latch, random: Random): Promise<boolean> {
  if (random.below(2)) return object.wait(anyTimeout(random));
  return (await object.waitAsync(anyOptions(random)).then(() => true, unlessCancelled)) ?? false;
}

export const barriers: Episode<{ step: Barrier; rounds: Int32Array }> = {
  create: () => ({ step: barrier(THREADS), rounds: sharedInts(THREADS) }),
  async run({ step, rounds }, { self, victim, isReplacement, random }) {
    // [seq-cst] all accesses to `rounds` pair with each other
    const slowest = (): number =>
      Math.min(...rounds.map((_, part) => (part === victim ? ROUNDS + 1 : Atomics.load(rounds, part))));
    // It cannot know whether its predecessor has passed the last round that it began.
    if (isReplacement) {
      while (slowest() <= ROUNDS) step.wait(2);
      return;
    }
    const isLate = (error: Error): false => {
      assert(victim >= 0 && error.message.includes('no other has taken its place'), error);
      return false;
    };
    for (let round = 1; round <= ROUNDS; round++) {
      Atomics.store(rounds, self, round);
      while (!(await waitAt(step, random).catch(isLate)));
      assert(slowest() >= round, `round ${round} has ended without a thread`);
    }
    Atomics.store(rounds, self, ROUNDS + 1);
  },
};

export const conditions: Episode<{ changed: Condition; turns: Int32Array }> = {
  create: (random, victim) => ({
    changed: condition(mutex({ algorithm: victim < 0 ? oneOf(random, ['futex', 'mcs-park']) : 'recoverable' })),
    turns: sharedInts(1),
  }),
  async run({ changed, turns }, { self, victim, random }) {
    const lock = changed.mutex;
    // plain: under the mutex
    const isOver = (): boolean => turns[0] === THREADS * ROUNDS;
    const isMine = (): boolean => isOver() || turns[0] % THREADS === self;
    const advance = (): boolean => {
      assert(isMine() && lock.isHeld);
      if (!isOver()) turns[0]++;
      changed.notifyOne();
      return isOver();
    };
    const takeTurn = async (): Promise<boolean> =>
      random.below(2)
        ? lock.run(() => changed.wait(isMine, anyTimeout(random)) && advance())
        : lock.runAsync(() => changed.waitAsync(isMine, anyOptions(random)).then(advance), anyOptions(random));
    const recover = (error: Error): undefined => {
      if (victim < 0 || !error.message.includes('repair()')) return unlessCancelled(error);
      lock.repair(() => {});
    };
    changed.notifyAll(); // a killed thread may have owed it
    while (!(await takeTurn().catch(recover)));
  },
  verify: ({ turns }) => assert.equal(turns[0], THREADS * ROUNDS),
};

interface Setup {
  readonly filled: Once;
  readonly done: Latch;
  readonly count: Counter;
  /** Initializations that have succeeded in threads that are not killed. */
  readonly successes: Int32Array;
}

export const setups: Episode<Setup> = {
  create: (_, victim) => ({
    filled: once(),
    done: latch(THREADS - Number(victim >= 0)),
    count: counter(),
    successes: sharedInts(1),
  }),
  async run({ filled, done, count, successes }, { self, victim, random }) {
    const initialize = (): void => {
      if (random.below(ROUNDS) > 0) throw new DOMException('not this time', 'AbortError');
      if (self !== victim) Atomics.add(successes, 0, 1); // read after the episode
    };
    const attempt = async (): Promise<boolean> =>
      random.below(2)
        ? filled.run(initialize, anyTimeout(random))
        : filled.runAsync(() => turn().then(initialize), anyOptions(random));
    while ((await attempt().catch(unlessCancelled)) === undefined);
    if (self !== victim) {
      count.add();
      done.countDown();
    }
    while (!(await waitAt(done, random)));
    assert.equal(count.value, done.count);
  },
  verify: ({ successes }, victim) => assert(successes[0] === 1 || (victim >= 0 && successes[0] === 0)),
};
