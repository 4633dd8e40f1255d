import { execFileSync } from 'node:child_process';
import { serialize } from 'node:v8';
import { describe, expect, expectTypeOf, test } from 'vitest';
import { type Channel, Closed, channel } from '../../src/library/index.ts';
import { inWorker } from './in-worker.ts';

const range = (length: number): number[] => Array.from({ length }, (_, i) => i);

const MIXED = [
  ...['', 'naïve', `a${'👍'[0]}`, '👍'[1], '語', '\0,', 'x'.repeat(20_000), 'after'],
  ...[null, 0, 0.1 + 0.2, false, [], { deep: [{ text: '\ud800,]' }] }, JSON.parse('{"__proto__":1}')],
  ...[Float64Array.of(Number.NaN, -0), new Uint8Array(0), 'between', 7],
];

test.for([1, 2, 3, 1024])('a batch of all sorts of messages arrives as it was sent, %i at a time', (max) => {
  for (const producers of [1, 2]) {
    const mine = channel({ producers, consumers: producers });
    expect(mine.sendMany(MIXED)).toBe(MIXED.length);
    mine.close();
    const received: unknown[] = [];
    for (let batch = mine.receiveMany(max); batch.length > 0; batch = mine.receiveMany(max)) {
      expect(batch.length).toBe(Math.min(max, MIXED.length - received.length));
      received.push(...batch);
    }
    expect(received).toStrictEqual(MIXED);
    expect(mine.size).toBe(0);
  }
});

test('single calls and batches mix in order, and the rest of a batch stays in the channel', async () => {
  const mine = channel<string>();
  mine.send('a');
  mine.sendMany(['b', 'c', 'd', 'e']);
  expect([mine.receive(), mine.tryReceive(), ...(await mine.receiveManyAsync(1))]).toEqual(['a', 'b', 'c']);
  mine.leave();
  mine.close();
  expect(await inWorker(mine, (mine, { open }) => [...open(mine)])).toEqual(['d', 'e']);
  expect(await mine.receiveManyAsync()).toEqual([]);
});

test('wrong arguments are errors that lose nothing', async () => {
  const mine = channel<string>({ capacity: 1024 });
  mine.send('kept');
  expect(() => mine.sendMany('text' as never)).toThrow('an array of messages');
  expect(() => mine.sendMany(['fine', 'x'.repeat(129)])).toThrow('at most 128 bytes, found 129');
  expect(() => mine.receiveMany(0)).toThrow('batch size');
  await expect(mine.batches(1.5).next()).rejects.toThrow('batch size');
  await expect(mine.sendManyAsync(['a'], { onProgress: 1 as never })).rejects.toThrow('onProgress');
  expect(() => channel({ consumers: 0 })).toThrow('consumers');
  expect(mine.sendMany([])).toBe(0);
  expect(mine.receiveMany()).toEqual(['kept']);
});

test('a batch that is sent in part says how far it came', async () => {
  const lines = range(1000).map(String);
  const timed = channel<string>({ capacity: 1024 });
  const sent = timed.sendMany(lines, 1);
  expect(sent).toBeGreaterThan(0);
  expect(timed.receiveMany()).toEqual(lines.slice(0, sent));

  const closed = channel<string>({ capacity: 1024 });
  const progress = Promise.withResolvers<number[]>();
  const sending = closed.sendManyAsync(lines, { onProgress: (...counts) => progress.resolve(counts) });
  expect((await progress.promise)[1]).toBe(1000);
  closed.close();
  const error = await sending.catch((error) => error);
  expect(error).toBeInstanceOf(Closed);
  expect(closed.receiveMany()).toEqual(lines.slice(0, error.pushed));
});

test('three receivers get each message of two senders once, in order', async () => {
  const COUNT = 6000;
  const jobs = channel({ type: { n: 'u32', text: 'string' }, capacity: 4096, producers: 2, consumers: 3 });
  const receivers = [1, 7].map((max) =>
    inWorker({ jobs, max }, ({ jobs, max }, { open }) => {
      const all = [];
      for (let batch = open(jobs).receiveMany(max); batch.length > 0; batch = open(jobs).receiveMany(max))
        all.push(...batch);
      return all;
    }),
  );
  const messages = range(COUNT).map((n) => ({ n, text: `é${n}語`.slice(0, n % 7) }));
  const halves = [0, 1].map((odd) => messages.filter(({ n }) => n % 2 === odd));
  const sent = Promise.all([
    inWorker({ jobs, half: halves[0] }, ({ jobs, half }, { open }) => open(jobs).sendMany(half)),
    jobs.sendManyAsync(halves[1]),
  ]).then(() => jobs.close());
  const received = await Promise.all([...receivers, Array.fromAsync(jobs)]);
  await sent;
  for (const all of received)
    for (const odd of [0, 1]) {
      const numbers = all.map(({ n }) => n).filter((n) => n % 2 === odd);
      expect(numbers).toEqual(numbers.toSorted((a, b) => a - b));
    }
  expect(received.flat().sort((a, b) => a.n - b.n)).toEqual(messages);
});

describe('declared fields', () => {
  const type = {
    id: 'i64',
    text: 'string',
    x: 'f64',
    big: 'u64',
    'a"});\n': 'string',
    f: 'f32',
    on: 'boolean',
    n: 'i8',
  } as const;
  const record = {
    id: -(2n ** 63n),
    text: '\ud83d',
    x: -0,
    big: 2n ** 64n - 1n,
    'a"});\n': '\udc4d',
    f: 0.5,
    on: true,
    n: -128,
  };
  const records = [
    record,
    { ...record, id: -1n, text: '', x: Number.NaN, on: false },
    { ...record, text: 'long'.repeat(9) },
  ];

  test('arrive exactly, alone or in batches, and have their TypeScript type', () => {
    const mine = channel({ type });
    expectTypeOf(channel({ type: { id: 'u32', name: 'string' } })).toEqualTypeOf<
      Channel<{ id: number; name: string }>
    >();
    mine.send(record);
    mine.sendMany(records);
    expect([mine.receive(), mine.receive(), ...mine.receiveMany()]).toStrictEqual([record, ...records]);
    mine.send({ ...record, f: 0.1 });
    expect(mine.receive()?.f).toBe(Math.fround(0.1));
  });

  test('need no strings, and a batch may be longer than a record', () => {
    const mine = channel({ type: { x: 'f64' } });
    const points = range(10_000).map((x) => ({ x }));
    mine.sendMany(points);
    expect(mine.receiveMany(10_001)).toEqual(points);
  });

  test.for<[change: object, error: string]>([
    [{ n: 128 }, "field 'n'"],
    [{ n: 0.5 }, "field 'n'"],
    [{ x: undefined }, "field 'x'"],
    [{ text: new Date() }, "field 'text'"],
    [{ more: 1 }, "'more' is not declared"],
  ])('reject %o, and nothing is sent', ([change, error]) => {
    const mine = channel({ type });
    expect(() => mine.send({ ...record, ...change })).toThrow(error);
    expect(() => mine.sendMany([record, { ...record, ...change }])).toThrow(error);
    expect(mine.size).toBe(0);
  });

  test('take 8 bytes each, besides their text and 8 bytes for the message', () => {
    const mine = channel({ type: { text: 'string' }, capacity: 1024 });
    const longest = { text: 'x'.repeat(112) };
    mine.sendMany([longest, longest]);
    expect(mine.receiveMany()).toEqual([longest, longest]);
    expect(() => mine.send({ text: 'x'.repeat(113) })).toThrow('at most 128 bytes, found 129');
  });

  test('work where code generation is forbidden', () => {
    const program = `
      import assert from 'node:assert/strict';
      import { readFileSync } from 'node:fs';
      import { deserialize } from 'node:v8';
      import { channel } from '${new URL('../../src/library/index.ts', import.meta.url)}';
      const { type, records } = deserialize(readFileSync(0));
      const mine = channel({ type });
      mine.sendMany(records);
      assert.deepEqual([mine.receive(), ...mine.receiveMany()], records);
      assert.throws(() => mine.send({ ...records[0], n: 128 }), RangeError);
      console.log('equal');`;
    const flags = ['--disallow-code-generation-from-strings', '--input-type=module', '-e', program];
    const input = serialize({ type, records });
    expect(execFileSync(process.execPath, flags, { input, encoding: 'utf8' })).toBe('equal\n');
  });
});
