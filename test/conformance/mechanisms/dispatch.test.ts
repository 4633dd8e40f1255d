import { expect, test } from 'vitest';
import { algorithm } from './algorithms.ts';
import { Stepper } from './stepper.ts';

test.for([
  { name: 'sequential', units: 8, firsts: [0], taken: 8 },
  { name: 'static-split', units: 9, firsts: [0], taken: 5 },
  { name: 'shared-index', units: 4, firsts: [0, 1, 2, 3], taken: 4 },
  // Each chunk is a quarter of the remaining units.
  { name: 'guided', units: 16, firsts: [0, 4, 7, 9, 10, 11, 12, 13, 14, 15], taken: 16 },
  // After its own units, the thread steals the upper half of those that the other has left.
  { name: 'range-stealing', units: 8, firsts: [0, 1, 2, 3, 6, 7, 5, 4], taken: 8 },
  // The dispatcher has put units 1 and 2 into the other thread's ring.
  { name: 'ring-per-worker', units: 9, firsts: [0, 3, 4, 5, 6, 7, 8], taken: 7 },
])('$name gives a thread $taken of $units units while the other is idle', ({ name, units, ...expected }) => {
  const job = new Stepper(algorithm(name), { threads: 2 });
  job.complete('start', units);
  const firsts: number[] = [];
  let taken = 0;
  for (let call = 0; call <= units; call++) {
    const length = job.complete('take', 0, 0).result!;
    if (length > 0) firsts.push(job.items[0]);
    taken += length;
  }
  expect({ firsts, taken }).toEqual(expected);
});
