/** A counter is exact at the edges of 32 bits and up to ±2⁵³, and says so when it cannot be. */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { barrier, counter } from '../../src/library/index.ts';
import { inWorker } from './in-worker.ts';

const MAX_EXACT = 2 ** 53;
const EDGES = [2 ** 24, 2 ** 30, 2 ** 31, 2 ** 32, 2 ** 52].flatMap((edge) => [edge - 1, edge, edge + 1]);
const amounts = fc.constantFrom(...[1, ...EDGES, MAX_EXACT - 1, MAX_EXACT].flatMap((amount) => [amount, -amount]));

describe.for(['per-thread', 'fetch-add', 'striped'])('with %s', (algorithm) => {
  test('every generated sum is exact, or a RangeError', () => {
    const isExact = fc.property(fc.array(fc.tuple(amounts, fc.constantFrom(1, 2, 5))), (steps) => {
      const count = counter({ threads: 2, algorithm });
      let sum = 0n;
      for (const [amount, times] of steps) {
        for (let time = 0; time < times; time++) count.add(amount);
        sum += BigInt(amount) * BigInt(times);
        if (-MAX_EXACT <= sum && sum <= MAX_EXACT) expect(count.value).toBe(Number(sum));
        else expect(() => count.value).toThrow(`value is ${sum},`);
      }
    });
    fc.assert(isExact, { seed: 192, numRuns: 100 });
  });

  test.for([1, -1])('the limit of an amount and of the sum is %i × 2^53', (sign) => {
    const count = counter({ algorithm });
    expect(() => count.add(sign * (MAX_EXACT + 2))).toThrow('Expected an integer');
    count.add(sign * MAX_EXACT);
    expect(count.value).toBe(sign * MAX_EXACT);
    count.add(sign);
    expect(() => count.value).toThrow(expect.objectContaining({ code: 'ERR_CROSSCORE_OUT_OF_RANGE' }));
  });

  test('threads that all have their seats before any of them adds much stay exact', async () => {
    const count = counter({ threads: 3, algorithm });
    const seated = barrier(3);
    const addInWorker = () =>
      inWorker({ count, seated }, (shared, { open }) => {
        const own = open(shared.count);
        own.add(1);
        open(shared.seated).wait();
        for (let time = 0; time < 1000; time++) own.add(2 ** 20);
      });
    await Promise.all([addInWorker(), addInWorker(), addInWorker()]);
    expect(count.value).toBe(3 + 3000 * 2 ** 20);
  });

  test('the checkpoints of the last of five threads count', async () => {
    const count = counter({ threads: 5, algorithm });
    const seated = barrier(5);
    const addInWorker = () =>
      inWorker({ count, seated }, (shared, { open }) => {
        const own = open(shared.count);
        own.add(1);
        open(shared.seated).wait();
        own.add(2 ** 40);
      });
    await Promise.all(Array.from({ length: 5 }, addInWorker));
    expect(count.value).toBe(5 + 5 * 2 ** 40);
  });

  test.for([1, -1])('small additions of three threads add up beyond %i × 2^31', async (sign) => {
    const count = counter({ threads: 3, algorithm });
    const step = sign * 2 ** 20;
    for (let time = 0; time < 1000; time++) count.add(step);
    const addInWorker = () =>
      inWorker({ count, step }, ({ count, step }, { open }) => {
        for (let time = 0; time < 1000; time++) open(count).add(step);
      });
    await Promise.all([addInWorker(), addInWorker()]);
    expect(count.value).toBe(3000 * step);
  });
});
