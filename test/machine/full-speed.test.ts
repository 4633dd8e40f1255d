import { expect, test } from 'vitest';
import { systemWarnings } from '../../src/machine/environment/warnings.ts';
import { withKoffi } from '../../src/machine/koffi.ts';
import { unthrottle } from '../../src/machine/threads/full-speed.ts';

/** @param known - the throttling mechanisms of this version of Windows. */
function request(known: number, timerError = 0) {
  const calls: unknown[] = [];
  const failure = unthrottle({
    timeBeginPeriod(ms) {
      calls.push(ms);
      return timerError;
    },
    setPowerThrottling(state) {
      calls.push([...state]);
      return Number((state[1] & ~known) === 0);
    },
  });
  return { calls, failure };
}

test('Windows 11 is asked not to throttle and not to ignore the timer, then for 1 ms', () => {
  expect(request(5)).toEqual({ calls: [[1, 5, 0], 1], failure: null });
});

test('Windows 10 is asked again without the flag that it lacks', () => {
  expect(request(1)).toEqual({ calls: [[1, 5, 0], [1, 1, 0], 1], failure: null });
});

test('a refusal is named, and does not keep the other request from being made', () => {
  expect(request(0)).toMatchObject({ calls: { 2: 1 }, failure: expect.stringContaining('SetProcessInformation') });
  expect(request(5, 97).failure).toContain('timeBeginPeriod');
});

test('a run without koffi says what it lacks and how to install it', () => {
  const reason = withKoffi(() => {
    throw new Error("Cannot find module 'koffi'");
  });
  expect(systemWarnings(reason, reason).map(({ code, cure }) => [code, cure])).toEqual([
    ['machine/topology', 'npm install --include=optional'],
    ['machine/power-saving', 'npm install --include=optional'],
  ]);
  expect(systemWarnings(null, null)).toEqual([]);
});
