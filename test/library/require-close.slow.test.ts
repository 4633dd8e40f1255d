import { once } from 'node:events';
import { expect, test } from 'vitest';
import { type Channel, channel, open, type Ring, ring } from '../../src/library/index.ts';
import { inWorker, start } from './in-worker.ts';

const UNCLOSED = { code: 'ERR_CROSSCORE_THREAD_ENDED', message: expect.stringContaining('without close()') };

function produce(queue: Channel | Ring, item: number, ending?: 'close' | 'leave' | 'throw'): Promise<unknown> {
  return inWorker({ queue, item, ending }, (data, { open }) => {
    const { queue, item, ending } = open(data);
    if ('send' in queue) queue.send(item);
    else queue.push(item);
    if (ending === 'throw') throw new Error('a bug');
    if (ending) queue[ending]();
  }).catch(() => {});
}

test.for([
  ['a channel', () => channel({ requireClose: true }), undefined],
  ['a ring that withholds items', () => ring({ algorithm: 'spsc-batched', requireClose: true }), undefined],
  ['a typed ring', () => ring({ type: Float64Array, requireClose: true }) as unknown as Ring, 'throw'],
] as const)(
  'the consumer of %s throws after the last item of a producer that left it open',
  async ([, make, ending]) => {
    const queue = make();
    const items = queue.values();
    await produce(queue, 7, ending);
    expect((await items.next()).value).toBe(7);
    await expect(items.next()).rejects.toMatchObject(UNCLOSED);
  },
);

test('a producer that fails before its first item counts too', async () => {
  const queue = channel({ requireClose: true });
  const fails = inWorker(queue, (queue, { open }) => {
    open(queue);
    throw new Error('a bug');
  });
  await Promise.all([
    expect(fails).rejects.toThrow('a bug'),
    expect(queue.receiveAsync()).rejects.toMatchObject(UNCLOSED),
  ]);
});

test('only the last producer must close, and one that has left does not count', async () => {
  const queue = channel({ producers: 2, requireClose: true });
  await produce(queue, 1);
  await produce(queue, 2, 'leave');
  await inWorker(queue, (queue, { open }) => void open(queue));
  await produce(queue, 3, 'close');
  expect([...queue]).toEqual([1, 2, 3]);
});

test.for([
  ['a channel', () => channel({ requireClose: 'strict' })],
  ['a ring', () => ring({ requireClose: 'strict' })],
  ['a typed ring', () => ring({ type: Float64Array, requireClose: 'strict' })],
] as const)("with 'strict', a worker that opens %s and returns counts as a producer", async ([, make]) => {
  const queue = make();
  await inWorker(queue, (queue, { open }) => void open(queue));
  await expect(queue.values().next()).rejects.toMatchObject(UNCLOSED);
});

test.for([true, 'strict'] as const)(
  "a worker that is terminated before its first item counts only with 'strict': %s",
  async (requireClose) => {
    const queue = channel({ requireClose });
    const worker = start(queue, (queue, { open }) => {
      open(queue);
      setInterval(() => {}, 1000);
    });
    await once(worker, 'message');
    await worker.terminate();
    expect(queue.closed).toBe(requireClose === 'strict');
  },
);

test("with 'strict', the creator, a consumer and a worker that has left do not count", async () => {
  const queue = open(await inWorker(0, (_, { channel }) => channel({ requireClose: 'strict' })));
  await inWorker(queue, (queue, { open }) => open(queue).tryReceive());
  await inWorker(queue, (queue, { open }) => open(queue).leave());
  await produce(queue, 1, 'close');
  expect([...queue]).toEqual([1]);
});

test('the option is checked', () => {
  expect(() => channel({ requireClose: 1 as never })).toThrow('true or false');
});
