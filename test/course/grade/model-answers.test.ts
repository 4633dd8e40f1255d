/** The answers to a lab's open questions reach the marking sheet, and no student before they should. */
import { expect, test } from 'vitest';
import { discussionsIn, labHandout } from '../../../src/course/grade/handout-questions.ts';
import { labsWithQuestions } from '../../../src/course/predict/find.ts';
import { roundsOf } from '../../../src/course/predict/handout.ts';
import { withoutAnswers } from '../../../src/course/without-answers.ts';

const HANDOUT = `# Lab

## Open

Explain what you see:

- Why is it slow?
- Why is it fair?

<details><summary>Why</summary>

- The line *moves*.
- It has
  a queue.

</details>

## Predict

Run it.

1. How slow?

**Look** at the table.
`;

test.for(labsWithQuestions())('each open question of %s has a model answer', async (lab) => {
  const { questions } = await labHandout(lab);
  const unanswered = questions.filter(({ label, modelAnswer }) => label.startsWith('Explain (') && modelAnswer === '');
  expect(unanswered.map(({ label }) => label)).toEqual([]);
});

test('the answers follow the order of the questions, which stay as they are without them', () => {
  const [{ questions, modelAnswers }] = discussionsIn(HANDOUT, 'lab/a');
  expect(modelAnswers).toEqual(['The line moves.', 'It has a queue.']);
  expect(discussionsIn(withoutAnswers(HANDOUT), 'lab/a')).toEqual([{ questions, modelAnswers: [] }]);
});

test('a round of predictions does not begin with the sections before it', () => {
  expect(roundsOf(HANDOUT).map(({ intro }) => intro)).toEqual([['Run it.']]);
});
