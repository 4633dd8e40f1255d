/** What docs/reference/api.md promises for all objects. */
import { afterEach, expect, test, vi } from 'vitest';
import { barrier, counter, latch, open, ring } from '../../../src/library/index.ts';
import { PRODUCERS } from '../../../src/library/queues/endpoints.ts';
import { MEMBERS } from '../../../src/library/shared.ts';
import { nowMs } from '../../../src/library/threads/host.ts';
import { SEAT_WORDS } from '../../../src/library/threads/seat-layout.ts';
import { seatedThreads } from '../../../src/library/threads/seats.ts';
import { takeTurn } from '../../../src/library/waiting/turns.ts';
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

/** Lets blocking calls sleep in virtual time, and throws in their place after 25 s. */
function sleepVirtually(): { sleptMs: number } {
  const clock = { sleptMs: 0 };
  vi.spyOn(process, 'uptime').mockImplementation(() => clock.sleptMs / 1000);
  vi.spyOn(Atomics, 'wait').mockImplementation((_words, _at, _value, timeoutMs = Number.POSITIVE_INFINITY) => {
    clock.sleptMs += timeoutMs;
    if (clock.sleptMs > 25_000) throw new Error('The call is still waiting.');
    return 'timed-out';
  });
  return clock;
}

test.for([
  ['a latch', () => latch(1)],
  ['a barrier that no other thread has opened', () => barrier(2)],
] as const)('a blocking wait at %s throws after 10 s on the main thread', ([, create]) => {
  const clock = sleepVirtually();
  expect(() => create().wait()).toThrow(expect.objectContaining({ code: 'ERR_CROSSCORE_TIMEOUT' }));
  expect(clock.sleptMs).toBeCloseTo(10_000);
});

test('a barrier keeps waiting while all its threads have it open', () => {
  const step = barrier(2);
  // A seat holds its owner's id, so the next one is given to this thread too.
  step.seats[MEMBERS].copyWithin(SEAT_WORDS, 0, 1); // plain: there is no other thread
  sleepVirtually();
  expect(() => step.wait()).toThrow('still waiting');
  expect(step.replacementTimeoutMs).toBe(3000);
});

test.concurrent.for(['awaitAlone', 'dropThreads'])('a process ends by itself after %s()', async (scenario) => {
  await expect(inProcess(new URL('process-scenarios.ts', import.meta.url), scenario)).resolves.toBeUndefined();
});
