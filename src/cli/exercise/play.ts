/** `npm run exercise -- 6.1 --play`: the learner schedules the threads of an exercise's puzzles with single keys. */

import { on } from 'node:events';
import { clearScreenDown, cursorTo, emitKeypressEvents } from 'node:readline';
import { answerIn, withAnswer } from '../../course/answers.ts';
import type { Outcome } from '../../course/exercise.ts';
import type { FoundExercise } from '../../course/find.ts';
import type { FoundPuzzle } from '../../course/puzzle.ts';
import { PuzzleRound } from '../../course/puzzle-round.ts';
import { judgeSchedule, scoreText } from '../../course/schedule-rung.ts';
import type { Workspace } from '../../course/workspace.ts';
import { commandLine } from '../../io/command-line.ts';
import { table } from '../../io/table.ts';
import { wrapWidth } from '../../io/text-width.ts';
import { readText } from '../../io/user-file.ts';
import { updateFile } from '../../io/write.ts';
import { toCaller } from '../terminal/caller-folder.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import type { Output } from '../terminal/output.ts';
import { paint } from '../terminal/output-text.ts';
import { exerciseCommand } from './choose.ts';

const CTRL_C = '\x03';
const KEYS = 'n p next, previous · q quit';

/** @returns the exit code. */
export async function playExercise(output: Output, found: FoundExercise, workspace: Workspace): Promise<number> {
  const { id, title, puzzles } = found.exercise;
  const instead =
    found.exercise.writes === 'subject' ? `, or open your counterexample with ${commandLine('play', id)}` : '';
  if (!puzzles) throw new UsageError(`Exercise ${id} has no programs to schedule. Drop --play${instead}.`);
  const path = workspace.fileOf(found) ?? workspace.start(found);
  let at = Math.max(0, outcomesOf(path, puzzles).findIndex(isOpen));
  let round = new PuzzleRound(puzzles[at]);
  const draw = (): void => {
    if (process.stdout.isTTY) {
      cursorTo(process.stdout, 0, 0);
      clearScreenDown(process.stdout);
    }
    const { columns } = output;
    const heading = wrapWidth(`${id} ${title}: ${round.puzzle.title}, ${at + 1} of ${puzzles.length}`, columns);
    const [note, keys] = [round.note, `${round.keys} · ${KEYS}`].map((text) => wrapWidth(text, columns));
    const rows = (process.stdout.rows || Number.POSITIVE_INFINITY) - 1; // the cursor takes the last one
    const lines = [
      ...heading.map((line) => paint(output, 'bold', line)),
      '',
      ...round.lines(columns, rows - heading.length - note.length - keys.length),
      '',
      ...note.map((line) => paint(output, round.solved === null ? 'reset' : 'green', line)),
      '',
      ...keys,
    ];
    // Better without blank lines than without the first ones.
    const isLow = lines.length > rows;
    for (const line of lines) if (line.trim() !== '' || !isLow) output.line(line);
  };
  let isInterrupted = false;
  if (process.stdout.isTTY) draw();
  for await (const key of pressedKeys()) {
    isInterrupted = key === CTRL_C;
    if (key === 'q' || isInterrupted) break;
    if (key === 'n' || key === 'p') {
      at = (at + (key === 'n' ? 1 : puzzles.length - 1)) % puzzles.length;
      round = new PuzzleRound(puzzles[at]);
    } else round.press(key);
    if (round.solved !== null) keep(path, round.puzzle, round.solved);
    if (process.stdout.isTTY) draw();
  }
  if (!process.stdout.isTTY) draw();
  const outcomes = outcomesOf(path, puzzles);
  const solved = outcomes.filter((outcome) => !isOpen(outcome)).length;
  workspace.record(found, { rungs: solved, ...(solved === puzzles.length && { hasPassed: true }) });
  output.line();
  const rows = puzzles.map((puzzle, i) => [puzzle.title, resultText(outcomes[i], puzzle)]);
  for (const line of table(rows, { columns: output.columns, wrapLast: true })) output.line(line);
  output.line();
  output.line(`${solved} of ${puzzles.length}. Your schedules: ${toCaller(path)}`);
  if (solved === puzzles.length) output.line(`For the report and the next exercise, run ${exerciseCommand(found)}`);
  return isInterrupted ? EXIT.interrupted : EXIT.done;
}

/** From the terminal one by one; a pipe's until it ends. */
async function* pressedKeys(): AsyncGenerator<string> {
  const { stdin } = process;
  emitKeypressEvents(stdin);
  if (stdin.isTTY) stdin.setRawMode(true);
  try {
    for await (const [, key] of on(stdin, 'keypress', { close: ['end'] })) yield (key as { sequence: string }).sequence;
  } finally {
    if (stdin.isTTY) stdin.setRawMode(false);
    stdin.pause();
  }
}

/** Of the answers in the learner's file; null: none yet. */
function outcomesOf(path: string, puzzles: readonly FoundPuzzle[]): (Outcome | null)[] {
  const text = readText(path);
  return puzzles.map((puzzle) => {
    const answer = answerIn(text, puzzle.name);
    return answer === null ? null : judgeSchedule(puzzle, answer);
  });
}

function isOpen(outcome: Outcome | null): boolean {
  return outcome?.verdict !== 'pass';
}

/** Writes a better answer into the learner's file. */
function keep(path: string, puzzle: FoundPuzzle, answer: string): void {
  const [before] = outcomesOf(path, [puzzle]);
  if (before?.verdict === 'pass' && countOf(before) <= countOf(judgeSchedule(puzzle, answer))) return;
  const next = withAnswer(readText(path), puzzle.name, answer);
  if (next === null)
    throw new UsageError(
      `${toCaller(path)} has no function '${puzzle.name}' that can take the answer '${answer}'. Write it there, or move the file to another folder to begin again.`,
    );
  updateFile(path, next);
}

function countOf(outcome: Outcome): number {
  return (outcome.verdict === 'pass' && outcome.costs?.preemptions) || 0;
}

function resultText(outcome: Outcome | null, { fewest }: FoundPuzzle): string {
  if (outcome?.verdict !== 'pass') return '–';
  if (fewest === null) return 'holds';
  return scoreText(countOf(outcome), fewest);
}
