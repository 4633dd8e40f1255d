/** What docs/reference/api.md promises for all objects. */
import { afterEach, expect, test, vi } from 'vitest';
import { counter, latch, open, ring } from '../../../src/handles/index.ts';
import { PRODUCERS } from '../../../src/handles/queues/endpoints.ts';
import { nowMs } from '../../../src/handles/threads/host.ts';
import { seatedThreads } from '../../../src/handles/threads/seats.ts';
import { takeTurn } from '../../../src/handles/waiting/turns.ts';
import { inProcess } from '../in-process.ts';
import { isPending } from './pending.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

test('an object with another memory layout cannot be opened', () => {
  const numbers = ring();
  expect(() => open({ ...numbers, layout: numbers.layout + 1 })).toThrow('another memory layout');
});

test('`using` gives up the slots of this thread, and closes nothing', () => {
  const numbers = ring();
  {
    using used = numbers;
    used.push(1);
    expect(seatedThreads(numbers.seats[PRODUCERS])).toHaveLength(1);
  }
  expect(seatedThreads(numbers.seats[PRODUCERS])).toEqual([]);
  expect(numbers.push(2)).toBe(true);
});

test('the JSON of an object is a summary', () => {
  expect(Object.keys(JSON.parse(JSON.stringify(counter())))).toEqual(['kind', 'algorithm', 'id']);
});

test("fake timers affect neither the library's clock nor its turns of the event loop", async () => {
  vi.useFakeTimers();
  vi.spyOn(process, 'uptime').mockReturnValue(5);
  vi.advanceTimersByTime(1000);
  expect(nowMs()).toBe(5000);
  vi.restoreAllMocks();
  expect(await isPending(takeTurn())).toBe(false);
});

test('a blocking call without a timeout throws after 10 s on the main thread', () => {
  let sleptMs = 0;
  vi.spyOn(process, 'uptime').mockImplementation(() => sleptMs / 1000);
  vi.spyOn(Atomics, 'wait').mockImplementation((_words, _at, _value, timeoutMs = Number.POSITIVE_INFINITY) => {
    sleptMs += timeoutMs;
    if (sleptMs > 20_000) throw new Error('The call has not ended.');
    return 'timed-out';
  });
  expect(() => latch(1).wait()).toThrow(expect.objectContaining({ code: 'ERR_CROSSCORE_TIMEOUT' }));
  expect(sleptMs).toBeCloseTo(10_000);
});

test.concurrent.for(['awaitAlone', 'dropThreads'])('a process ends by itself after %s()', async (scenario) => {
  await expect(inProcess(new URL('process-scenarios.ts', import.meta.url), scenario)).resolves.toBeUndefined();
});
