/** `exercise --faster --machine`. course/challenge/answers.slow.test.ts grades and simulates a whole challenge. */
import { expect, test } from 'vitest';
import exercise from '../../../src/cli/exercise/exercise.ts';
import { planChallenge } from '../../../src/course/challenge/plan.ts';
import { findExercises } from '../../../src/course/find.ts';
import { simulatedHost } from '../../../src/simulate/host.ts';
import { simulatedMachine } from '../../../src/simulate/machine.ts';
import { outputOf } from '../in-process.ts';

test.for([
  [['5.4', '--machine', 'xeon-2s'], /--faster/],
  [['5.4', '--faster', '--machine', 'core:1 pu:2'], /two cores/],
  [['5.1', '--faster', '--machine', 'laptop'], /5\.4 --faster --machine laptop/],
] as const)(
  '--machine needs --faster, two cores, and an effect that the simulator models: %j',
  async ([args, message]) => {
    await expect(outputOf(exercise, ...args)).rejects.toThrow(message);
  },
);

test('a challenge is planned for the simulated machine, and its command repeats that', async () => {
  const found = (await findExercises()).find(({ exercise: { id } }) => id === '5.4')!;
  const host = simulatedHost(simulatedMachine('laptop'), 1);
  const { request } = await planChallenge(
    found,
    found.exercise.challenge!,
    { current: found.solution },
    host,
    'laptop',
  );
  expect(request).toMatchObject({ machine: 'laptop', choice: { isSimulated: true }, budgetS: null });
  expect(request.command).toContain('--machine laptop');
});
