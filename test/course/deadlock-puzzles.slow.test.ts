/** Exercise 2.4, and what its puzzles need: deadlocks of spinning threads, spurious wake-ups and more than two threads. */
import { expect, test } from 'vitest';
import type { FoundPuzzle } from '../../src/course/puzzle.ts';
import { PuzzleRound } from '../../src/course/puzzle-round.ts';
import { judgeSchedule } from '../../src/course/schedule-rung.ts';
import { loadPuzzles } from '../../src/course/stages/schedules.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { exerciseOf } from './variants.ts';

const { exercise } = await exerciseOf('2.4');
const puzzle = (name: string) => exercise.puzzles?.find((one) => one.name === name) as FoundPuzzle;

function verdictOf(found: FoundPuzzle, answer: string): number | string {
  const outcome = judgeSchedule(found, answer);
  return outcome.verdict === 'pass' ? (outcome.costs?.preemptions ?? 'holds') : outcome.sentence;
}

test.for([
  ['spin-locks', '1 0', 1],
  ['spin-locks', '0 11 0 10 10 10', 1],
  ['spin-locks', '00 1', 'Nothing is broken yet.'],
  ['spin-locks', 'holds', 'A schedule with 1 preemption breaks it.'],
  ['philosophers', '012 012', 3],
  ['philosophers', '1 00 22 1', 1],
  ['philosophers', '00 11', 'Step 3: thread 1 waits for FORK_1.'],
  ['one-differs', 'holds', 'holds'],
  ['one-differs', '0 1 0', 'Nothing is broken yet.'],
  ['nested-monitors', '0 1 000', 1],
  ['nested-monitors', '0000 s0', 'Step 4: thread 0 cannot wake spuriously here.'],
  ['spurious-wake-up', '000s0000', 0],
  ['spurious-wake-up', '000 11111 0000', 'All threads have ended, and nothing is broken.'],
  ['spurious-wake-up', 's0', 'Step 0: thread 0 cannot wake spuriously here.'],
] as const)('%s: %s', ([name, answer, expected]) => {
  expect(verdictOf(puzzle(name), answer)).toBe(expected);
});

test('in the terminal, s and a digit wake a thread, and the mark stays on the line that calls wait', () => {
  const round = new PuzzleRound(puzzle('spurious-wake-up'));
  for (const key of '000') round.press(key);
  expect(round.lines(100).filter((line) => line.startsWith('0'))).toEqual([expect.stringContaining('wait(words')]);
  for (const key of 's0000') round.press(key);
  expect(round.solved).toBe('000s0000');
  expect(round.keys).toContain('s wake one spuriously');
  expect(new PuzzleRound(puzzle('philosophers')).keys).toMatch(/^0 1 2 run a thread · b/);
});

/** Thread n locks the word n and then the next one, with `second`. */
async function ownPuzzle(second: string, threads: number, fewest: number | null) {
  const calls = Array.from({ length: threads }, (_, self) => ['both', self, (self + 1) % threads]);
  const text = `import { pause } from 'crosscore/atomics/pause';
import { park, wake } from 'crosscore/atomics/wait';
import type { i32, Words } from 'crosscore/contract';
export function both(words: Words, a: i32, b: i32): void {
  while (Atomics.exchange(words, a, 1) === 1) pause();
  while (Atomics.exchange(words, b, 1) === 1) { ${second} }
  Atomics.store(words, b, 0);
  Atomics.store(words, a, 0);
  wake(words, a, 8);
  wake(words, b, 8);
}
export default { title: 'T', promise: 'P', why: 'W', layout: { A: 0, B: 1, C: 2, D: 3 }, threads: ${JSON.stringify(calls)}, fewest: ${fewest} };`;
  const { puzzles, stages } = await loadPuzzles(temporaryFolder({ 'own.ts': text }), ['own']);
  const grade = (answer: string) =>
    stages[0].try({ path: '', program: { own: () => answer } }, { size: 1, seed: 1, effort: 'quick' });
  return { round: new PuzzleRound(puzzles[0]), grade };
}

test.for([
  ['three threads that spin', 'pause();', 3, '0 22 1', 'threads 0, 1 and 2 will spin forever'],
  ['loops that write', 'Atomics.xor(words, 3, 1);', 2, '0 1', 'threads 0 and 1 will spin forever'],
  [
    'a thread that sleeps',
    'if (a === 0) park(words, b, 1); else pause();',
    2,
    '0 1',
    'thread 1 will spin forever, and thread 0 will sleep forever',
  ],
] as const)("a teacher's deadlock with %s can be won", async ([, second, threads, answer, says]) => {
  const { round, grade } = await ownPuzzle(second, threads, 1);
  expect(await grade(answer)).toEqual({ verdict: 'pass', costs: { preemptions: 1 } });
  for (const key of answer) round.press(key);
  expect(round.note).toContain(says);
});

test('threads that back off and retry are not deadlocked, since a schedule can still end', async () => {
  const backOff = 'Atomics.store(words, a, 0); while (Atomics.exchange(words, a, 1) === 1) pause();';
  const { grade } = await ownPuzzle(backOff, 2, null);
  expect(await grade('01 01 01 01')).toMatchObject({ verdict: 'fail', sentence: 'Nothing is broken yet.' });
  expect(await grade('holds')).toEqual({ verdict: 'pass' });
});
