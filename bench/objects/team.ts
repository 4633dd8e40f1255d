/** `team()` as a subject. The loop is a sum, so that its result proves it complete. */
import type { CallSpec, i32, Words } from '../../src/contract.ts';
import { type Team, team } from '../../src/library/index.ts';
import { kept, LOOP_FIELDS, STEPS } from './_loop.ts';
import { calibrate } from './_pool.ts';

// A calibration on the team's own threads would slow its short loops.
export { calibrate };

const CALLS_PER_THREAD = 16;

let members: Team | undefined;

export async function request(words: Words, self: i32, length: i32): Promise<i32> {
  members ??= await kept('team', (threads) => team(STEPS, { threads }));
  const grain = Math.ceil((length + 1) / (CALLS_PER_THREAD * members.threads));
  return members.sum('steps', { to: length, grain }) + 1;
}

export default {
  ...LOOP_FIELDS,
  peer: { ...LOOP_FIELDS.peer, source: 'src/library/team/team.ts' },
  name: 'team()',
  title: 'The library’s team(): fork and join, with work stealing',
  callee: 'other-thread',
  useWhen: 'a program loops over shared arrays',
  calibrate,
  request,
} satisfies CallSpec;
