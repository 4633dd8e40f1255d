/** The workload of bench/rwlock/sharing.ts, with every acquisition timed. */
import { readLock, readUnlock, writeLock, writeUnlock } from '#subject';
import type { i32, RwLockSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import { finish, TIMED_SHARING, TimedSharing } from './timed-sharing.ts';

export function share(words: Words, control: Words, mine: Words, self: i32): void {
  const trial = new TimedSharing(control, mine, self);
  while (trial.isRunning) {
    const isRead = trial.ask();
    if (isRead) readLock(words, self);
    else writeLock(words, self);
    trial.hold(isRead);
    if (isRead) readUnlock(words, self);
    else writeUnlock(words, self);
    trial.think();
  }
  finish(control, mine, self);
}

export default { ...TIMED_SHARING, name: 'waits' } satisfies ScenarioSpec<RwLockSpec>;
