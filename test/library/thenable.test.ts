import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import { condition, mutex, once, rwlock, semaphore } from '../../src/library/index.ts';

// biome-ignore-start lint/suspicious/noThenProperty: thenables are what is tested
const PROMISES = {
  'a promise': Promise.resolve(),
  'a promise of another realm': runInNewContext('Promise.resolve()'),
  'a promise of a library': { then() {} },
  'a function with a then method': Object.assign(() => {}, { then() {} }),
};
const OTHERS = [{ then: 'later' }, null, undefined, 'text', (function* () {})()];
// biome-ignore-end lint/suspicious/noThenProperty: thenables are what is tested

describe.each(Object.entries(PROMISES))('%s is rejected', (_, thenable) => {
  const section = () => thenable as never;

  test('as the result of a blocking section, which releases what it held', () => {
    const [lock, permits, table, first] = [mutex(), semaphore(1), rwlock(), once()];
    expect(() => lock.run(section)).toThrow('Use runAsync()');
    expect(() => permits.run(section)).toThrow('Use runAsync()');
    expect(() => first.run(section)).toThrow('Use runAsync()');
    expect(() => table.read(section)).toThrow('Use readAsync()');
    expect(() => table.write(section)).toThrow('Use writeAsync()');
    expect([lock.isHeld, permits.available, table.write(() => 1), first.run(() => {})]).toEqual([false, 1, 1, true]);
  });

  test('as the result of a predicate', async () => {
    const changed = condition(mutex());
    expect(() => changed.mutex.run(() => changed.wait(section))).toThrow('returns a promise');
    await expect(changed.mutex.runAsync(() => changed.waitAsync(section))).rejects.toThrow('returns a promise');
  });
});

test('a generator function is rejected, because its body would run after the release', async () => {
  const [lock, first] = [mutex(), once()];
  expect(() => lock.run(function* () {})).toThrow('generator');
  await expect(lock.runAsync(async function* () {})).rejects.toThrow('generator');
  expect(() => first.run(function* () {} as never)).toThrow('generator');
  expect([lock.isHeld, first.run(() => {})]).toEqual([false, true]);
});

test.each(OTHERS)('%o is an ordinary result', (result) => {
  expect(mutex().run(() => result as never)).toBe(result);
});
