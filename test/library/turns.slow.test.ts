import { getEventListeners } from 'node:events';
import { expect, test } from 'vitest';
import { semaphore } from '../../src/library/synchronizers/semaphore.ts';

test('80,000 queued calls keep their order, skip the aborted ones, and share the listener of a signal', async () => {
  const [limit, kept, aborted] = [semaphore(1), new AbortController(), new AbortController()];
  const order: number[] = [];
  limit.acquire();
  const calls = Array.from({ length: 80_000 }, (_, i) =>
    limit.runAsync(() => void order.push(i), { signal: (i % 2 === 0 ? kept : aborted).signal }).catch((e) => e),
  );
  expect(getEventListeners(aborted.signal, 'abort')).toHaveLength(1);
  aborted.abort();
  limit.release();
  const outcomes = await Promise.all(calls);
  expect(outcomes.filter((outcome) => outcome === aborted.signal.reason)).toHaveLength(40_000);
  expect(order).toEqual(Array.from({ length: 40_000 }, (_, i) => 2 * i));
  for (const { signal } of [kept, aborted]) expect(getEventListeners(signal, 'abort')).toHaveLength(0);
});
