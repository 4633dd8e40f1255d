/** What `npm run numa-guest` does before it boots. The guest itself is too slow for `npm test`. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { PROJECT } from '../../src/kernel/registry.ts';
import { commandOf } from '../cli/lab-process.ts';
import { temporaryFolder } from '../temporary-folder.ts';

/** @param programs - the only ones on the PATH, as empty files. */
function call(args: string[], programs: string[] = []) {
  const [node, ...first] = commandOf('numa-guest');
  const PATH = temporaryFolder(Object.fromEntries(programs.map((name) => [name, ''])));
  const { status, stderr } = spawnSync(node, [...first, ...args], { cwd: PROJECT, env: { PATH }, encoding: 'utf8' });
  return { status, stderr };
}

test.for([
  ['--shape', 'four', 'use one of two, memoryless, odd.'],
  ['--balancing', 'maybe', 'use one of on, off.'],
])('%s %s is rejected', ([flag, value, hint]) => {
  expect(call([flag, value])).toEqual({ status: 2, stderr: `Expected a known ${flag}, found '${value}': ${hint}\n` });
});

test('a missing package is named, and flags after -- belong to the command', () => {
  const expected = process.arch === 'x64' ? /apt-get install .* qemu-system-x86\.\n$/ : /^Expected Debian on x86-64/;
  expect(call(['--', 'ls', '--shape', 'four'], ['apt-get', 'mke2fs'])).toEqual({
    status: 2,
    stderr: expect.stringMatching(expected),
  });
});
