/** The library reads its arguments. It does not overwrite, detach, empty or freeze them. */
import { afterAll, describe, expect, test } from 'vitest';
import { channel, pool, ring, team } from '../../src/library/index.ts';
import type * as Overwriting from './pool/overwriting.ts';

const MODULE = new URL('pool/overwriting.ts', import.meta.url);
const VALUES = [5, 3, 8, 1, 9, 2];
const NEGATED = VALUES.map((value) => -value);
const workers = pool({ threads: 1 });
afterAll(() => workers.close());

function filled(buffer: ArrayBufferLike, offset: number = 0): Int32Array {
  const numbers = new Int32Array(buffer, offset, VALUES.length);
  numbers.set(VALUES);
  return numbers;
}

const ARRAYS: Record<string, () => Int32Array> = {
  private: () => filled(new ArrayBuffer(24)),
  shared: () => filled(new SharedArrayBuffer(24)),
  partial: () => filled(new ArrayBuffer(64), 8),
};

describe.for(Object.entries(ARRAYS))('a %s array', ([, create]) => {
  test.for([1, 4, 6])('is unchanged by a map in chunks of %i, wherever the results go', async (chunk) => {
    const items = create();
    expect(await workers.map(items, MODULE, { chunk })).toEqual(NEGATED);
    for (const into of [ARRAYS.private(), ARRAYS.shared(), new Float64Array(VALUES.length)]) {
      await workers.map(items, MODULE, { chunk, into });
      expect([[...items], [...into]]).toEqual([VALUES, NEGATED]);
    }
  });

  test('is unchanged by a ring that takes it in parts', async () => {
    for (const queue of [ring({ capacity: 4 }), ring({ capacity: 4, type: Int32Array })]) {
      const items = create();
      const pushing = queue.pushManyAsync(items);
      for (const value of VALUES) expect(await queue.popAsync()).toBe(value);
      await pushing;
      expect(queue.pushMany(items, 0)).toBe(4);
      expect([...items]).toEqual(VALUES);
    }
  });
});

test.for([6, 300_000])(
  'a pool’s function overwrites only its own copy of %i numbers, also if the call waits',
  async (length) => {
    const typed = workers.module<typeof Overwriting>(MODULE);
    const numbers = new Int32Array(length).fill(7);
    const items = [{ numbers }];
    const calls = Array.from({ length: 6 }, () => typed.run('overwrite', items[0]));
    const results = await Promise.all([
      ...calls,
      typed.map('overwrite', items),
      typed.broadcast('overwrite', items[0], { replay: false }),
    ]);
    expect(results.flat()).toEqual(Array(8).fill(7));
    expect(items[0].numbers).toBe(numbers);
    expect([numbers.length, numbers.includes(0)]).toEqual([length, false]);
  },
);

test('a channel leaves a batch and its messages unchanged, also if it must wait', async () => {
  const create = () => Array.from({ length: 100 }, (_, id) => (id % 2 === 0 ? { id } : Int32Array.of(id)));
  const messages = create();
  const queue = channel({ capacity: 1024 });
  const sending = queue.sendManyAsync(messages);
  for (const message of create()) expect(await queue.receiveAsync()).toEqual(message);
  await sending;
  queue.sendMany(messages, 0);
  expect(messages).toEqual(create());
});

test('a team freezes only its own copy of the data', async () => {
  const data = { list: [...VALUES] };
  const threads = await team(MODULE, { threads: 1, data });
  const total = threads.sum('add', VALUES.length);
  await threads.close();
  expect([total, data]).toEqual([28, { list: VALUES }]);
  expect([data, data.list].map(Object.isFrozen)).toEqual([false, false]);
});
