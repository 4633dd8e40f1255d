/** `mutex()` as a subject: `lock()` and `unlock()`. */
import type { i32, LockSpec, Words } from '../../src/contract.ts';
import { type Mutex, mutex } from '../../src/library/index.ts';
import futex from '../../src/locks/futex.ts';
import { Attached } from '../ring/_attached.ts';
import { objectFields, optionsOf, threadLimit } from './_object.ts';

/** One for each lock of the scenario, which divides its words evenly among them. */
const all: Mutex[] = [];
const first = new Attached<Mutex>();

function mutexOf(words: Words): Mutex {
  return words === first.words ? first.last : all[((words.byteOffset - first.words.byteOffset) / words.byteLength) | 0];
}

export function lock(words: Words, self: i32): i32 {
  mutexOf(words).lock();
  return 0;
}

export function unlock(words: Words, self: i32): boolean {
  mutexOf(words).unlock();
  return true;
}

export default {
  ...objectFields({
    create: mutex,
    source: 'src/library/synchronizers/mutex.ts',
    args: (params) => optionsOf({ threads: threadLimit(params) }),
    variable: 'lock',
    count: ({ locks = 1 }) => locks,
    attach(handle, words) {
      all.push(handle);
      if (all.length === 1) first.add(words, handle);
    },
  }),
  kind: 'lock',
  title: 'The library’s mutex(): spins, then parks, and lets no waiter starve',
  fairness: 'none',
  waiting: 'spin-then-park',
  sharedBy: 'many',
  detects: 'owner',
  progress: 'blocking',
  useWhen: 'a program needs a lock',
  restrictions: ['not FIFO: a new call may barge, until a waiter that has waited too long reserves the mutex'],
  sources: futex.sources,
  lock,
  unlock,
} satisfies LockSpec;
