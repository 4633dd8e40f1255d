import { expect, test } from 'vitest';
import { lruCache } from '../../src/io/lru-cache.ts';

test('a value is computed again only after it was evicted as the least recently used', () => {
  const cached = lruCache(2);
  let computed = 0;
  expect([...'abacab'].map((key) => cached(key, () => ++computed))).toEqual([1, 2, 1, 3, 1, 4]);
});
