import { expect, test } from 'vitest';
import { barrier } from '../../src/library/index.ts';
import { inWorker } from './in-worker.ts';

test('threads that block and one that does not pass together, and see what all have written', async () => {
  const step = barrier(3);
  const rounds = new Int32Array(new SharedArrayBuffer(12));
  const workers = [0, 1].map((self) =>
    inWorker({ step, rounds, self }, ({ step, rounds, self }, { open }) => {
      const mine = open(step);
      let early = 0;
      for (let round = 1; round <= 100; round++) {
        rounds[self] = round; // plain, as all here: the barrier orders it
        mine.wait();
        if (rounds.some((other) => other !== round)) early++;
        mine.wait();
      }
      return early;
    }),
  );
  for (let round = 1; round <= 100; round++) {
    rounds[2] = round;
    if (round % 2 === 0) step.wait();
    else await step.waitAsync();
    expect([...rounds]).toEqual([round, round, round]);
    await step.waitAsync();
  }
  expect(await Promise.all(workers)).toEqual([0, 0]);
});

test('misuse is an error', async () => {
  const alone = barrier(1);
  alone.wait();
  await alone.waitAsync();
  await expect(inWorker(alone, (alone, { open }) => open(alone).wait())).rejects.toThrow('for 1 threads');
  const step = barrier(2);
  const first = step.waitAsync();
  expect(() => step.wait()).toThrow('already waiting at the barrier');
  await expect(step.waitAsync()).rejects.toThrow('already waiting at the barrier');
  await inWorker(step, (step, { open }) => open(step).wait());
  await first;
  expect(() => barrier(0)).toThrow('threads');
});

test('threads that take turns are told to call leave(), which lets the next one in', async () => {
  const step = barrier(1);
  const meet = () => inWorker(step, (step, { open }) => open(step).wait());
  step.wait();
  await expect(meet()).rejects.toThrow('leave()');
  step.leave();
  expect(await meet()).toBe(true);
});
