/** The baseline of `team()` and `pool()`. */
import type { CallSpec, i32, Words } from '../../src/contract.ts';
import { LOOP_FIELDS } from './_loop.ts';
import { steps } from './_steps.ts';

export async function request(words: Words, self: i32, length: i32): Promise<i32> {
  return steps(0, length) + 1;
}

export default {
  ...LOOP_FIELDS,
  name: 'plain-loop',
  title: 'A loop on one thread',
  callee: 'same-thread',
  useWhen: 'a loop is too short to divide',
  request,
} satisfies CallSpec;
