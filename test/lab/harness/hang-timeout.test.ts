import { expect, test } from 'vitest';
import { hangTimeoutMs } from '../../../src/lab/harness/hang-timeout.ts';

test.for([
  ['a usual machine', 50, 0, 5000],
  ['a usual machine with 64 MiB to set up', 50, 64, 8200],
  ['an emulated machine', 3000, 0, 60_000],
  ['an emulated machine with 64 MiB to set up', 3000, 64, 98_400],
  ['a machine that hardly moves', 100_000, 0, 120_000],
] as const)('the timeout on %s', ([, startMs, mebibytes, timeoutMs]) => {
  expect(hangTimeoutMs(startMs, mebibytes)).toBe(timeoutMs);
});
