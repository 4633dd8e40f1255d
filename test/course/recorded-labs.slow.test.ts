/** The course's page shows the recorded tables and charts that each lab's handout refers to. */
import { expect, test } from 'vitest';
import { recordedRuns } from '../../src/cli/exercise/recorded-runs.ts';
import { readRun } from '../../src/cli/lab/gallery.ts';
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
  const answers = rounds.flatMap(({ questions }) => questions);
  expect(answers.filter(({ recorded }) => recorded.startsWith('Not measured'))).toEqual([]);
  expect(discussions).toHaveLength(readText(questions.handout).split(/Explain\s+what\s+you\s+see/).length - 1);
  const open = discussions.flatMap(({ questions }) => questions.map((asked) => expect.objectContaining(asked)));
  expect((await labHandout(lab)).questions).toEqual(expect.arrayContaining(open));
});

test('each figure says what it measures, and has the values that the questions ask for', async () => {
  const figures = async (lab: string, ids: string) =>
    (await recordedFigures(`## Predict\n\n<!-- recorded: ${ids} -->`, await recordedRuns(lab), 'round')).html;
  expect(await figures('locks', 'simulated:table:curve')).toMatch(/<h3>[^<]*per second[^<]*simulated/);
  expect(await figures('counters', 'table:workloads')).toMatch(/<h3>[^<]*time per operation[^<]*WebAssembly/);
  expect(await figures('ringbuf', 'table:techniques')).toContain('spsc-padded (padded indices)');
  expect(await figures('ringbuf', 'round-trip/percentiles')).toMatch(/in JavaScript.*median time per round trip/s);
  expect(await figures('locks', 'contended/strategies')).toMatch(/time per acquisition.*ticket in WebAssembly/s);
});

test('a question that needs more CPUs than the real run had is answered by the simulated run', async () => {
  const questions = await questionsOf('counters');
  const runs = await recordedRuns('counters');
  const { rounds } = await recordedLab(questions, runs, new Handouts(new Map()), true);
  expect(rounds.at(-1)?.questions.map(({ recorded }) => recorded)).toEqual([
    expect.stringMatching(/x slower.*simulated/),
    expect.stringMatching(/x faster.*simulated/),
  ]);
});

test('a wait that outlasted its trial is shown as a lower bound', async () => {
  const { record } = await readRun('reports/gallery/zen3-kvm-2c/locks.json.gz');
  const runs = { ...(await recordedRuns('locks')), real: record };
  const { rounds } = await recordedLab(await questionsOf('locks'), runs, new Handouts(new Map()), true);
  const answers = rounds.flatMap(({ questions }) => questions.map(({ recorded }) => recorded));
  expect(answers).toContainEqual(expect.stringMatching(/^≥ \d/));
});

test.for(['table:none', 'none/strategies', 'contended/none', 'contended', 'simulated:none/fairness'])(
  'a reference to the absent figure %s is an error',
  async (id) => {
    const figures = recordedFigures(`## Predict\n\n<!-- recorded: ${id} -->`, await recordedRuns('locks'), 'round');
    await expect(figures).rejects.toThrow(`refers to ${id}, which the recorded run lacks`);
  },
);
