import { readFileSync } from 'node:fs';
import { sep } from 'node:path';
import { expect, test } from 'vitest';
import { answerIn, withAnswer } from '../../src/course/answers.ts';
import { exerciseFolders, exerciseIn } from '../../src/course/find.ts';
import type { FoundPuzzle } from '../../src/course/puzzle.ts';
import { PuzzleRound } from '../../src/course/puzzle-round.ts';
import { judgeSchedule } from '../../src/course/schedule-rung.ts';
import { solvedStub, stubOf } from '../../src/course/stub.ts';

const found = await exerciseIn(exerciseFolders().find((folder) => folder.includes(`${sep}6.1-`)) ?? '');
const puzzle = (name: string) => found.exercise.puzzles?.find((one) => one.name === name) as FoundPuzzle;

test('a schedule counts if the machine confirms it, with its preemptions', () => {
  const judged = (name: string, answer: unknown) => judgeSchedule(puzzle(name), answer);
  expect(judged('flag-lock', '0 111 00')).toEqual({ verdict: 'pass', costs: { preemptions: 2 } });
  expect(judged('counter', '0101')).toEqual({ verdict: 'pass', costs: { preemptions: 2 } });
  expect(judged('exchange-lock', 'holds')).toEqual({ verdict: 'pass' });
  for (const [answer, says] of [
    ['holds', 'A schedule with 1 preemption breaks it.'],
    ['00 11', 'All threads have ended, and nothing is broken.'],
    ['0', 'Nothing is broken yet.'],
    ['', 'Nothing is broken yet.'],
    ['000', 'Step 2: thread 0 has ended.'],
    ['2', 'Step 0: thread 2 does not exist.'],
    ['<b>', `found "<b>"`],
    ['file:///play.html#Flag%20lock/0123456789ab.AAEB', 'This link is not complete'],
    ['file:///play.html#Flag%20lock/0123456789ab.A', 'This link is not complete'],
    [undefined, "from 'counter', found undefined"],
  ] as const)
    expect(judged('counter', answer)).toMatchObject({ verdict: 'fail', sentence: expect.stringContaining(says) });
});

test('keys schedule the threads: back, a fault, and the claim that a program holds', () => {
  const round = new PuzzleRound(puzzle('flag-lock'));
  const press = (keys: string) => {
    for (const key of keys) round.press(key);
    return round.note;
  };
  expect(press('01')).toBe('1 preemption so far.');
  expect(round.lines(80).filter((line) => /^\d/.test(line))).toEqual(['01    Atomics.store(words, FLAG, UP);']);
  expect(press('b')).toBe('0 preemptions so far.');
  expect(press('h')).toBe('A schedule with 2 preemptions breaks it.');
  expect(press('9')).toBe('There is no thread 9.');
  expect(press('1110')).toBe('2 preemptions so far.');
  expect(press('0')).toContain('Both threads are inside. 2 preemptions, the minimum.');
  expect(round.solved).toBe('011100');
  expect(press('1')).toContain('Both threads are inside.');
  expect(round.lines(80)).toContain('FLAG = UP  INSIDE = 2');
});

test('answers are read from the learner’s file and written into it', () => {
  const solution = { path: found.solution, text: readFileSync(found.solution, 'utf8') };
  const stub = stubOf('6.1', solution, found.folder);
  const solved = solvedStub(solution, found.folder);
  for (const { name } of found.exercise.puzzles ?? []) {
    const answer = answerIn(solved, name) ?? '';
    expect(answerIn(stub, name)).toBeNull();
    expect(answerIn(withAnswer(stub, name, answer) ?? '', name)).toBe(answer);
    const crlf = (text: string | null) => text?.replaceAll('\n', '\r\n') ?? '';
    expect(answerIn(crlf(solved), name)).toBe(answer);
    expect(withAnswer(crlf(stub), name, answer)).toBe(crlf(withAnswer(stub, name, answer)));
  }
  expect(withAnswer(stub, 'unknown', '0')).toBeNull();
});

test.for([
  [
    "a() {\n  // my note\n  throw new Error('TODO 6.1: a'); // why?\n}",
    "a() {\n  // my note\n  return '01'; // why?\n}",
  ],
  ["a() {\n  // return '1';\n  return '0'; /* } */\n}", "a() {\n  // return '1';\n  return '01'; /* } */\n}"],
  ['"a"(): string { return "file:///play.html#s=0" }', `"a"(): string { return '01' }`],
  ["'a': () => '0'", "'a': () => '01'"],
  ['a: () => { return `0`; }', "a: () => { return '01'; }"],
  ["a: function () { return ''; }", "a: function () { return '01'; }"],
  ["a() {\n    return '0'.repeat(9);\n}", "a() {\n    return '01';\n    return '0'.repeat(9);\n}"],
])('an answer replaces nothing but the old one in %j', ([before, after]) => {
  const file = (member: string): string => `export default {\n  ${member},\n  b() { return '11'; },\n};\n`;
  expect(withAnswer(file(before), 'a', '01')).toBe(file(after));
  expect([answerIn(file(after), 'a'), answerIn(file(after), 'b')]).toEqual(['01', '11']);
});

test('an arrow function that computes its answer is neither read nor changed', () => {
  const text = "export default { a: () => '0'.repeat(9), b() { return '11'; } };";
  expect([answerIn(text, 'a'), withAnswer(text, 'a', '01')]).toEqual([null, null]);
});

test.for([
  ['ring', '0111', 0],
  ['once', '0000111', 0],
  ['seqlock', '0110000', 1],
] as const)('%s says that the bug has happened before the last thread has ended', ([name, keys, left]) => {
  const round = new PuzzleRound(puzzle(name));
  for (const key of keys) round.press(key);
  expect([round.note, round.solved]).toEqual([expect.stringContaining(`Keep running thread ${left}`), null]);
});

test.for(found.exercise.puzzles ?? [])(
  '$name shows all its statements at 80 by 24, and fits a smaller window',
  (one) => {
    const round = new PuzzleRound(one);
    for (const key of '01') round.press(key);
    const codeIn = (lines: string[]) => lines.join('').split('Must hold')[0].replaceAll(/[\s}]/g, '');
    // The title, the note, the keys and the cursor take four rows.
    expect(codeIn(round.lines(80, 20))).toBe(codeIn(round.lines(200)));
    for (const [columns, rows] of [
      [80, 20],
      [50, 12],
    ]) {
      const lines = round.lines(columns, rows).filter(Boolean);
      expect(lines.length).toBeLessThanOrEqual(rows);
      expect(lines.filter((line) => line.length > columns)).toEqual([]);
      expect(lines).toContainEqual(expect.stringMatching(/^.1 /));
    }
  },
);
