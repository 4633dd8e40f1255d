import { type Counter, counter, open } from '../../../src/library/index.ts';
import { type Thread, twoThreads } from './_two-threads.ts';

function add({ shared, count }: Thread<Counter>): never {
  const total = open(shared);
  for (let i = 0; ; i = (i + 1) | 0) {
    total.add(1);
    if ((i & 65_535) === 0) count(65_536);
  }
}

await twoThreads(() => counter(), add, add);
