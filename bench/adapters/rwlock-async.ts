/** bench/rwlock/sharing.ts for an adapter whose methods return promises. */
import { setImmediate as immediate } from 'node:timers/promises';
import { nowNs } from '../../src/atomics/clock.ts';
import { stepsFor } from '../../src/atomics/steps-for.ts';
import { work } from '../../src/atomics/work.ts';
import type { i32, RwLockSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import { awaitOthers, begin, isGathered, leave } from '../../src/lab/harness/gather.ts';
import { ERRORS, GUARDED, ITEMS, OPS, SCRATCH, STOP, SUM } from '../../src/lab/harness/protocol.ts';
import { guardOf } from '../../src/user-modules/adapter.ts';
import sharing from '../rwlock/sharing.ts';
import { objects } from './subject.ts';

const { threads, readPercent, insideNs, outsideNs } = sharing.params;

/** A writer increments the first before its work and the second after it, so a reader must find them equal. */
const FIRST = GUARDED;
const SECOND = GUARDED + 1;
/** Keeps the result of the work, so that no compiler removes or moves it. */
const RESULT = SCRATCH;

export async function share(words: Words, control: Words, mine: Words, self: i32): Promise<void> {
  const beganNs = nowNs();
  const [inside, outside] = [insideNs, outsideNs].map(({ word }) => stepsFor(mine[word])); // plain: own words, like all of `mine`
  const lock = objects.last;
  let times = 0;
  let before = -1; // acquisitions before all threads had joined
  // [acquire] pairs with the main thread's store of STOP
  for (let stop = begin(control, mine[threads.word]); stop === 0; stop = Atomics.load(control, STOP)) {
    if (before < 0 && isGathered(control, mine, beganNs)) before = times;
    const isRead = 100 * Math.random() < mine[readPercent.word];
    const guard = guardOf(await (isRead ? lock.readLock() : lock.writeLock()));
    if (isRead) read(control, mine, inside);
    else write(control, mine, inside);
    const unlocked = isRead ? lock.readUnlock(guard) : lock.writeUnlock(guard);
    if (unlocked instanceof Promise) await unlocked;
    mine[RESULT] = work(outside, ++times);
  }
  mine[OPS] = before < 0 ? 0 : times - before;
  mine[ITEMS] = times;
  await immediate(); // the last release may need the event loop, which this thread is about to block
  leave(control);
  if (self !== 0) return;
  awaitOthers(control, mine);
  // The sums of all threads add up to 0 unless a write was lost.
  mine[SUM] -= control[SECOND]; // plain, as below: no thread holds the lock any more
  control.fill(0, FIRST, SECOND + 1);
}

function read(control: Words, mine: Words, steps: i32): void {
  const count = control[FIRST]; // plain: ordered by the lock under test, like SECOND
  mine[RESULT] = work(steps, count); // plain: own words, as below
  if (control[SECOND] !== count) mine[ERRORS]++;
}

function write(control: Words, mine: Words, steps: i32): void {
  const count = control[SECOND] + 1; // plain: ordered by the lock under test, like FIRST
  control[FIRST] = count;
  mine[RESULT] = work(steps, count); // plain: own words, as below
  control[SECOND] = count;
  mine[SUM]++;
}

export default { ...sharing, name: 'sharing-async' } satisfies ScenarioSpec<RwLockSpec>;
