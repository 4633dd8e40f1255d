/** Calls of the main thread that need not come back. */

import { once } from 'node:events';
import { expect, test } from 'vitest';
import { callWithin } from '../../../src/check/stress/call-within.ts';
import { IS_WINDOWS } from '../../on-this-system.ts';
import { TIMEOUT_MS } from '../../timeout.ts';

/** Waited for in full by the broken calls. */
const PATIENCE_MS = 300;
const word = new Int32Array(new SharedArrayBuffer(4));

test('a call is made, and its error comes through', () => {
  let done = false;
  callWithin(TIMEOUT_MS, () => {
    done = true;
  });
  expect(done).toBe(true);
  const fail = () => {
    throw new TypeError('it is broken');
  };
  expect(() => callWithin(TIMEOUT_MS, fail)).toThrow(new TypeError('it is broken'));
});

const BROKEN: Readonly<Record<string, () => void>> = {
  loops() {
    while (Atomics.load(word, 0) === 0);
  },
  sleeps() {
    Atomics.wait(word, 0, 0);
  },
  'loops and catches what it can'() {
    while (Atomics.load(word, 0) === 0) {
      try {
        Atomics.wait(word, 0, 0, 1);
      } catch {}
    }
  },
};

test.for(Object.entries(BROKEN))('a call that %s is ended, and the next one is not', ([, call]) => {
  expect(() => callWithin(PATIENCE_MS, call)).toThrow('no return after 0.3 s: an endless loop or a deadlock.');
  expect(() => callWithin(TIMEOUT_MS, () => {})).not.toThrow();
});

test('an interrupt ends it, and reaches who listens', async ({ skip }) => {
  skip(IS_WINDOWS, 'on Windows, process.kill ends the process instead of sending SIGINT');
  const heard = once(process, 'SIGINT');
  const interrupted = () =>
    callWithin(60_000, () => {
      process.kill(process.pid, 'SIGINT');
      Atomics.wait(word, 0, 0);
    });
  expect(interrupted).toThrow(/^Interrupted after \d+\.\d s$/);
  await heard;
});
