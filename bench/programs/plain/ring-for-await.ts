import { open, ring } from '../../../src/library/index.ts';
import { twoThreads } from './_two-threads.ts';

await twoThreads(
  () => ring(),
  ({ shared }) => {
    const numbers = open(shared);
    for (let i = 0; ; i++) numbers.push(i);
  },
  async ({ shared, count }) => {
    let i = 0;
    for await (const number of open(shared)) {
      if (number !== i) throw new Error('An item is out of order.');
      if (++i % 4096 === 0) count(4096);
    }
  },
);
