import { readFileSync } from 'node:fs';
import { diff } from 'node:util';
import type { FoundExercise } from '../../course/find.ts';
import { solvedStub } from '../../course/stub.ts';
import type { Workspace } from '../../course/workspace.ts';
import { printable } from '../../io/text-width.ts';
import { decodeText, readUserFile, UnreadableFile } from '../../io/user-file.ts';
import { toCaller } from '../terminal/caller-folder.ts';
import { UsageError } from '../terminal/failure.ts';
import type { Output } from '../terminal/output.ts';
import { paint } from '../terminal/output-text.ts';
import { exerciseCommand } from './choose.ts';
import { showsSolutions } from './starter-repository.ts';

/** Unchanged lines that are shown around a change. */
const AROUND = 2;
const SIGNS = { 1: '-', 0: ' ', [-1]: '+' } as const;
const COLOURS = { 1: 'red', 0: 'reset', [-1]: 'green' } as const;

export function showSolution(output: Output, found: FoundExercise, workspace: Workspace): void {
  if (!showsSolutions() || found.withheld)
    throw new UsageError(`--solution is off in this assignment. Try ${exerciseCommand(found, '--hint')}.`);
  output.line(`Solution: ${toCaller(found.solution)}`);
  const path = workspace.fileOf(found);
  if (path === null) return;
  const solution = solvedStub({ path: found.solution, text: readFileSync(found.solution, 'utf8') }, workspace.folder);
  const changes = diff(linesOf(ownText(path)), linesOf(solution));
  output.line();
  if (changes.every(([kind]) => kind === 0)) {
    output.line(`${toCaller(path)} is the same.`);
    return;
  }
  output.line(`- ${toCaller(path)}`);
  output.line('+ solution');
  const isNear = (i: number): boolean =>
    changes.slice(Math.max(0, i - AROUND), i + AROUND + 1).some(([kind]) => kind !== 0);
  for (const [i, [kind, line]] of changes.entries()) {
    if (isNear(i)) output.line(paint(output, COLOURS[kind], `${SIGNS[kind]} ${printable(line)}`));
    else if (i > 0 && isNear(i - 1)) output.line('  …');
  }
}

function ownText(path: string): string {
  try {
    return decodeText(readUserFile(path));
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error;
    throw new UsageError(`Expected a text in ${toCaller(path)}, found ${error.message}: ${error.fix ?? 'correct it'}.`);
  }
}

function linesOf(text: string): string[] {
  return text.trimEnd().split(/\r?\n/);
}
