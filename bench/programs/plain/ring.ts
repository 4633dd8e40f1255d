import { open, ring } from '../../../src/library/index.ts';
import { twoThreads } from './_two-threads.ts';

await twoThreads(
  () => ring(),
  ({ shared }) => {
    const numbers = open(shared);
    for (let i = 0; ; i++) numbers.push(i);
  },
  ({ shared, count }) => {
    const numbers = open(shared);
    for (let i = 0; ; i++) {
      if (numbers.pop() !== i) throw new Error('An item is out of order.');
      if (i % 4096 === 0) count(4096);
    }
  },
);
