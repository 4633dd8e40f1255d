import fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Entry, Queue } from '../../src/library/waiting/queue.ts';

test('a queue has the order of an array under any pushes, removals and moves', () => {
  const steps = fc.array(fc.tuple(fc.constantFrom('push', 'remove', 'moveToBack'), fc.nat()), { size: 'medium' });
  fc.assert(
    fc.property(steps, (steps) => {
      const queue = new Queue<number>();
      const entries: Entry<number>[] = [];
      let model: number[] = [];
      for (const [step, pick] of steps) {
        const value = step === 'push' || entries.length === 0 ? entries.length : pick % entries.length;
        if (value === entries.length) entries.push(queue.push(value));
        if (step !== 'push') queue[step](entries[value]);
        model = model.filter((other) => other !== value).concat(step === 'remove' ? [] : value);
      }
      for (const value of model) {
        expect(queue.first?.value).toBe(value);
        queue.remove(entries[value]);
      }
      expect(queue.first).toBeUndefined();
    }),
  );
});
