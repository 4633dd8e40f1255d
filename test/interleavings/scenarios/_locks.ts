/**
 * Actions and rows for all that admits one thread at a time. Critical sections use plain accesses, so a violation of
 * mutual exclusion is a data race.
 */
import assert from 'node:assert/strict';
import type { AwaitOptions } from '../../../src/library/index.ts';
import {
  type Action,
  type Context,
  during,
  inOrder,
  note,
  type Rows,
  TIMED,
  together,
  unlessAborted,
  unlessTimedOut,
  untilAsleep,
  untilDone,
  untilNoted,
  WATCHED,
} from './_table.ts';

/** The two ways to run a section, and what the section does with the data. */
export interface Mode<T> {
  run(object: T, section: () => void, timeoutMs?: number): void;
  runAsync(object: T, section: () => unknown, options?: AwaitOptions): Promise<unknown>;
  access(data: Int32Array): unknown;
}

export const EXCLUSIVE: Mode<{
  run(section: () => void, timeoutMs?: number): void;
  runAsync(section: () => unknown, options?: AwaitOptions): Promise<unknown>;
}> = {
  run: (lock, section, timeoutMs) => lock.run(section, timeoutMs),
  runAsync: (lock, section, options) => lock.runAsync(section, options),
  access: (data) => data[0]++,
};

export const ENTERS = 'enters';

export function sectionsOf<T>({ run, runAsync, access }: Mode<T>) {
  const enter = (context: Context<T>): void => {
    access(context.data);
    context.note(ENTERS);
  };
  /** Runs blocking actions inside a section. */
  const hold =
    (...actions: Action<T>[]): Action<T> =>
    (context) =>
      run(context.object, () => {
        for (const action of [enter, ...actions]) action(context);
      });
  const holdAsync =
    (...actions: Action<T>[]): Action<T> =>
    (context) =>
      runAsync(context.object, () => inOrder(enter, ...actions)(context));
  const timed: Action<T> = (context) => unlessTimedOut((ms) => run(context.object, () => enter(context), ms));
  const aborted: Action<T> = (context) =>
    unlessAborted(context, (options) => runAsync(context.object, () => enter(context), options));
  /** Fails if a thread still holds or has reserved anything. */
  const isFree: Action<T> = ({ object, data }) => run(object, () => void access(data), 0);
  return { hold, holdAsync, lock: hold(), lockAsync: holdAsync(), timed, aborted, isFree };
}

export function exclusion<T>(mode: Mode<T>): Rows<T> {
  const { hold, holdAsync, lock, lockAsync, timed, aborted } = sectionsOf(mode);
  const later = untilNoted('holder');
  const holder = [hold(untilAsleep('a', 'b'))];
  return {
    'two threads block': [{ a: [lock, lock], b: [lock] }],
    'two threads await': [{ a: [lockAsync, lockAsync], main: [lockAsync] }],
    'three threads': [{ a: [lock], b: [lock], main: [lockAsync] }],
    'two block behind a holder': [{ holder, a: [later, lock], b: [later, lock] }],
    'two await behind a holder': [{ holder, a: [later, lockAsync], b: [later, lockAsync] }],
    'one blocks and one awaits behind a holder': [{ holder, a: [later, lock], b: [later, lockAsync] }],
    'async calls of one thread': [
      {
        a: [
          together(
            holdAsync(({ delay }) => delay(1)),
            lockAsync,
          ),
        ],
        b: [lock],
      },
      TIMED,
    ],
    'a holder comes back': [{ holder: [hold(untilAsleep('a')), hold(untilAsleep('a')), lock], a: [later, lock] }],
    'a holder comes back while two wait': [
      { holder: [...holder, ...holder, lock], a: [later, lock], b: [later, lockAsync] },
    ],
    'a waiter is not bypassed forever': [
      { holder: [(context) => bypass(context, mode)], a: [later, hold(({ data }) => data[1]++)] },
    ],

    'an async waiter is not bypassed forever': [
      { holder: [(context) => bypass(context, mode)], a: [later, holdAsync(({ data }) => data[1]++)] },
    ],

    'a call times out': [{ a: [timed], b: [lock] }, TIMED],
    'a call is aborted': [{ a: [aborted], b: [lock] }, TIMED],
    'a timeout ends a wait that nothing else would': [{ holder: [hold(untilDone('a'))], a: [later, timed] }, TIMED],
    'an abort ends a wait that nothing else would': [{ holder: [hold(untilDone('a'))], a: [later, aborted] }, TIMED],
    'a call that times out leaves its wake-up': [{ holder, a: [later, timed], b: [later, lock] }, TIMED],
    'an aborted call leaves its wake-up': [{ holder, a: [later, aborted], b: [later, lock] }, TIMED],
    'a bypassed call times out': [
      { holder: [hold(untilAsleep('a')), hold(untilAsleep('a')), lock], a: [later, timed] },
      TIMED,
    ],
    'a bypassed call is aborted': [
      { holder: [hold(untilAsleep('a')), hold(untilAsleep('a')), lock], a: [later, aborted] },
      TIMED,
    ],

    'a thread blocks while its own async call waits': [
      { holder: [hold(untilAsleep('a')), lock], a: [later, during(lockAsync, lock)] },
    ],
    'an async waiter whose thread is busy blocks no other': [
      {
        holder: [hold(untilNoted('a'), untilAsleep('b'))],
        a: [later, during(lockAsync, note('waits'), untilDone('b'))],
        b: [untilNoted('a'), lock],
      },
    ],
    'a bypassed async waiter whose thread is busy holds up others only for a while': [
      {
        holder: [hold(untilAsleep('a')), hold(untilNoted('a')), lock],
        a: [later, during(lockAsync, ({ delay }) => delay(1), note('is busy'), untilDone('holder'))],
      },
      WATCHED,
    ],
  };
}

const MAX_BYPASSES = 8;

/** Enters again and again, each time until `a` sleeps, and requires that `a` gets its turn. */
function bypass<T>(context: Context<T>, mode: Mode<T>): void {
  let hasEntered = false;
  const section = sectionsOf(mode).hold(untilAsleep('a'), ({ data }) => {
    hasEntered = data[1] > 0;
  });
  for (let bypasses = 0; !hasEntered; bypasses++) {
    assert.ok(bypasses <= MAX_BYPASSES, 'the waiter starves');
    section(context);
  }
}
