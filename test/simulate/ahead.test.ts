import { expect, test } from 'vitest';
import { Ahead } from '../../src/simulate/ahead.ts';

/** A core that has missed these lines once, long ago. */
function coreThatKnows(lines: number): Ahead {
  const ahead = new Ahead(1);
  for (let line = 0; line < lines; line++) ahead.requestedFor(0, line, 0);
  return ahead;
}

/** The core waits for line 0 from 1000 to 1100 ns. Returns how long ago it has then requested line 1. */
function headStart(ahead: Ahead, afterMiss = () => {}): number {
  ahead.requestedFor(0, 0, 1000);
  ahead.came(0, 0, false, 1100);
  afterMiss();
  return ahead.requestedFor(0, 1, 1100);
}

test('a waiting core has requested the next line if it is among the last 32 that it missed', () => {
  expect(headStart(coreThatKnows(32))).toBe(100);
  expect(headStart(coreThatKnows(34))).toBe(0);
});

test('a core requests nothing beyond an atomic write', () => {
  const ahead = coreThatKnows(2);
  expect(headStart(ahead, () => ahead.atomic(0, 6))).toBe(0);
});

test.each([
  ['loaded that line, which is a poll', 0, true, 0],
  ['written that line', 0, false, 100],
  ['loaded another line', 5, true, 100],
])('before a load that misses, the thread has %s', (_, line, isLoad, expectedNs) => {
  const ahead = coreThatKnows(2);
  ahead.accesses(0, line, isLoad);
  expect(headStart(ahead)).toBe(expectedNs);
});

test('only a poll costs a misprediction when its line comes', () => {
  const ahead = new Ahead(1);
  ahead.accesses(0, 3, true);
  expect([ahead.came(0, 3, false, 100), ahead.came(0, 3, true, 100), ahead.came(0, 4, false, 100)]).toEqual([
    105, 100, 100,
  ]);
});

test('one load of the same word gets the value that a compare-and-swap has left', () => {
  const ahead = new Ahead(1);
  ahead.swaps(0, 16, 7);
  expect([ahead.hasLoaded(0, 17), ahead.hasLoaded(0, 16), ahead.loaded(0)]).toEqual([false, true, 7]);
  expect(ahead.hasLoaded(0, 16)).toBe(false);
});
