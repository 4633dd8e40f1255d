import { barrier, open } from '../../../src/library/index.ts';
import { twoThreads } from './_two-threads.ts';

await twoThreads(
  () => barrier(2),
  ({ shared }) => {
    for (const phase = open(shared); ; ) phase.wait();
  },
  ({ shared, count }) => {
    const phase = open(shared);
    for (let i = 0; ; i++) {
      phase.wait();
      if (i % 1024 === 0) count(1024);
    }
  },
);
