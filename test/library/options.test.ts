import { expect, test } from 'vitest';
import { counter, latch, mutex, pool, ring, rwlock, semaphore } from '../../src/library/index.ts';

test.each([ring, mutex, counter, pool])('%o has no options but its own', (make) => {
  const { name } = make;
  expect(() => make({ thread: 2 } as object)).toThrow(`found thread: write ${name}({ `);
  expect(() => make(4 as unknown as object)).toThrow(/: 4 \}\)\.$/);
});

test('a wrong timeout is an error even if the call need not wait', () => {
  const [lock, permits, done, data] = [mutex(), semaphore(1), latch(0), rwlock()];
  for (const wrong of [null, '5', Number.NaN, -1, {}] as number[]) {
    const calls = [
      () => lock.lock(wrong),
      () => permits.acquire(wrong),
      () => done.wait(wrong),
      () => data.read(() => 1, wrong),
    ];
    for (const call of calls) expect(call).toThrow('a timeout in milliseconds');
  }
});

test('a timeout in place of a signal is an error, as the call would wait without one', async () => {
  const { signal } = new AbortController();
  for (const wrong of [100, { timeout: 100 }, signal, { signal: new AbortController() }] as object[])
    for (const call of [ring().popAsync(wrong), mutex().lockAsync(wrong), latch(1).waitAsync(wrong)])
      await expect(call).rejects.toThrow('AbortSignal.timeout');
  await expect(ring().popAsync(signal as object)).rejects.toThrow('found AbortSignal:');
  await expect(pool().map([1], import.meta.url, signal as object)).rejects.toThrow('found AbortSignal:');
  const map = pool().map([1], import.meta.url, { progress() {} } as object);
  await expect(map).rejects.toThrow('chunk, signal, onProgress; found progress');
});
