import { expect, test } from 'vitest';
import { isAcceptable } from '../../bench/programs/idioms.ts';

test.for([
  [125, true],
  [80, true],
  [135, false],
  [75, false],
] as const)('%i ns against 100 passes: %s', ([labNs, passes]) => {
  expect(isAcceptable({ name: 'row', labNs, plainNs: 100 })).toBe(passes);
});
