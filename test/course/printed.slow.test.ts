/** What a learner's program prints is in the trace of the run that failed. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Replacement, withReplacements } from '../../src/check/seeded-bug.ts';
import { printFailure } from '../../src/cli/exercise/print.ts';
import type { Failed } from '../../src/course/exercise.ts';
import { withStages } from '../../src/course/find.ts';
import { judge } from '../../src/course/judge.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { exerciseOf } from './variants.ts';

/** The screen for the changed solution, whose `handler` begins with `code`. */
async function screenOf(
  id: string,
  stage: string,
  handler: string,
  code: string,
  ...changes: Replacement[]
): Promise<string> {
  const found = withStages(await exerciseOf(id), [stage]);
  const changed = withReplacements(found.solution, readFileSync(found.solution, 'utf8'), 'mine', changes);
  const text = changed.replace(new RegExp(`^(?:  |function )${handler}\\(.*`, 'm'), `$& ${code}`);
  const path = join(temporaryFolder({ 'mine.ts': text }), 'mine.ts');
  const {
    results: [result],
  } = await judge(found, path, { effort: 'quick', seed: 1 }, () => {});
  const lines: string[] = [];
  printFailure(
    { line: (line = '') => lines.push(line), columns: 120, colour: false },
    path,
    result,
    result.outcome as Failed,
    true,
  );
  return lines.join('\n');
}

test('each step of the trace has its own lines, and those of scripts that passed are left out', async () => {
  const screen = await screenOf('12.1', 'commit rule', 'onMessage', "console.log('got', message.type);", [
    ' && disk.log[index].term === disk.term) commitUpTo',
    ') commitUpTo',
  ]);
  const received = screen
    .matchAll(/← \w+ (\w+)/g)
    .map(([, type]) => type)
    .toArray();
  const logged = screen
    .matchAll(/log: got (\w+)/g)
    .map(([, type]) => type)
    .toArray();
  expect(logged).not.toEqual([]);
  expect(logged).toEqual(received);
});

test('an error shows the calls up to the one that threw', async () => {
  const screen = await screenOf(
    '0.1',
    'two nodes',
    'onMessage',
    "console.error('hop %d', token.hops); if (token.hops > 0) null.x;",
  );
  expect(screen).toMatch(/log: hop 0\nn1: onMessage\('n0', .*hops: 1 }\)\n {2}log: hop 1$/);
});

test('a plain function has its lines below its call', async () => {
  const screen = await screenOf('10.1', 'a counter', 'total', "console.log('sum'); return -1;");
  expect(screen).toMatch(/^total\(.*\)\n {2}log: sum$/m);
});

test('an endless loop shows its first lines', async () => {
  const screen = await screenOf('0.1', 'two nodes', 'onMessage', 'for (let i = 0; ; i++) console.log(i);');
  expect(screen).toMatch(/does not end.*log: 0\n.*log: 99\n {2}log: … further lines of this call are left out$/s);
});

test('a file that throws while it loads shows what it printed until then', async () => {
  const screen = await screenOf('0.1', 'two nodes', 'onMessage', '', [
    'export default',
    "console.log('top'); null.x; export default",
  ]);
  expect(screen).toMatch(/\nlog: top$/);
});
