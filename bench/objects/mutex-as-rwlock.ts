/** `mutex()` in the place of a reader-writer lock: readers exclude each other too. */
import type { RwLockSpec } from '../../src/contract.ts';
import mutex, { lock, unlock } from './mutex.ts';

export { lock as readLock, lock as writeLock, unlock as readUnlock, unlock as writeUnlock };

const { fairness, sharedBy, detects, lock: _lock, unlock: _unlock, ...shared } = mutex;

export default {
  ...shared,
  kind: 'rwlock',
  prefers: 'neither',
  readersWrite: 'shared-line',
  readLock: lock,
  readUnlock: unlock,
  writeLock: lock,
  writeUnlock: unlock,
} satisfies RwLockSpec;
