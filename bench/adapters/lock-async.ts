/** bench/lock/contended.ts for an adapter whose methods return promises. */
import { setImmediate as immediate } from 'node:timers/promises';
import { nowNs } from '../../src/atomics/clock.ts';
import { stepsFor } from '../../src/atomics/steps-for.ts';
import { work } from '../../src/atomics/work.ts';
import type { i32, LockSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import { begin, isGathered } from '../../src/lab/harness/gather.ts';
import { ITEMS, OPS, SCRATCH, STOP } from '../../src/lab/harness/protocol.ts';
import { guardOf } from '../../src/user-modules/adapter.ts';
import { countInside, finish, LOOK_MASK, timesInside } from '../lock/_exclusion.ts';
import contended from '../lock/contended.ts';
import { objects } from './subject.ts';

const { threads, insideNs, outsideNs } = contended.params;
/** Keeps the result of the work, so that no compiler removes or moves it. */
const RESULT = SCRATCH + 1;

export async function contend(words: Words, control: Words, mine: Words, self: i32): Promise<void> {
  const beganNs = nowNs();
  const [inside, outside] = [insideNs, outsideNs].map(({ word }) => stepsFor(mine[word])); // plain: own words
  let times = 0;
  let before = -1; // acquisitions before all threads had joined
  for (let stop = begin(control, mine[threads.word]); stop === 0; ) {
    if (before < 0 && isGathered(control, mine, beganNs)) before = times;
    const guard = guardOf(await objects.last.lock());
    const seen = timesInside(control);
    mine[RESULT] = work(inside, times); // plain: own words
    countInside(control, seen);
    const unlocked = objects.last.unlock(guard);
    if (unlocked instanceof Promise) await unlocked;
    mine[RESULT] = work(outside, ++times);
    if ((times & LOOK_MASK) === 0) stop = Atomics.load(control, STOP); // [acquire] pairs with the main thread's store
  }
  if (before < 0 && isGathered(control, mine, beganNs)) before = times;
  mine[OPS] = before < 0 ? 0 : times - before; // plain: own words, published by the worker's add to FINISHED
  mine[ITEMS] = times;
  await immediate(); // the last release may need the event loop, which this thread is about to block
  finish(control, mine, self);
}

export default {
  ...contended,
  name: 'contended-async',
  params: { threads, insideNs, outsideNs },
  figures: () => ({}), // it counts no handoffs
  refuses: (lock, params) => contended.refuses(lock, { ...params, longEvery: 0, longUs: 0 }),
  limits: (params) => contended.limits({ ...params, longEvery: 0, longUs: 0 }),
} satisfies ScenarioSpec<LockSpec>;
