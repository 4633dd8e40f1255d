import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { gatherWritten } from '../../../src/cli/exercise/grade-written.ts';
import { exerciseFolders, exerciseIn, type FoundExercise } from '../../../src/course/find.ts';
import { carryMarks, type MarkedSheet } from '../../../src/course/grade/carry-marks.ts';
import { classFiles } from '../../../src/course/grade/class-files.ts';
import { exerciseHandout, type Handout, labHandout } from '../../../src/course/grade/handout-questions.ts';
import { markingPage } from '../../../src/course/grade/marking-page.ts';
import { markingSheet } from '../../../src/course/grade/marking-sheet.ts';
import { markingCsv } from '../../../src/course/grade/marking-table.ts';
import { markTotals } from '../../../src/course/grade/marking-totals.ts';
import { starterFiles } from '../../../src/course/starter.ts';
import { answerKey, labPrediction, questionKey, writtenIn } from '../../../src/course/written-answers.ts';
import { predictionKeys } from '../../release/questions.ts';
import { folderWith, type Tree, zipOf } from './tree.ts';

const MARKDOWN = `# Mine
## Predict
1. Is \`a < b\`
   *always* true?
## Write
1. A step.
## Explain
2. Why?

<details><summary>Why</summary>

1. No.

</details>
`;

function ownHandout(markdown = MARKDOWN): Handout {
  const handout = join(folderWith({ 'README.md': markdown }), 'README.md');
  return exerciseHandout({ exercise: { id: '20.1', title: 'Mine' }, handout } as FoundExercise);
}

function answered(place: string, question: string, answer: string): Record<string, string> {
  return { [`question/${place}`]: question, [`written/${place}`]: answer };
}

async function sheetFor(tree: Tree, handout: Handout = ownHandout()): Promise<MarkedSheet> {
  const { students } = await classFiles(folderWith(tree), [], false);
  return carryMarks(markingSheet(students, [handout]), []);
}

test('the sheet has only the assignment, every student, and each answer under the question that it answered', async () => {
  const sheet = await sheetFor({
    'a/workspace/page.json': JSON.stringify({
      name: 'Ada',
      ...answered('20.1/Explain 3', 'Removed?', 'gone'),
      ...answered('20.1/Explain 2', 'How?', 'old'),
      ...answered('20.1/Explain 2~2', 'Why?', 'new'),
      ...answered('20.1/Predict 1', 'Is a < b always true?', 'no'),
      ...answered('6.1/Explain 2', 'Why?', 'last week'),
    }),
    'b/page (1).json': `\ufeff${JSON.stringify(answered('20.1/Explain 2', 'How?', 'so'))}`,
    'c.zip': 'cut off',
  });
  const lines = markingCsv(sheet.rows).split('\n').slice(1, -1);
  expect(lines.map((line) => line.split(',').slice(1, 8).join())).toEqual([
    'Predict 1,Is a < b always true?,a,Ada,answered,no,',
    'Predict 1,Is a < b always true?,b,,blank,,',
    'Predict 1,Is a < b always true?,c,,unreadable,,',
    'Explain 2,Why?,a,Ada,answered,new,',
    'Explain 2,Why?,b,,other version,,',
    'Explain 2,Why?,c,,unreadable,,',
    'Explain 2 (other version),How?,a,Ada,answered,old,',
    'Explain 2 (other version),How?,b,,answered,so,',
    'Explain 3 (other version),Removed?,a,Ada,answered,gone,',
  ]);
});

test("a student's text is neither markup nor a formula, and keeps its tabs", async () => {
  const state = { name: '<b>Ada', ...answered('20.1/Explain 2', '<b>How?', '=1\t<b>\r\nx') };
  const sheet = await sheetFor({ 'a/workspace/page.json': JSON.stringify(state) });
  expect(markingPage(sheet)).not.toContain('<b>');
  expect(markingPage(sheet)).toContain('=1\t&lt;b&gt;\nx');
  expect(markingCsv(sheet.rows)).toContain(`"'=1\t<b>\nx"`);
});

test("a lab's predictions from the page and from a workspace are numbered as in the handout", async () => {
  const question = 'What is the shortest distance at which an addition is as cheap as at 256 bytes?';
  const line = (answer: string): string =>
    JSON.stringify({ lab: 'false-sharing', question, part: '', answer, answeredAt: '2026-01-01T00:00:00Z' });
  const tree = {
    'a/workspace/page.json': JSON.stringify({ 'prediction/lab/false-sharing/And at 32 bytes?/': '4' }),
    'b/workspace/predictions.ndjson': `${line('32')}\n${line('64')}\n{"lab": "fal`,
  };
  const [{ questions }] = (await sheetFor(tree, await labHandout('false-sharing'))).sections;
  expect(questions[1].rows.map(({ status }) => status)).toEqual(['blank', 'unreadable']);
  expect(questions.slice(0, 4).map(({ heading, rows }) => [heading, ...rows.map(({ answer }) => answer)])).toEqual([
    ['Predict 1', '', '64'],
    ['Predict 2', '', ''],
    ['Predict 3', '4', ''],
    ['Explain 1–3', '', ''],
  ]);
});

test('the answer to a new question does not overwrite that to the question which it replaced', () => {
  const state = new Map(Object.entries(answered('2.5/Explain 4', 'How?', 'old')));
  const asked = { route: '2.5', label: 'Explain 4', question: 'Why?' };
  const key = answerKey(state, asked);
  state.set(questionKey(key), asked.question).set(key, 'new');
  expect(answerKey(state, asked)).toBe(key);
  expect(writtenIn(state).answers).toEqual([
    { ...asked, question: 'How?', answer: 'old' },
    { ...asked, answer: 'new' },
  ]);
});

test("the key of every lab's prediction gives back its question and part, although both may have slashes", async () => {
  for (const [lab, keys] of Object.entries(await predictionKeys())) {
    const state = new Map(keys.map(([question, part]) => [`prediction/lab/${lab}/${question}/${part}`, '1']));
    expect(writtenIn(state).answers).toMatchObject(
      keys.map(([question, part]) => labPrediction(`lab/${lab}`, question, part)),
    );
  }
});

test('grading again backs up a sheet that it cannot read, and names a resubmission', async () => {
  const state = JSON.stringify({ name: 'Ada' });
  const tree = { 'a/workspace/page.json': state, 'late/workspace/page.json': state };
  const { students } = await classFiles(folderWith(tree), [], false);
  const out = folderWith({ 'marking.csv': 'my marks', 'marking-earlier-1.csv': 'last week' });
  const lines: string[] = [];
  gatherWritten({ columns: 200, colour: false, line: (text = '') => lines.push(text) }, out, students, [ownHandout()]);
  const backups = [1, 2].map((number) => readFileSync(join(out, `marking-earlier-${number}.csv`), 'utf8'));
  expect(backups).toEqual(['last week', 'my marks']);
  expect(lines.join(' ')).toContain('No marks were kept');
  expect(lines.join(' ')).toContain('a and late have the same name, Ada.');
});

test('each question has its model answer, also where the numbers start anew', async () => {
  const modelAnswers = ({ questions }: Handout): string[] => questions.map(({ modelAnswer }) => modelAnswer);
  expect(modelAnswers(ownHandout())).toEqual(['No.', '']);
  const more =
    '## Explain again\n1. How?\n\n<details>\n\n1. *So*.\n\n</details>\n\n## Explain more\nAnd?\n\n<details>Thus.';
  expect(modelAnswers(ownHandout(`${MARKDOWN}\n${more}`))).toEqual(['No.', '', 'So.', 'Thus.']);
  const sheet = await sheetFor({ 'a/workspace/page.json': '{}' }, await labHandout('false-sharing'));
  expect(markingPage(sheet)).toContain('Model answer:</strong> 64 bytes.');
  expect(sheet.rows[3].model_answer).toMatch(/^1\. 64 bytes.*\n2\. .*\n3\. .*\n.*reference machine.*$/);
});

test.for(['workspace/answers.md', 'README.md', 'reports/Week 1.PDF', 'docs/2.5.docx', 'IMG_1.heic', 'ANSWERS'])(
  'the unanswered rows of a student who hands in %s name that file, and need a mark',
  async (path) => {
    const sheet = await sheetFor({
      'a/workspace/page.json': JSON.stringify(answered('20.1/Explain 2', 'Why?', 'so')),
      [`a/${path}`]: 'No.',
      'b.zip': await zipOf({ [path]: 'No.' }),
      'c/': '',
    });
    expect(sheet.rows.map(({ answer }) => answer)).toEqual([
      `a/${path}`,
      `b.zip/${path}`,
      '',
      'so',
      `b.zip/${path}`,
      '',
    ]);
    expect(markTotals(sheet.rows).map(({ unmarked }) => unmarked)).toEqual([2, 2, 0]);
    expect(markingPage(sheet)).toContain(`b.zip/${path}`);
  },
);

test('files that were handed out or generated are not taken for answers', async () => {
  const template = starterFiles([await exerciseIn(exerciseFolders()[0])], 'file:crosscore.tgz');
  const checkout = ['src/cli/crosscore.mjs', 'README.md', 'LICENSE', 'docs/tutorial.md', 'test/old.txt'];
  const generated = ['workspace/progress.json', 'reports/index.html', 'reports/locks/run.html'];
  const paths = [...checkout, ...generated, 'labs/locks/answers.md'];
  const { rows } = await sheetFor({
    'a.zip': await zipOf(Object.fromEntries(template)),
    ...Object.fromEntries(paths.map((path) => [`b/crosscore/${path}`, ''])),
    'Week 1_c_attempt_2026-01-01-10-00-00.txt': 'Name: c',
  });
  expect(rows.slice(0, 3).map(({ answer }) => answer)).toEqual(['', 'b/crosscore/labs/locks/answers.md', '']);
});

test('grade lists an answer file only while its rows need marks', async () => {
  const { students } = await classFiles(folderWith({ 'a/workspace/answers.md': 'No.' }), [], false);
  const { rows } = carryMarks(markingSheet(students, [ownHandout()]), []);
  const printed = (mark: string) => {
    const lines: string[] = [];
    const out = folderWith({ 'marking.csv': markingCsv(rows.map((row) => ({ ...row, mark }))) });
    const output = { columns: 200, colour: false, line: (text = '') => lines.push(text) };
    gatherWritten(output, out, students, [ownHandout()]);
    return lines.join(' ');
  };
  expect(printed('')).toContain('answers.md');
  expect(printed('2')).not.toContain('answers.md');
});

test('a file reopens a blank row that got no points, and marks close the total', async () => {
  const blank = await sheetFor({ 'a/workspace/page.json': '{}' });
  const { students } = await classFiles(folderWith({ 'a/workspace/answers.md': 'No.' }), [], false);
  const sheet = markingSheet(students, [ownHandout()]);
  const earlier = blank.rows.map((row, index) => ({ ...row, mark: ['0', '2'][index] }));
  const { rows } = carryMarks(sheet, earlier);
  expect(markTotals(rows)).toMatchObject([{ total: 2, unmarked: 1 }]);
  const marked = rows.map((row) => ({ ...row, mark: '2' }));
  expect(markTotals(carryMarks(sheet, marked).rows)).toMatchObject([{ total: 4, unmarked: 0 }]);
});
