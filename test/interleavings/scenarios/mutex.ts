import assert from 'node:assert/strict';
import type { Mutex } from '../../../src/library/index.ts';
import { EXCLUSIVE, exclusion, sectionsOf } from './_locks.ts';
import {
  type Action,
  afterExit,
  crash,
  DEAD_THREAD,
  orDeadThread,
  type Rows,
  type Scenarios,
  table,
  terminate,
  UNATTENDED,
  untilAsleep,
  untilNoted,
} from './_table.ts';

const { hold, lock, lockAsync, isFree } = sectionsOf<Mutex>(EXCLUSIVE);

const tryLock: Action<Mutex> = ({ object, data }) => {
  if (!object.tryLock()) return;
  data[0]++;
  object.unlock();
};

const COMMON: Rows<Mutex> = {
  ...exclusion<Mutex>(EXCLUSIVE),
  'tryLock and unlock wake a waiter': [{ a: [tryLock], b: [lock] }],
  'threads open it at the same time': [
    { a: [lock], b: [lock] },
    { opensLate: true, exits: ['a', 'b'] },
  ],
};

const later = untilNoted('holder');
const WAITERS = { a: [later, orDeadThread(lock)], b: [later, orDeadThread(lockAsync)] };
const BOTH_ARE_TOLD = {
  last() {},
  verify: ({ a, b }: Record<string, unknown>) => assert.deepEqual([a, b], [[DEAD_THREAD], [DEAD_THREAD]]),
};

const DEAD_HOLDER: Rows<Mutex> = {
  'the holder is terminated': [{ holder: [hold(terminate)], ...WAITERS }, BOTH_ARE_TOLD],
  'the holder is terminated, and only workers have the mutex': [
    { holder: [hold(terminate)], ...WAITERS },
    { ...BOTH_ARE_TOLD, ...UNATTENDED },
  ],
  'a thread is terminated anywhere': [
    { a: [lock], b: [orDeadThread(lock)] },
    { victim: 'a', last: orDeadThread(lock) },
  ],
  'a thread is terminated anywhere, async': [
    { a: [lockAsync], b: [orDeadThread(lockAsync)] },
    { victim: 'a', last: orDeadThread(lock) },
  ],
  'a waiter is terminated': [
    { holder: [hold(untilAsleep('a', 'b'))], a: [later, lock], b: [later, orDeadThread(lock)] },
    { victim: 'a', last: orDeadThread(lock) },
  ],
};

const repair: Action<Mutex> = ({ object, data }) => object.repair(() => void data[1]++);

const REPAIR: Rows<Mutex> = {
  'the holder crashes': [{ holder: [hold(crash)], ...WAITERS }, BOTH_ARE_TOLD],
  'tryLock finds that the holder is dead': [
    {
      a: [lock, untilNoted('main'), ({ object }) => assert.throws(() => object.tryLock(), /repair/), repair],
      holder: [untilNoted('a'), hold(terminate)],
      main: [afterExit('holder')],
    },
    { isUnattended: true },
  ],
  'one of two threads repairs it': [
    { holder: [hold(terminate)], a: [later, repair, lock], b: [later, repair, lock] },
    { last: ({ data }) => assert.equal(data[1], 1) },
  ],
};

function mutexes(algorithm: string, rows: Rows<Mutex>, withinMs = 0): Scenarios {
  return table(`mutex ${algorithm}`, ({ mutex }) => mutex({ algorithm, threads: 4 }), rows, { last: isFree, withinMs });
}

export default {
  ...mutexes('futex', { ...COMMON, ...DEAD_HOLDER }),
  ...mutexes('ticket', COMMON, 1), // its waiters poll, with sleeps of 10 µs
  // Its tryLock makes another atomic operation after it has acquired.
  ...mutexes('anderson', {
    'a thread is terminated in tryLock': [{ a: [tryLock] }, { victim: 'a', last: orDeadThread(lockAsync) }],
  }),
  ...mutexes('recoverable', { ...COMMON, ...DEAD_HOLDER, ...REPAIR }),
} satisfies Scenarios;
