/** An exercise with parts reports each of them. */
import { expect, test } from 'vitest';
import { printRung } from '../../src/cli/exercise/print.ts';
import type { RungResult } from '../../src/course/climb.ts';
import type { Outcome } from '../../src/course/exercise.ts';
import { scoreOf } from '../../src/course/grade/grade.ts';
import { coursePage } from '../../src/course/page.ts';
import { partsHeadline, stagesOf } from '../../src/course/parts.ts';

const PARTS = [['a', 'b'], ['c', 'd'], ['e']];
const STAGES = [...PARTS.flat(), 'shared'];
const OUTCOMES: Record<string, Outcome> = {
  '+': { verdict: 'pass' },
  '-': { verdict: 'fail', sentence: 'The count is 1.' },
  '?': { verdict: 'unknown', sentence: 'It needs two CPUs.' },
  t: { verdict: 'fail', sentence: 'mine.ts:4: TODO 9.9: add' },
};

/** A character for each stage; a space is one that was not tried. */
function resultsOf(marks: string, trials = 1): RungResult[] {
  const trial = { size: 1, seed: 1, effort: 'default' } as const;
  return [...marks].flatMap((mark, at) =>
    mark === ' ' ? [] : { rung: STAGES[at], property: '', trials, trial, outcome: OUTCOMES[mark] },
  );
}

test.for([
  ['t', 'Part 1 of 3 is not started.'],
  ['+-', 'Part 1 of 3 is wrong.'],
  ['++t', 'Part 1 of 3 is right. Part 2 is not started.'],
  ['+++t', 'Part 1 of 3 is right. Part 2 is unfinished.'],
  ['++?', 'Part 1 of 3 is right.'],
  ['- +++', 'Parts 2 and 3 of 3 are right. Part 1 is wrong.'],
  ['+?', ''],
  ['+++++-', ''],
  ['++++++', ''],
])('%s: %s', ([marks, headline]) => {
  expect(partsHeadline(PARTS, stagesOf(PARTS, resultsOf(marks)))).toBe(headline);
});

test('a file that does not load says nothing about a part', () => {
  expect(partsHeadline(PARTS, stagesOf(PARTS, resultsOf('-', 0)))).toBe('');
});

test('no view calls an open part failed, and the right part keeps its points', () => {
  const results = resultsOf('++t');
  const exercise = {
    id: '9.9',
    title: '',
    task: '',
    parts: PARTS,
    rungs: STAGES.map((name) => ({ name, property: '' })),
  };
  const [, page] = /<main.*?>(.*)<\/main>/s.exec(coursePage({ exercise, results, references: [], command: '' }))!;
  expect(page).toContain('Part 1 of 3 is right.');
  expect(page).not.toMatch(/fail/);

  const lines: string[] = [];
  printRung({ line: (text = '') => lines.push(text), columns: 80, colour: false }, results[2], PARTS);
  expect(lines).toEqual(['  TODO c']);

  const stages = stagesOf(PARTS, results).map((stage) => ({ ...stage, message: '' }));
  expect(scoreOf({ status: 'unfinished', message: '', stages, cpuSeconds: null })).toBe(2);
});
