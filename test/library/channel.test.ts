import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { Closed, channel } from '../../src/library/index.ts';
import { inWorker } from './in-worker.ts';

const MESSAGES = {
  'the empty string': '',
  'Latin-1 text': 'naïve café \0\xff',
  'an emoji and other scripts': '👩‍💻 語 Ж',
  'half an emoji': `a${'👍'[0]}`,
  null: null,
  'a number': 0.1 + 0.2,
  false: false,
  'nested data': { id: 1, of: [{ deep: [null, 'ÿ', '語', '\ud800'] }, {}], on: false },
  'no bytes': new Uint8Array(0),
  bytes: Uint8Array.from({ length: 1001 }, (_, i) => i),
  'bytes at an odd address': Uint8Array.from({ length: 1002 }, (_, i) => i).subarray(1),
};

test.for(Object.entries(MESSAGES))('%s arrives as it was sent', ([, message]) => {
  for (const producers of [1, 2]) {
    const mine = channel({ producers });
    for (let i = 0; i < 3; i++) {
      mine.send(message);
      expect(mine.receive()).toStrictEqual(message);
    }
    expect(mine.size).toBe(0);
  }
});

const ARRAYS = [
  Int8Array,
  Uint8Array,
  Uint8ClampedArray,
  Int16Array,
  Uint16Array,
  Int32Array,
  Uint32Array,
  ...(globalThis.Float16Array ? [Float16Array] : []), // from Node.js 24
  Float32Array,
  Float64Array,
  BigInt64Array,
  BigUint64Array,
];

test.for(ARRAYS.map((Type) => [Type.name, Type] as const))('a %s arrives as one, also in a given array', ([, Type]) => {
  const { buffer } = Uint8Array.from({ length: 64 }, (_, i) => 251 * i);
  const message = new Type(buffer, Type.BYTES_PER_ELEMENT, 3);
  const mine = channel();
  mine.sendMany([message, message, new Type(0)]);
  expect(mine.receive()).toStrictEqual(message);
  const whole = new Type(5);
  expect(mine.receiveInto(whole.subarray(1))).toBe(3);
  expect([...whole].map(Number)).toEqual([0, ...[...message].map(Number), 0]);
  expect(mine.receiveInto(whole)).toBe(0);
  mine.close();
  expect(mine.receiveInto(whole)).toBeUndefined();
});

test('a message that does not fit the given array stays in the channel', async () => {
  const mine = channel({ consumers: 2 });
  mine.sendMany([Float32Array.of(1, 2), 'text', 'more']);
  expect(() => mine.receiveInto(new Float32Array(1))).toThrow('has 2 elements, but this Float32Array has room for 1');
  await expect(mine.receiveIntoAsync(new Int32Array(2))).rejects.toThrow('of type Float32Array');
  expect(() => mine.receiveInto([0, 0] as never)).toThrow('Expected a typed array');
  expect(mine.receive()).toEqual(Float32Array.of(1, 2));
  expect(() => mine.receiveInto(new Uint8Array(64))).toThrow('no typed array');
  expect(mine.receiveMany()).toEqual(['text', 'more']);
});

test.for([64, 1024])('a message can take exactly an eighth of %i bytes, wherever it lies', (capacity) => {
  const max = capacity / 8;
  const bytes = (length: number) => Uint8Array.from({ length }, (_, i) => i + 1);
  const messages = [
    bytes(max),
    'é'.repeat(max - 1),
    '語'.repeat(max / 2),
    bytes(max - 1),
    ['x'.repeat(max - 4)],
    new Float64Array(max / 8).fill(0.1),
    bytes(max - 2),
  ];
  for (const producers of [1, 2]) {
    const mine = channel({ capacity, producers });
    for (let sent = 0, received = 0; received < 200; received++) {
      while (sent % 2 ? mine.trySend(messages[sent % 7]) : mine.sendMany([messages[sent % 7]], 0)) sent++;
      expect(mine.receive()).toStrictEqual(messages[received % 7]);
    }
    expect(() => mine.send(bytes(max + 1))).toThrow(`at most ${max} bytes, found ${max + 1}`);
    expect(() => mine.send(bytes(2 * max))).toThrow(`capacity: ${2 * capacity} `);
  }
});

test.for(['send', 'sendAsync'] as const)('a full channel does not wake %s for each message', async (method) => {
  const mine = channel<number>({ capacity: 1024 });
  while (mine.trySend(0));
  // One thread and a clock that stands still make the count independent of the machine's speed.
  const uptime = vi.spyOn(process, 'uptime').mockReturnValue(process.uptime());
  let received = 0;
  let sleeps = 0;
  const receiveUntilWoken = (words: Int32Array, index: number, epoch: number) => {
    sleeps++;
    for (; words[index] === epoch; received++) expect(mine.tryReceive()).toBeDefined();
    return 'ok' as const;
  };
  const { waitAsync } = Atomics;
  const spies = [
    uptime,
    vi.spyOn(Atomics, 'wait').mockImplementation(receiveUntilWoken as never),
    vi
      .spyOn(Atomics, 'waitAsync')
      .mockImplementation(((...args: [Int32Array, number, number, number]) =>
        args[0] === mine.control
          ? { async: true, value: Promise.resolve(receiveUntilWoken(args[0], args[1], args[2])) }
          : waitAsync(...args)) as never),
  ];
  try {
    for (let i = 0; i < 1000; i++) await mine[method](1);
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
  expect(received).toBeGreaterThanOrEqual(1000);
  expect(sleeps).toBeLessThan(40); // half the channel is 32 messages
});

test('a sender gets the room of a receiver that waits for it after each message', async () => {
  const mine = channel<number>({ capacity: 1024 });
  while (mine.trySend(0));
  for (let i = 0; i < 20; i++) {
    const sent = mine.sendAsync(1);
    await sleep(1);
    mine.receive();
    await sent;
  }
  expect(mine.trySend(1)).toBe(false);
});

test('abort closes the channel with a reason that other threads see', async () => {
  const mine = channel<string>();
  mine.send('accepted');
  await inWorker(mine, (mine, { open }) => open(mine).abort(new Error('語'.repeat(300))));
  mine.abort('too late');
  const message = `The channel was aborted: ${'語'.repeat(254)}…`;
  expect(() => mine.send('late')).toThrow(Closed);
  expect(() => mine.sendMany(['late'])).toThrow(message);
  expect(mine.receive()).toBe('accepted');
  expect(() => mine.receive()).toThrow(message);
  await expect(mine.batches().next()).rejects.toThrow(message);
});

test('received bytes belong to the receiver', () => {
  const mine = channel<Uint8Array>({ capacity: 64 });
  mine.send(Buffer.from([1, 2, 3]));
  const received = mine.receive()!;
  for (let i = 0; i < 20; i++) {
    mine.send(new Uint8Array([9, 9, 9]));
    mine.receive();
  }
  expect(received).toStrictEqual(new Uint8Array([1, 2, 3]));
  expect(received.buffer).toBeInstanceOf(ArrayBuffer);
  expect(received.buffer.byteLength).toBe(3);
});

test('two threads send more than fits, in order, to one that blocks or awaits', async () => {
  const messages = 2000;
  const received: Record<string, number> = {};
  const jobs = channel<{ from: string; nth: number; pad: string }>({ capacity: 4096, producers: 2 });
  const senders = ['a', 'b'].map((from) =>
    inWorker({ jobs, from, messages }, ({ jobs, from, messages }, { open }) => {
      const mine = open(jobs);
      for (let nth = 0; nth < messages; nth++) mine.send({ from, nth, pad: 'x'.repeat(nth % 400) });
    }),
  );
  const ended = Promise.all(senders).then(() => jobs.close());
  for await (const { from, nth, pad } of jobs) {
    expect([nth, pad.length]).toEqual([received[from] ?? 0, nth % 400]);
    received[from] = nth + 1;
  }
  await ended;
  expect(received).toEqual({ a: messages, b: messages });
});

test('a thread blocks until a message comes, and until the channel is closed', async () => {
  const jobs = channel<string>();
  const consumer = inWorker(jobs, (jobs, { open }) => [...open(jobs)]);
  jobs.send('one');
  await jobs.sendAsync('two');
  jobs.close();
  expect(await consumer).toEqual(['one', 'two']);
});

test('calls that are awaited send and receive in their order', async () => {
  const jobs = channel<number>({ capacity: 64 });
  const numbers = Array.from({ length: 100 }, (_, i) => i);
  const received = Promise.all(numbers.map(() => jobs.receiveAsync()));
  await Promise.all(numbers.map((number) => jobs.sendAsync(number)));
  expect(await received).toEqual(numbers);
  const more = jobs.receiveAsync();
  jobs.close();
  expect(await more).toBeUndefined();
});

test('a consumer that throws leaves no record behind', async () => {
  const jobs = channel<number>();
  for (const job of [1, 2, 3]) jobs.send(job);
  await expect(async () => {
    for await (const job of jobs) if (job === 2) throw new Error('mine');
  }).rejects.toThrow('mine');
  expect(jobs.tryReceive()).toBe(3);
  expect(jobs.size).toBe(0);
});

test.for<[name: string, message: unknown, error: string]>([
  ['undefined', undefined, 'found undefined'],
  ['a function', () => {}, 'found Function'],
  ['a symbol', Symbol('x'), 'found Symbol'],
  ['a promise', Promise.resolve(1), 'found Promise'],
  ['another channel', channel(), 'found channel'],
  [
    'too long a message',
    'x'.repeat(129),
    'at most 128 bytes, found 129: make the channel with channel({ capacity: 2048 })',
  ],
])('sending %s is an error at the sender', ([, message, error]) => {
  const jobs = channel({ capacity: 1024 });
  expect(() => jobs.trySend(message)).toThrow(error);
  expect(jobs.tryReceive()).toBeUndefined();
});

test('misuse is an error, and no wait is endless', async () => {
  expect(() => channel(4096 as never)).toThrow('channel({ capacity: 4096 })');
  expect(() => channel({ producers: 0 })).toThrow('producers');
  expect(() => channel({ capacity: Number.NaN })).toThrow('capacity');
  const jobs = channel<string>({ capacity: 64 });
  expect(jobs.receive(1)).toBeUndefined();
  await expect(jobs.receiveAsync({ signal: AbortSignal.timeout(1) })).rejects.toThrow('timeout');
  while (jobs.trySend('full')) {}
  expect(jobs.send('full', 1)).toBe(false);
  await expect(jobs.sendAsync('full', { signal: AbortSignal.timeout(1) })).rejects.toThrow('timeout');
  const second = inWorker(jobs, (jobs, { open }) => open(jobs).send('second'));
  await expect(second).rejects.toThrow('channel({ producers: 2 })');
  const alsoReceives = inWorker(jobs, (jobs, { open }) => open(jobs).receive());
  await expect(alsoReceives).rejects.toThrow('Only 1 may receive');
  const waits = jobs.sendAsync('full');
  jobs.close();
  await expect(waits).rejects.toThrow(Closed);
  expect(() => jobs.send('late')).toThrow(Closed);
  expect([...jobs].every((message) => message === 'full')).toBe(true);
});
