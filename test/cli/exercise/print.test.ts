/** What `npm run exercise` prints on terminals of any width. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { printFailure, printRung } from '../../../src/cli/exercise/print.ts';
import type { RungResult } from '../../../src/course/climb.ts';
import type { Failed } from '../../../src/course/exercise.ts';
import { exerciseFolders, exerciseIn } from '../../../src/course/find.ts';
import { judgeFile } from '../../../src/course/judge-file.ts';
import { textWidth } from '../../../src/io/text-width.ts';
import { temporaryFolder } from '../../temporary-folder.ts';

const found = await exerciseIn(exerciseFolders()[0]);
const solution = readFileSync(found.solution, 'utf8');

/** What is printed for the solution with `to` instead of `from`, on terminals of these widths. */
async function failureOf(from: string, to: string, widths: readonly number[]): Promise<string[][]> {
  expect(solution).toContain(from);
  const path = join(temporaryFolder({ 'mine.ts': solution.replace(from, to) }), 'mine.ts');
  const result = (await Array.fromAsync(judgeFile(found, path, { effort: 'quick' }))).at(-1);
  if (result === undefined) throw new Error('Expected a result, found none.');
  return widths.map((columns) => {
    const lines: string[] = [];
    const output = { line: (text = '') => lines.push(text), columns, colour: false };
    printFailure(output, path, result, {
      ...(result.outcome as Failed),
      printed: [`log: hop \x1b[2J ${'x '.repeat(150)}`],
    });
    return lines;
  });
}

test('a failure: what should have held, what happened, what was printed, and every message', async () => {
  const widths = [40, 80, 200];
  const printed = await failureOf('token.hops + 1', 'token.hops + 2', widths);
  for (const [i, lines] of printed.entries())
    for (const line of lines) expect(textWidth(line), line).toBeLessThanOrEqual(widths[i]);
  const text = printed[1].join('\n');
  expect(text).toMatch(/^Required: The token comes back.*\nAfter 1 round of 2 nodes .* it came back with\s4\./);
  expect(text).toContain('log: hop \ufffd[2J x x');
  expect(text).toMatch(/^ +ms +n0 +n1$/m);
});

test('a line that breaks off is shown', async () => {
  const [lines] = await failureOf('token.hops + 1', 'tokn.hops + 1', [80]);
  expect(lines[0]).toMatch(/mine\.ts:\d+:/);
  expect(lines.join('\n')).toMatch(/tokn is not defined\n +\d+ \| +context\.send\(.*tokn\.hops/);
});

test('a file that does not load fails no check', async () => {
  const path = join(temporaryFolder({ 'mine.ts': 'const x = ;' }), 'mine.ts');
  const [result] = await Array.fromAsync(judgeFile(found, path, { effort: 'quick' }));
  const lines: string[] = [];
  printRung({ line: (text = '') => lines.push(text), columns: 80, colour: false }, result);
  expect(lines).toEqual(['  FAIL loading the file']);
});

test('the rule of a failed stage reads as a requirement, and not as a fact', () => {
  const lines: string[] = [];
  const output = { line: (text = '') => lines.push(text), columns: 80, colour: false };
  printFailure(output, 'mine.ts', { property: 'The ring works.' } as RungResult, { sentence: 'It hangs.' } as Failed);
  expect(lines.slice(0, 2)).toEqual(['Required: The ring works.', 'It hangs.']);
});
