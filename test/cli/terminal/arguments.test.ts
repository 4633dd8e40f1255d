import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  type Flags,
  inUsualSpelling,
  knownName,
  nameList,
  numberList,
  pathList,
  readArguments,
  usage,
} from '../../../src/cli/terminal/arguments.ts';
import { fromCaller } from '../../../src/cli/terminal/caller-folder.ts';
import { textWidth } from '../../../src/io/text-width.ts';
import { temporaryFolder } from '../../temporary-folder.ts';

const FLAGS = {
  from: { type: 'string', what: "another machine: a folder, a recording, or 'node:2 package:1 l3:2 core:4 pu:2'" },
  thorough: { type: 'boolean', what: 'narrow intervals' },
} as const satisfies Flags;
const CALL = 'npm run something -- [flags]: what it is about, in a sentence';

test.each([40, 60, 80])('help keeps to %i columns and loses no word', (columns) => {
  const text = usage(CALL, FLAGS, ['A paragraph that is longer than a line of forty columns.'], columns);
  expect(text.split('\n').filter((line) => textWidth(line) > columns)).toEqual([]);
  const words = (one: string) => one.split(/\s+/).join(' ').trim();
  expect(words(text)).toBe(
    `${CALL} --from ${FLAGS.from.what} --thorough ${FLAGS.thorough.what} A paragraph that is longer than a line of forty columns.`,
  );
});

test('what a flag does stays in its column', () => {
  expect(usage('npm run x', FLAGS, [], 60)).toBe(
    `npm run x

  --from      another machine: a folder, a recording, or
              'node:2 package:1 l3:2 core:4 pu:2'
  --thorough  narrow intervals
`,
  );
});

const TYPED = {
  subjects: { type: 'list', what: 'names' },
  seed: { type: 'string', what: 'a number' },
  quick: { type: 'boolean', what: 'less' },
} as const satisfies Flags;

test('a list may be given in several parts; of other flags the last value counts', () => {
  expect(readArguments(['--subjects', 'a', '--subjects=b,c'], TYPED).text('subjects')).toBe('a,b,c');
  expect(readArguments(['--seed', '1', '--seed', '2'], TYPED).text('seed')).toBe('2');
  expect(readArguments(['--quick', '--quick'], TYPED).has('quick')).toBe(true);
});

test('a list that the shell has split at a space is refused', () => {
  expect(() => readArguments(['--subjects', 'a,', 'b'], TYPED)).toThrow(
    /found none: put a list with spaces in quotes\.$/,
  );
});

test('names and numbers may have spaces around them, and names any case', () => {
  const names = ['spsc-cached', 'ringbuf-js'];
  expect(nameList('subjects', 'SPSC-Cached, ringbuf-js,spsc-cached', names)).toEqual(names);
  expect(knownName('subject', 'Ringbuf-JS', names)).toBe('ringbuf-js');
  expect(numberList('threads', '1, 3-4 , 2', 1, 8)).toEqual([1, 2, 3, 4]);
  expect(inUsualSpelling('0, 1', ['cores'])).toBe('0,1');
  expect(inUsualSpelling('Cores', ['cores'])).toBe('cores');
});

test('a path may itself contain commas', () => {
  const folder = temporaryFolder({ 'a,b.ts': '' });
  const path = join(folder, 'a,b.ts');
  expect(pathList(path)).toEqual([path]);
  expect(pathList('x.ts, y.ts')).toEqual(['x.ts', 'y.ts'].map(fromCaller));
  expect(pathList(undefined)).toEqual([]);
});
