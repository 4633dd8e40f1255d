import { expect, onTestFinished, test, vi } from 'vitest';
import { TASKS } from '../../bench/programs/libraries/tasks.ts';
import { MIN_STEPS, trial } from '../../bench/programs/libraries/trial.ts';

const integers = TASKS.find(({ name }) => name === 'integers')!;
const ALL = new Int32Array(MIN_STEPS * integers.step).map((_, index) => index);

/** Delivers the items through one reused array, in batches that do not end where the warm-up does. */
function deliver(items: Int32Array, task = integers, beforeBatch = () => {}): Promise<number> {
  const popped = new Int32Array(1000);
  return trial(
    task,
    async (_count, take) => {
      for (let first = 0; first < items.length; first += popped.length) {
        const batch = items.subarray(first, first + popped.length);
        popped.set(batch);
        beforeBatch();
        take.batch(popped, batch.length);
      }
    },
    MIN_STEPS,
  );
}

test('batches are checked without a call per item, and timed from the one that ends the warm-up', async () => {
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  onTestFinished(() => clock.mockRestore());
  const isCorrect = vi.fn();
  const perSecond = await deliver(ALL, { ...integers, isCorrect }, () => {
    nowMs += 1000;
  });
  expect(perSecond).toBe(1024);
  expect(isCorrect).not.toHaveBeenCalled();
});

test.each([
  ['a wrong first item', ALL.with(1000, 7), 'the batch from result 1000 is wrong'],
  ['a wrong last item', ALL.with(-1, 7), 'the batch from result 4000 is wrong'],
  ['a missing item', ALL.subarray(0, -1), 'expected 4096 results, found 4095'],
])('batches with %s have no speed', async (_case, items, message) => {
  await expect(deliver(items)).rejects.toThrow(message);
});
