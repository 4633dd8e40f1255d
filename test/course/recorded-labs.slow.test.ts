/** The course's page shows the recorded tables and charts that each lab's handout refers to. */
import { expect, test } from 'vitest';
import { recordedRuns } from '../../src/cli/exercise/recorded-runs.ts';
import { Handouts } from '../../src/course/browser/write/handouts.ts';
import { recordedFigures } from '../../src/course/browser/write/recorded-figures.ts';
import { recordedLab } from '../../src/course/browser/write/recorded-lab.ts';
import { labHandout } from '../../src/course/grade/handout-questions.ts';
import { labsWithQuestions, questionsOf } from '../../src/course/predict/find.ts';
import { readText } from '../../src/io/user-file.ts';

test.for(labsWithQuestions())('the gallery has the figures of %s, and the sheet its open questions', async (lab) => {
  const questions = await questionsOf(lab);
  const handouts = new Handouts(new Map([[questions.handout, `lab/${lab}`]]));
  const { rounds, discussions } = await recordedLab(questions, await recordedRuns(lab), handouts, true);
  for (const { html } of [...rounds, ...discussions]) expect(html).toMatch(/<table|<canvas/);
  expect(discussions).toHaveLength(readText(questions.handout).split(/Explain\s+what\s+you\s+see/).length - 1);
  const open = discussions.flatMap(({ questions }) => questions.map((asked) => expect.objectContaining(asked)));
  expect((await labHandout(lab)).questions).toEqual(expect.arrayContaining(open));
});

test.for(['table:none', 'none/strategies', 'contended/none', 'contended', 'simulated:none/fairness'])(
  'a reference to the absent figure %s is an error',
  async (id) => {
    const figures = recordedFigures(`## Predict\n\n<!-- recorded: ${id} -->`, await recordedRuns('locks'), 'round');
    await expect(figures).rejects.toThrow(`refers to ${id}, which the recorded run lacks`);
  },
);
