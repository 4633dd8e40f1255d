import { expect, test } from 'vitest';
import { counter, open, ring } from '../../src/library/index.ts';
import { inWorker } from './in-worker.ts';

test('all handles in the fields of an object are opened at once', async () => {
  const shared = { jobs: ring(), done: counter(), first: 3 };
  await inWorker(shared, (data, { open }) => {
    const { jobs, done, first } = open(data);
    jobs.push(first);
    done.add();
  });
  expect([shared.jobs.tryPop(), shared.done.value]).toEqual([3, 1]);
  expect(open(shared).jobs).toBe(shared.jobs);
});

test.each([
  [null, 'null'],
  [undefined, 'undefined'],
  [7, 'number'],
  [{}, 'an empty object'],
  [{ jobs: 1, seed: 2 }, 'an object with jobs, seed'],
  [[1, 2], 'an array'],
  [new Int32Array(4), 'object'],
])('opening %o is an error that says what was found', (data, found) => {
  expect(() => open(data as object)).toThrow(`found ${found}.`);
});
