import { expect, test } from 'vitest';
import { barrier, channel, counter, latch, mutex, ring } from '../../src/library/index.ts';
import { inWorker } from './in-worker.ts';

test('a thread that has left has no place any more, and another one can have it', async () => {
  const places = {
    jobs: ring(),
    texts: channel(),
    lock: mutex({ threads: 1 }),
    total: counter({ threads: 1 }),
    step: barrier(1),
  };
  const use = ({ jobs, texts, lock, total, step }: typeof places) => [
    () => jobs.push(1),
    () => texts.send('a'),
    () => lock.run(() => {}),
    () => total.add(),
    () => step.wait(),
  ];
  for (const call of use(places)) call();
  for (const place of Object.values(places)) place.leave();
  const [taken, tried] = [latch(1), latch(1)];
  const worker = inWorker({ ...places, taken, tried }, (data, { open }) => {
    const { jobs, texts, lock, total, step, taken, tried } = open(data);
    jobs.push(1);
    texts.send('a');
    lock.run(() => {});
    total.add();
    step.wait();
    taken.countDown();
    tried.wait();
  });
  await Promise.race([taken.waitAsync(), worker]);
  for (const call of use(places)) expect(call).toThrow(/^Only 1|thread limit of 1|^The barrier/);
  tried.countDown();
  await worker;
  for (const call of use(places)) call();
  expect(places.total.value).toBe(3);
});
