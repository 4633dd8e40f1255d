/** What Windows does while another program holds a file open, on every system. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { updateFile } from '../../src/io/write.ts';
import { temporaryFolder } from '../temporary-folder.ts';

/** `errorOf`: the code with which a rename fails, if it does. */
const system = vi.hoisted(() => ({ errorOf: (_from: string, _isReplacing: boolean): string | false => false }));

vi.mock('node:fs', () => {
  const fs = process.getBuiltinModule('node:fs');
  const renameSync = (from: string, to: string) => {
    const code = system.errorOf(from, fs.existsSync(to));
    if (code) throw Object.assign(new Error(code), { code });
    fs.renameSync(from, to);
  };
  return { ...fs, default: fs, renameSync };
});

function replace(errorOf: typeof system.errorOf) {
  const folder = temporaryFolder({ 'run.json': 'old' });
  system.errorOf = (from, isReplacing) => errorOf(basename(from), isReplacing);
  let message = null;
  try {
    updateFile(join(folder, 'run.json'), 'new');
  } catch (error) {
    message = (error as Error).message;
  }
  return { message, contents: readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8')) };
}

test('a file that a scanner holds briefly is replaced in one step', () => {
  const renamed: string[] = [];
  expect(replace((from) => renamed.push(from) < 3 && 'EPERM')).toEqual({ message: null, contents: ['new'] });
  expect(renamed).not.toContain('run.json');
});

test('a file that a reader keeps open is moved aside', () => {
  expect(replace((_, isReplacing) => isReplacing && 'EPERM')).toEqual({ message: null, contents: ['new'] });
});

test.for([
  ['the old file', (from: string, isReplacing: boolean) => (isReplacing ? 'EPERM' : from === 'run.json' && 'EBUSY')],
  ['the new file', (from: string) => from.endsWith('.tmp') && 'EBUSY'],
] as const)('if a program locks %s, the old content stays and the message says why', ([, errorOf]) => {
  expect(replace(errorOf)).toEqual({
    message: expect.stringMatching(/run\.json: another program is using it; close that program/),
    contents: ['old'],
  });
});
