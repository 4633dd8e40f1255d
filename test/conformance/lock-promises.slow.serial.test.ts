/** Every lock admits threads in the order that it promises, and waits as long as asked. */
import { expect, test } from 'vitest';
import { brokenPromise } from './lock-promises.ts';
import { subjectsUnderTest } from './subjects.ts';

const locks = [...(await subjectsUnderTest('lock')), ...(await subjectsUnderTest('rwlock'))];

test.for(locks)('$spec.name', async (lock) => {
  expect(await brokenPromise(lock)).toBe(null);
});
