/** 200 ns inside the lock, and 1 µs outside. */
import { type Mutex, mutex, open } from '../../../src/library/index.ts';
import { type Thread, twoThreads } from './_two-threads.ts';

const state = Int32Array.of(1);

function compute(steps: number): void {
  let x = state[0];
  for (let i = 0; i < steps; i++) x = (Math.imul(x, x) + 12_345) | 0;
  state[0] = x;
}

function stepsPerMicrosecond(): number {
  let shortestMs = Number.POSITIVE_INFINITY;
  for (let i = 0; i < 2000; i++) {
    const startMs = performance.now();
    compute(20_000);
    shortestMs = Math.min(shortestMs, performance.now() - startMs);
  }
  return Math.round(20 / shortestMs);
}

function contend({ shared, count }: Thread<{ lock: Mutex; sum: Int32Array }>): never {
  const { lock, sum } = open(shared);
  const outside = stepsPerMicrosecond();
  const inside = Math.round(outside / 5);
  for (let i = 0; ; i++) {
    lock.lock();
    const before = sum[0]; // plain: under the lock, as is the store
    compute(inside);
    sum[0] = before + 1;
    lock.unlock();
    compute(outside);
    if (i % 1024 === 0) count(1024);
  }
}

await twoThreads(() => ({ lock: mutex(), sum: new Int32Array(new SharedArrayBuffer(4)) }), contend, contend);
