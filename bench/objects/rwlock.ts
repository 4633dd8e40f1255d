/** `rwlock()` as a subject: `readGuard()` and `writeGuard()`, the calls behind `using`. */
import type { i32, RwLockSpec, Words } from '../../src/contract.ts';
import { type Guard, type RwLock, rwlock } from '../../src/library/index.ts';
import { Attached } from '../ring/_attached.ts';
import { objectFields } from './_object.ts';

const locks = new Attached<RwLock>();
let guard: Guard;

export function readLock(words: Words, self: i32): i32 {
  guard = locks.last.readGuard();
  return 0;
}

export function writeLock(words: Words, self: i32): i32 {
  guard = locks.last.writeGuard();
  return 0;
}

function release(words: Words, self: i32): void {
  guard.release();
}

export { release as readUnlock, release as writeUnlock };

export default {
  ...objectFields({
    create: rwlock,
    source: 'src/library/synchronizers/rwlock.ts',
    args: (): [] => [],
    variable: 'lock',
    attach: (handle, words) => locks.add(words, handle),
  }),
  kind: 'rwlock',
  title: 'The library’s rwlock(): a shared reader count; spins, then parks',
  prefers: 'writers',
  readersWrite: 'shared-line',
  waiting: 'spin-then-park',
  progress: 'blocking',
  useWhen: 'a program needs a reader-writer lock',
  restrictions: [],
  sources: [],
  readLock,
  readUnlock: release,
  writeLock,
  writeUnlock: release,
} satisfies RwLockSpec;
