import { getEventListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, expectTypeOf, onTestFinished, test, vi } from 'vitest';
import { channel, mutex, ring, select } from '../../src/library/index.ts';
import { inWorker } from './in-worker.ts';

test('every item of several queues arrives once and in order, until all are closed', async () => {
  const queues = [channel<number>({ capacity: 256 }), ring({ capacity: 4 }), ring({ type: Float64Array })] as const;
  const senders = queues.map((queue) =>
    inWorker(queue, async (queue, { open }) => {
      const mine = open(queue);
      for (let i = 0; i < 500; i++) {
        if ('send' in mine) mine.send(i);
        else mine.push(i);
        if (i % 25 === 0) await new Promise((resolve) => setTimeout(resolve, 1));
      }
      mine.close();
    }),
  );
  const received: number[][] = [[], [], []];
  for (let next = await select(queues); next; next = await select(queues)) received[next.index].push(next.value);
  await Promise.all(senders);
  expect(received).toEqual(Array(3).fill(Array.from({ length: 500 }, (_, i) => i)));
});

test('takes one item when several arrive while it waits', async () => {
  const queues = [channel(), channel(), channel()];
  const selected = select(queues);
  await sleep(2);
  for (const [i, queue] of queues.entries()) queue.send(i);
  const { index, value } = (await selected)!;
  await sleep(2);
  expect(value).toBe(index);
  expect(queues.map((queue) => queue.tryReceive())).toEqual([0, 1, 2].with(index, undefined as never));
});

test('a queue that is never empty does not starve another', async () => {
  const [busy, rare] = [ring(), ring()];
  busy.pushMany(new Int32Array(100));
  rare.push(7);
  while ((await select([busy, rare]))!.index === 0);
  expect([rare.size, busy.size > 0]).toEqual([0, true]);
});

test('an earlier call gets the first item', async () => {
  const jobs = channel();
  const earlier = jobs.receiveAsync();
  await sleep(2);
  jobs.sendMany(['first', 'second']);
  expect(await Promise.all([select([jobs]), earlier])).toEqual([{ index: 0, value: 'second' }, 'first']);
});

test('pending calls get the items in the order in which they began', async () => {
  const [jobs, idle] = [channel(), channel()];
  const calls = [];
  for (const call of [() => select([jobs, idle, jobs]), () => jobs.receiveAsync(), () => select([idle, jobs])]) {
    calls.push(call());
    await sleep(2);
  }
  jobs.sendMany([1, 2, 3]);
  expect(await Promise.all(calls)).toMatchObject([{ value: 1 }, 2, { value: 3 }]);
});

test('a call keeps its place while it lets the event loop take a turn', async () => {
  const jobs = channel();
  // The clock is read on every eighth call, so one of these rounds finds that a turn is due.
  for (let round = 0; round < 16; round++) {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2); // has no partner: it only blocks the event loop
    const calls = [select([jobs]), jobs.receiveAsync()];
    jobs.sendMany([1, 2]);
    expect(await Promise.all(calls)).toMatchObject([{ value: 1 }, 2]);
  }
});

test('a loop does not repeat its waits at idle queues', async () => {
  const queues = Array.from({ length: 32 }, () => ring());
  const waitAsync = vi.spyOn(Atomics, 'waitAsync');
  onTestFinished(() => waitAsync.mockRestore());
  for (let item = 0; item < 50; item++) {
    setTimeout(() => queues[0].push(item));
    expect(await select(queues)).toEqual({ index: 0, value: item });
  }
  // A tick of the watchdog between two calls ends them all.
  expect(waitAsync.mock.calls.length).toBeLessThan((50 * queues.length) / 2);
});

test('takes nothing after an abort, and leaves no listener', async () => {
  const queues = [channel(), channel()];
  const controller = new AbortController();
  const selected = select(queues, { signal: controller.signal });
  await sleep(2);
  controller.abort('enough');
  for (const queue of queues) queue.send(1);
  await expect(selected).rejects.toBe('enough');
  await expect(select(queues, { signal: controller.signal })).rejects.toBe('enough');
  await sleep(2);
  expect(queues.map((queue) => queue.tryReceive())).toEqual([1, 1]);
  expect(getEventListeners(controller.signal, 'abort')).toEqual([]);
});

test('rejects for an aborted channel, and then takes nothing from the others', async () => {
  const [failed, other] = [channel(), channel()];
  const selected = select([failed, other]);
  await sleep(2);
  failed.abort('disk full');
  await expect(selected).rejects.toMatchObject({ code: 'ERR_CROSSCORE_ABORTED' });
  other.send(1);
  await sleep(2);
  expect(other.tryReceive()).toBe(1);
});

test('the index tells the type of the value', async () => {
  const texts = channel<string>();
  texts.send('a');
  const next = (await select([texts, ring()]))!;
  if (next.index === 0) expectTypeOf(next.value).toEqualTypeOf<string>();
  else expectTypeOf(next.value).toEqualTypeOf<number>();
  expect(next).toEqual({ index: 0, value: 'a' });
});

test('needs an array of opened queues', async () => {
  expect(await select([])).toBeUndefined();
  for (const wrong of [channel(), [mutex()], [{ ...channel() }], [null]])
    await expect(select(wrong as never)).rejects.toThrow('needs an array of channels or rings');
});
