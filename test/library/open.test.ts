import { expect, expectTypeOf, test } from 'vitest';
import { type Counter, counter, type Mutex, mutex, open, ring } from '../../src/library/index.ts';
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

test('the handles in an array are opened, also if that array is a field', async () => {
  const shared = { locks: [mutex(), mutex()], counts: [7, counter(), null, counter()] as const };
  await inWorker(shared, (data, { open }) => {
    const { locks, counts } = open(data);
    locks[1].run(() => counts[3].add(counts[0]));
    open(data.locks)[0].run(() => open(data.counts)[1].add());
  });
  expect([shared.counts[1].value, shared.counts[3].value]).toEqual([1, 7]);
  expectTypeOf(open(shared).locks).toEqualTypeOf<Mutex[]>();
  expectTypeOf(open(shared.counts)[1]).toEqualTypeOf<Counter>();
});

test('an array keeps its holes and named properties, and the one that arrived is unchanged', () => {
  const lock = mutex();
  const arrived = Object.freeze(Object.assign([], { [2 ** 31]: structuredClone(lock), unit: 'm' }));
  const opened = open(arrived);
  expect(Object.entries(opened)).toEqual([
    [`${2 ** 31}`, lock],
    ['unit', 'm'],
  ]);
  expect([opened[2 ** 31] === lock, arrived[2 ** 31] === lock, open([])]).toEqual([true, false, []]);
});

test('arrays of plain data are passed on as they are, also if their records resemble a shared object', () => {
  const plain = { numbers: [1.5, 2], goods: [{ id: 1, kind: 'ring' }], sparse: new Array(2 ** 31), none: [] };
  const opened = open({ ...plain, lock: mutex() });
  for (const [name, array] of Object.entries(plain)) expect(Reflect.get(opened, name) === array, name).toBe(true);
});

test('an array of shared objects that was sent as JSON is an error', () => {
  expect(() => open(JSON.parse(JSON.stringify({ locks: [mutex()] })))).toThrow('not as JSON');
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
