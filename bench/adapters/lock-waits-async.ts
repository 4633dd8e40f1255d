/** bench/lock/waits.ts for an adapter whose methods return promises. */
import { setImmediate as immediate } from 'node:timers/promises';
import { nowNs } from '../../src/atomics/clock.ts';
import { stepsFor } from '../../src/atomics/steps-for.ts';
import { work } from '../../src/atomics/work.ts';
import type { i32, LockSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import { ITEMS, SCRATCH, STOP } from '../../src/lab/harness/protocol.ts';
import { guardOf } from '../../src/user-modules/adapter.ts';
import { countInside, finish, timesInside } from '../lock/_exclusion.ts';
import { beginTiming, beginWait, completeSection, endWait } from '../lock/_waits.ts';
import waits from '../lock/waits.ts';
import { objects } from './subject.ts';

const { threads, insideNs, outsideNs } = waits.params;
/** Keeps the result of the work, so that no compiler removes or moves it. */
const RESULT = SCRATCH + 1;

export async function contend(words: Words, control: Words, mine: Words, self: i32): Promise<void> {
  const beganNs = nowNs();
  const inside = stepsFor(mine[insideNs.word]); // plain: own words, like all of `mine` below
  const outside = stepsFor(mine[outsideNs.word]);
  let acquisitions = 0;
  let stop = beginTiming(control, mine, mine[threads.word]);
  while (stop === 0) {
    beginWait(control, mine);
    const guard = guardOf(await objects.last.lock());
    const seen = timesInside(control);
    endWait(control, mine, seen, beganNs);
    mine[RESULT] = work(inside, acquisitions);
    countInside(control, seen);
    completeSection(control, seen);
    const unlocked = objects.last.unlock(guard);
    if (unlocked instanceof Promise) await unlocked;

    acquisitions++;
    mine[RESULT] = work(outside, acquisitions);
    stop = Atomics.load(control, STOP); // [acquire] pairs with the main thread's store
  }
  mine[ITEMS] = acquisitions; // published by the worker's add to FINISHED
  await immediate(); // the last release may need the event loop, which this thread is about to block
  finish(control, mine, self);
}

export default {
  ...waits,
  name: 'waits-async',
  params: { threads, insideNs, outsideNs },
  refuses: (lock, params) => waits.refuses(lock, { ...params, longEvery: 0, longUs: 0 }),
  limits: (params) => waits.limits({ ...params, longEvery: 0, longUs: 0 }),
} satisfies ScenarioSpec<LockSpec>;
