/** `npm run explore`: what it prints when programs fail, are not decided or cannot be explored. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Answer, examineAll } from '../../../src/check/examine-all.ts';
import { programsFor } from '../../../src/check/programs-for.ts';
import { type Explored, printExplored, printFailures, printSummary } from '../../../src/cli/check/explore-print.ts';
import { importUrl } from '../../../src/io/paths.mjs';
import { PROJECT, subjectAt } from '../../../src/kernel/registry.ts';
import { temporaryFolder } from '../../temporary-folder.ts';

const LOCK = `
import { pause } from '${importUrl(PROJECT)}/src/atomics/pause.ts';
import type { i32, Words } from '${importUrl(PROJECT)}/src/contract.ts';
const TRIES: i32 = 1;
export function lock(words: Words, self: i32): i32 {
  while (Atomics.exchange(words, 0, 1) !== 0) pause();
  return 0;
}
export function unlock(words: Words, self: i32): boolean { Atomics.store(words, 0, 0); return true; }
export default {
  kind: 'lock', name: 'mine', waiting: 'spin', sharedBy: 'many', detects: 'nothing', progress: 'blocking',
  layout: { STATE: 0, TRIES }, freeRunning: [], sizeWords: () => 2, lock, unlock,
};
`;

/** The output of two programs for the lock with `to` instead of `from`. */
async function printed(from: string, to: string): Promise<string> {
  const original = join(temporaryFolder({ 'mine.ts': LOCK }), 'mine.ts');
  const subject = await subjectAt(original);
  const plans = await programsFor(subject);
  if (typeof plans === 'string') throw new Error(plans);
  expect(LOCK).toContain(from);
  const path = join(temporaryFolder({ 'mine.ts': LOCK.replace(from, to) }), 'mine.ts');
  const answers: Answer[] = [];
  const jobs = [0, 1].map((index) => ({ subject: path, index, seed: 1 }));
  await examineAll(
    jobs,
    1,
    new AbortController().signal,
    () => {},
    (_, answer) => answers.push(answer),
  );
  const explored = answers.map((answer, index): Explored => ({ subject, planned: plans[index], index, answer }));
  const lines: string[] = [];
  const output = { line: (text = '') => lines.push(text), columns: 200, colour: false, event: () => {} };
  for (const one of explored) printExplored(output, one);
  printFailures(output, explored, { rest: '--seed 1' });
  printSummary(output, explored, [], explored.length, 1, false);
  return lines.join('\n');
}

test('the summary does not call elapsed time CPU time', async () => {
  expect(await printed('pause();', 'pause();')).toMatch(/ steps in [\d.]+ s, summed over the programs\.$/);
});

test('a mistake in the source is printed once, not once per program', async () => {
  const text = await printed('return true;', 'return 1;');
  expect(text.match(/mine\.ts:\d+:\d+ return:/g)).toHaveLength(1);
  expect(text).toContain('mine: 2 programs not explored');
});

test('an import without .ts is refused with its line', async () => {
  expect(await printed("pause.ts'", "pause'")).toMatch(
    /mine\.ts:2:1 import: Found an import from '.*pause'; import from/,
  );
});

test('a lock that lets two threads in is reported as that', async () => {
  const text = await printed('while (Atomics.exchange(words, 0, 1) !== 0) pause();', '');
  expect(text).toContain('Threads 0 and 1 are in the critical section at the same time.');
  expect(text).toMatch(/^npm run play "?--"? mine --program "2 \+ 2 sections" --replay [0-9a-f]{12}\.[\w-]+$/m);
});

test('a program in which no state repeats is not decided, and the growing word is named', async () => {
  const counting = '{ Atomics.store(words, TRIES, (Atomics.load(words, TRIES) + 1) | 0); pause(); }';
  const text = await printed('pause();', counting);
  expect(text).toMatch(/ \? {4}2 \+ 2 sections +inconclusive after/);
  expect(text).toContain('TRIES keeps changing');
  expect(text).not.toMatch(/FAIL|--replay/);
});
