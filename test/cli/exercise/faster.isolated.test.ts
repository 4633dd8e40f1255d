/** `exercise --faster --machine`. course/challenge/answers.slow.test.ts grades and simulates a whole challenge. */

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
// The mock must load before the command, whose module hooks would load the original.
import '../../../src/lab/measure/compile-plan.ts';
import exercise from '../../../src/cli/exercise/exercise.ts';
import { runChallenge } from '../../../src/cli/exercise/faster.ts';
import { Output } from '../../../src/cli/terminal/output.ts';
import { findExercises, withStages } from '../../../src/course/find.ts';
import { hasTwoCores } from '../../../src/course/machine-probes.ts';
import { solvedStub } from '../../../src/course/stub.ts';
import { Workspace } from '../../../src/course/workspace.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { outputOf } from '../in-process.ts';

// A simulation needs no WebAssembly, and compiling the answers takes seconds.
vi.mock('../../../src/lab/measure/compile-plan.ts', () => ({ compilePlan: async () => new Map(), binaryOf() {} }));

test.for([
  [['5.4', '--machine', 'xeon-2s'], /--faster/],
  [['5.4', '--faster', '--machine', 'core:1 pu:2'], /two cores/],
] as const)(
  '--machine needs --faster, two cores, and an effect that the simulator models: %j',
  async ([args, message]) => {
    await expect(outputOf(exercise, ...args)).rejects.toThrow(message);
  },
);

test('a challenge runs on the simulated machine, and its command repeats that', async ({ skip }) => {
  skip(!hasTwoCores(), 'grading a challenge needs two cores');
  const found = (await findExercises()).find(({ exercise: { id } }) => id === '5.4')!;
  const answer = solvedStub({ path: found.solution, text: readFileSync(found.solution, 'utf8') }, null);
  const workspace = new Workspace(temporaryFolder({ [`${found.name}.ts`]: answer }));
  const reports = temporaryFolder();
  // An interrupt after the grading saves the simulation's time, and still leaves a result file.
  const stop = new AbortController();
  const line = (text = '') => text.includes('Passed') && stop.abort();
  const output = Object.assign(new Output(false, stop), { line, handleInterrupts() {} });
  await runChallenge(output, withStages(found, [found.exercise.rungs[0].name]), workspace, {
    machine: 'laptop',
    reports,
  });

  const [file] = globSync('*/*.json', { cwd: reports });
  expect(JSON.parse(readFileSync(join(reports, file), 'utf8'))).toMatchObject({
    machine: { topology: { source: 'synthetic' } },
    request: { machine: 'laptop' },
    command: expect.stringContaining('--machine laptop'),
  });
});
