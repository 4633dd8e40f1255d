import { expect, test } from 'vitest';
import { exerciseFolders, exerciseIn } from '../../src/course/find.ts';
import { mutantsOf } from '../../src/course/mutants/generate.ts';
import { gradeMutants } from '../../src/course/mutants/grade.ts';

const TEXT = `const LIMIT = 3;
export function f(a: number, b: number): number {
  // #hole the smaller one
  if (a < b) return Math.min(a, LIMIT);
  // #end
  return (a as number) /* - */ - b;
}
`;

test('mutants change one thing inside a function, and know whether the learner writes it', () => {
  const mutants = mutantsOf({ path: 'f.ts', text: TEXT }, 'program');
  expect(mutants.map(({ line, after, isInHole }) => [line, after, isInHole])).toEqual([
    [4, 'if (true) return Math.min(a, LIMIT);', true],
    [4, 'if (false) return Math.min(a, LIMIT);', true],
    [4, 'a <= b', true],
    [4, 'a >= b', true],
    [4, 'Math.max(a, LIMIT)', true],
    [4, '(a)', true],
    [4, '(LIMIT)', true],
    [6, '(a as number) + b', false],
  ]);
  expect(mutants[2].text).toBe(TEXT.replace('a < b', 'a <= b'));
});

test('the grader of the first exercise kills the mutant that does not send, and a solution that fails is an error', async () => {
  const found = await exerciseIn(exerciseFolders()[0]);
  const graded = await Array.fromAsync(gradeMutants(found));
  const silent = graded.find(({ before, after, isInHole }) => isInHole && before.includes('send(') && after === ';');
  expect(silent?.fate.kind).toBe('killed');
  await expect(gradeMutants({ ...found, solution: found.handout }).next()).rejects.toThrow('does not pass');
});
