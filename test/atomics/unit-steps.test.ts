import { afterEach, expect, test, vi } from 'vitest';
import { stepsForUnit } from '../../src/atomics/unit-steps.ts';

afterEach(() => vi.restoreAllMocks());

test.for([20_000, 2_048_000])('a slow start of the trial does not shorten a unit of %d ns', (ns) => {
  // A probe has 8,192 steps, so a step takes 2 ns in the first 400 µs, and then 1 ns.
  let nowNs = 0n;
  vi.spyOn(process.hrtime, 'bigint').mockImplementation(() => {
    nowNs += nowNs < 400_000n ? 16_384n : 8192n;
    return nowNs;
  });
  expect(stepsForUnit(ns)).toBe(ns);
});
