/** rwlock-waits.ts for an adapter whose methods return promises. */
import { setImmediate as immediate } from 'node:timers/promises';
import type { i32, RwLockSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import { guardOf } from '../../src/user-modules/adapter.ts';
import { objects } from './subject.ts';
import { finish, TIMED_SHARING, TimedSharing } from './timed-sharing.ts';

export async function share(words: Words, control: Words, mine: Words, self: i32): Promise<void> {
  const lock = objects.last;
  const trial = new TimedSharing(control, mine, self);
  while (trial.isRunning) {
    const isRead = trial.ask();
    const guard = guardOf(await (isRead ? lock.readLock() : lock.writeLock()));
    trial.hold(isRead);
    const unlocked = isRead ? lock.readUnlock(guard) : lock.writeUnlock(guard);
    if (unlocked instanceof Promise) await unlocked;
    trial.think();
  }
  await immediate(); // the last release may need the event loop, which this thread is about to block
  finish(control, mine, self);
}

export default { ...TIMED_SHARING, name: 'waits-async' } satisfies ScenarioSpec<RwLockSpec>;
