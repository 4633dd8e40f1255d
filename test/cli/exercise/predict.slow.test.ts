/** The way of a learner: answer, run, see the marks. The run is a stored result. */
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { askAndMark } from '../../../src/cli/exercise/predict.ts';
import { summaryOf } from '../../../src/cli/exercise/predict-mark.ts';
import { questionsOf } from '../../../src/course/predict/find.ts';
import { STORED } from '../../course/predict/stored-result.ts';
import { recordedRun } from '../../results/recorded-runs.ts';
import { temporaryFolder } from '../../temporary-folder.ts';

const questions = await questionsOf('ringbuf');

/** What is printed and which marks are given when these lines are typed. */
async function type(folder: string, ...typed: string[]) {
  const lines: string[] = [];
  const marks: Record<string, unknown>[] = [];
  const output = {
    line: (text = '') => void lines.push(text),
    event: (_type: string, mark: Record<string, unknown>) => void marks.push(mark),
    ...{ columns: 500, colour: false },
  };
  const input = { next: async () => typed.shift() ?? null, interrupted: false };
  await askAndMark(output, input, questions, { again: false, folder });
  return { text: lines.join('\n'), marks };
}

/** The stored result, as if it had been measured then. */
function measure(folder: string, startedAt: Date, run: object = STORED): void {
  const result = { ...run, startedAt: startedAt.toISOString() };
  mkdirSync(join(folder, 'reports/ringbuf'), { recursive: true });
  writeFileSync(join(folder, 'reports/ringbuf/01MAJW6K6YQN7R9X3V412YGW3X.json'), JSON.stringify(result));
}

test('answers are kept before the run and marked after it', async () => {
  const folder = temporaryFolder();
  measure(folder, new Date(0)); // too early to count

  const stopped = await type(folder, 'many', 'about 1');
  expect(stopped.text).toMatch(/Not understood\. A factor, such as 4\..*\n(.*\n)*Your answers are kept\./);
  const file = join(folder, 'workspace/predictions.ndjson');
  appendFileSync(file, '{"lab":"ringbuf","of":"a later version"}\n{"cut o');

  const answered = await type(folder, '', '400x, because nothing moves');
  expect(answered.text).not.toContain('padding: A factor'); // no question twice
  expect(answered.text).toMatch(/Now run: {2}npm run lab:ringbuf "?--"? --quick\n/);
  expect(answered.marks).toEqual([]);
  expect(readFileSync(file, 'utf8')).toContain('a later version');

  measure(folder, new Date(Date.now() + 1000), recordedRun('ringbuf'));
  const { text, marks } = await type(folder);
  expect(marks.map(({ part, verdict }) => `${part} ${verdict}`)).toEqual([
    'padding right',
    'caching skipped',
    'both wrong',
  ]);
  expect(text).toContain('1 of 2 right; 1 skipped.');
  expect(text).toContain('2. How many times as fast as postMessage');
});

test('answers to the first four questions of 0.19.0 are marked, and no new question comes first', async () => {
  const folder = temporaryFolder();
  const [second, third, fourth] = questions.rounds[1].asked.map(({ question }) => question.text);
  const saved = [
    [questions.retired[0].question.text, 'adaptive, cached, lamport'],
    [second, 'about 40'],
    [third, ''],
    [fourth.replace('a stream', 'question 1'), '4x, because a call is cheap'],
  ].map(([question, answer]) => ({ lab: 'ringbuf', question, part: '', answer, answeredAt: new Date().toISOString() }));
  mkdirSync(join(folder, 'workspace'));
  writeFileSync(join(folder, 'workspace/predictions.ndjson'), saved.map((line) => JSON.stringify(line)).join('\n'));

  measure(folder, new Date(Date.now() + 1000));
  const { text, marks } = await type(folder);
  expect(marks.map(({ number, verdict }) => `${number} ${verdict}`)).toEqual([
    '1 not measured', // 0.1.0 had no spsc-adaptive
    '2 right',
    '3 skipped',
    '4 wrong',
  ]);
  expect(text).toMatch(/^right +2: about 40\n +measured: 36\.\dx \(/m);
  expect(text).toContain('1 of 2 right; 1 skipped.');
  expect(text).toContain('5. A push finds the ring full.');
});

test('a run that decides nothing does not read as wrong answers', () => {
  expect(summaryOf(['undecided', 'undecided', 'skipped'])).toBe('Nothing to mark: 2 inconclusive, 1 skipped.');
  expect(summaryOf(['wrong', 'wrong'])).toBe('0 of 2 right.');
});
