/** The stepper below a counterexample checks the grader's rules, or gives no verdict. */
import { expect, test } from 'vitest';
import { unjudged } from '../../src/check/play/page/message.ts';
import { storyText } from '../../src/course/story-text.ts';
import { expectNoAcquittal, stepperOf } from './stepper.ts';
import { exerciseOf, withFailure } from './variants.ts';

async function attempt(id: string, mistake: string) {
  const { exercise } = await exerciseOf(id);
  const { replace, rung } = exercise.mistakes.find(({ name }) => name === mistake)!;
  return withFailure(id, { replace }, new RegExp(`^${rung}$`), (failed) => ({
    ...stepperOf(exercise, failed!)!,
    trace: storyText(failed!.story!, 100).join('\n'),
  }));
}

test.for([
  ['5.1', 'atomic load and atomic store', true],
  ['5.4', 'takes no ticket while the lock is held', true],
  ['5.4', 'tests and sets in two steps', false],
] as const)('%s, %s: the page only steps: %s', async ([id, mistake, onlySteps]) => {
  const stepper = await attempt(id, mistake);
  expectNoAcquittal(stepper, mistake);
  expect(stepper.data.onlySteps).toBe(onlySteps);
});

test('a lost update ends without praise, and its trace gives no result to an addition', async () => {
  const { session, trace } = await attempt('5.1', 'ignores that the exchange failed');
  expect(session.hasEnded).toBe(true);
  expect(unjudged(session)).toEqual({ mood: 'calm', text: expect.stringContaining('does not judge') });
  expect(trace).toContain('cas COUNT fails: 1, not 0');
  expect(trace.match(/^ +add returns$/gm)).toHaveLength(2);
  expect(trace).not.toMatch(/returns \d/);
});
