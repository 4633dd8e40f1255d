/** The async calls at one end of a queue share what ends their sleeps. */
import { setImmediate as turn } from 'node:timers/promises';
import { afterEach, expect, test, vi } from 'vitest';
import { type Ring, ring } from '../../src/library/index.ts';

afterEach(() => void vi.restoreAllMocks());

/** The second turn is for a call that first lets the event loop go on. */
async function untilAsleep(): Promise<void> {
  await turn();
  await turn();
}

async function takeAfterSleep(numbers: Ring, iterator: AsyncIterator<number>, item: number): Promise<void> {
  const next = iterator.next();
  await untilAsleep();
  numbers.push(item);
  expect(await next).toEqual({ done: false, value: item });
}

test('an iterator adds one abort listener, however often it sleeps', async () => {
  const numbers = ring();
  const iterator = numbers.values();
  const addListener = vi.spyOn(EventTarget.prototype, 'addEventListener');
  for (let item = 0; item < 5; item++) await takeAfterSleep(numbers, iterator, item);
  expect(addListener.mock.calls.filter(([type]) => type === 'abort')).toHaveLength(1);
});

test('return() ends a later sleep of its own iterator, and none of another', async () => {
  const numbers = ring();
  const [first, second] = [numbers.values(), numbers.values()];
  for (const iterator of [first, second, first]) await takeAfterSleep(numbers, iterator, 1);

  const popped = numbers.popAsync();
  await untilAsleep();
  await second.return(undefined);
  await untilAsleep();
  numbers.push(2);
  expect(await popped).toBe(2);

  await takeAfterSleep(numbers, first, 3);
  const next = first.next();
  await untilAsleep();
  await first.return(undefined);
  expect(await next).toEqual({ done: true, value: undefined });
});
