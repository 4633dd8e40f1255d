import assert from 'node:assert/strict';
import { simulatedAtomics } from '../../../src/check/js/atomics.ts';
import type { Semaphore } from '../../../src/library/index.ts';
import { EXCLUSIVE, exclusion, sectionsOf } from './_locks.ts';
import {
  type Action,
  afterExit,
  crash,
  note,
  type Row,
  type Scenarios,
  TIMED,
  TIMEOUT_MS,
  table,
  terminate,
  UNATTENDED,
  unlessAborted,
  untilAsleep,
  untilDone,
  untilNoted,
} from './_table.ts';

const { hold, lock, lockAsync } = sectionsOf<Semaphore>(EXCLUSIVE);
/** For a section whose thread may end in it: it must not write what others write. */
const shared = sectionsOf<Semaphore>({ ...EXCLUSIVE, access() {} });

const acquire: Action<Semaphore> = ({ object }) => object.acquire();
const acquireAsync: Action<Semaphore> = ({ object }) => object.acquireAsync();
const release: Action<Semaphore> = ({ object }) => object.release();
/** These return the permit if they get it. */
const acquireTimed: Action<Semaphore> = ({ object }) => object.acquire(TIMEOUT_MS) && object.release();
const acquireAborted: Action<Semaphore> = async (context) =>
  (await unlessAborted(context, (options) => context.object.acquireAsync(options))) && context.object.release();

const oneOfTwo = shared.hold(({ data }) => {
  assert.ok(simulatedAtomics.add(data, 0, 1) < 2, 'three threads have a permit');
  simulatedAtomics.sub(data, 0, 1);
});

const later = untilNoted('holder');

/** The holder's end is recorded before the actions begin, so they need no tick. */
function afterDeath(...actions: Action<Semaphore>[]): Row<Semaphore> {
  return [
    { holder: [hold(terminate)], main: [afterExit('holder')], a: [untilNoted('main'), ...actions] },
    { isUnattended: true },
  ];
}

function available(permits: number): { readonly last: Action<Semaphore> } {
  return { last: ({ object }) => assert.equal(object.available, permits) };
}

export default {
  ...table<Semaphore>(
    'semaphore(1)',
    ({ semaphore }) => semaphore(1),
    {
      ...exclusion<Semaphore>(EXCLUSIVE),
      'a waiter is terminated': [
        {
          holder: [hold(untilAsleep('a', 'b')), lock],
          a: [later, lock],
          b: [later, lock],
        },
        { victim: 'a' },
      ],
      'a holder is terminated': [{ a: [lock], b: [lock] }, { victim: 'a' }],
      'an async holder is terminated': [{ a: [lockAsync], b: [lockAsync] }, { victim: 'a' }],
      'a holder is terminated while it opens the semaphore': [
        { a: [lock], b: [lock] },
        { victim: 'a', opensLate: true },
      ],
      'a holder is terminated, and only workers have the semaphore': [
        { a: [lock], b: [lock] },
        { ...UNATTENDED, victim: 'a', last() {} },
      ],
      'two waiters release a dead holder at the same time': [
        { holder: [hold(terminate)], a: [later, lock], b: [later, lockAsync] },
        UNATTENDED,
      ],
      'a waiter is terminated while it releases a dead holder': [
        {
          holder: [hold(terminate)],
          main: [afterExit('holder')],
          a: [untilNoted('main'), lock],
          b: [untilDone('a'), lock],
        },
        { ...UNATTENDED, victim: 'a' },
      ],
      'acquire finds the permit of a dead thread': afterDeath(lock),
      'acquireAsync finds the permit of a dead thread': afterDeath(lockAsync),
      'tryAcquire finds the permit of a dead thread': afterDeath(
        ({ object }) => assert.ok(object.tryAcquire()),
        release,
      ),
      'the program may release the permit of a dead thread itself': afterDeath(
        release,
        acquire,
        ({ object }) => assert.ok(!object.tryAcquire()),
        release,
      ),
      'a thread is terminated with an acquired permit': [
        { a: [acquire, release], b: [acquire, release] },
        { victim: 'a' },
      ],
      'the parent returns an acquired permit to a waiter': [
        { holder: [acquire, note('holds'), untilAsleep('a'), crash], a: [later, lock] },
      ],
      'a holder crashes': [{ a: [hold(untilAsleep('b'), crash)], b: [untilNoted('a'), lock] }],
    },
    available(1),
  ),
  ...table<Semaphore>(
    'semaphore(2)',
    ({ semaphore }) => semaphore(2),
    {
      'three threads': [{ a: [oneOfTwo], b: [oneOfTwo], c: [oneOfTwo] }],
      'a holder of both is terminated': [{ a: [shared.hold(shared.lock)], b: [shared.lock] }, { victim: 'a' }],
    },
    available(2),
  ),
  ...table<Semaphore>(
    'semaphore(0)',
    ({ semaphore }) => semaphore(0),
    {
      'two releases wake two': [{ giver: [untilAsleep('a', 'b'), release, release], a: [acquire], b: [acquire] }],
      'acquire and acquireAsync wait': [{ giver: [release, release], a: [acquire], b: [acquireAsync] }],
      'one times out': [{ giver: [release], a: [acquireTimed], b: [acquire] }, TIMED],
      'one is aborted': [{ giver: [release], a: [acquireAborted], b: [acquire] }, TIMED],
    },
    available(0),
  ),
} satisfies Scenarios;
