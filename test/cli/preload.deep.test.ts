/** Commands start with any temporary folder, and an old Node.js gets an answer. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PROJECT } from '../../src/kernel/registry.ts';
import { npmScripts } from '../release/commands.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { commandOf } from './lab-process.ts';
import { mountDisk } from './mount-disk.ts';

/** The commands. */
const scripts = Object.entries(npmScripts()).filter(([, script]) => script.includes('src/cli/'));

const OLD_NODE = 'data:text/javascript,Object.defineProperty(process, "versions", { value: { node: "20.20.2" } })';

function call(name: string, env: Record<string, string>, ...first: string[]) {
  const [program, ...args] = commandOf(name);
  const { status, stdout, stderr } = spawnSync(program, [...first, ...args, '--help'], {
    cwd: PROJECT,
    encoding: 'utf8',
    env: { ...process.env, ...env },
  });
  return { status, stdout, stderr };
}

test('no script uses the tsx command, which ends its child 60 ms after an interrupt', () => {
  expect(scripts.length).toBeGreaterThan(20);
  expect(Object.entries(npmScripts()).filter(([, script]) => /(^|&& *)tsx\b/.test(script))).toEqual([]);
});

test('a lab starts where the path of the temporary folder is too long for a socket', () => {
  const TMPDIR = join(temporaryFolder(), 'd'.repeat(110));
  mkdirSync(TMPDIR);
  expect(call('lab', { TMPDIR })).toMatchObject({ status: 0, stderr: '' });
});

test('the canvas for charts loads without a home folder, as for a uid without a passwd entry and without HOME', () => {
  const code = `
    const os = require('node:os');
    os.homedir = () => { throw new Error('uv_os_homedir returned ENOENT'); };
    require('node:module').syncBuiltinESMExports();
    import('./src/cli/preload.mjs').then(() => console.log(typeof require('canvas').createCanvas));`;
  const { stdout, stderr } = spawnSync(process.execPath, ['-e', code], { cwd: PROJECT, encoding: 'utf8' });
  expect({ stdout, stderr }).toEqual({ stdout: 'function\n', stderr: '' });
});

test('a lab starts where the temporary folder is read-only', ({ skip }) => {
  const disk = mountDisk('ro');
  if ('reason' in disk) return skip(disk.reason);
  expect(call('lab', { TMPDIR: disk.folder })).toMatchObject({ status: 0, stderr: '' });
});

test.each(scripts)(`an old Node.js gets one sentence from npm run %s`, (name) => {
  expect(call(name, {}, '--import', OLD_NODE)).toEqual({
    status: 2,
    stdout: '',
    stderr: expect.stringMatching(/^Expected Node\.js [\d.]+ or newer, found 20\.20\.2: run npm rebuild node .*\.\n$/),
  });
});

test.each([
  ['an old', ['--import', OLD_NODE], 'dev'],
  ['a current', [], 'optional'],
])('in a clone without an install, %s Node.js is told to run npm ci', (_, flags, omitted) => {
  const clone = temporaryFolder();
  for (const name of ['src', 'package.json', 'tsconfig.json'])
    cpSync(join(PROJECT, name), join(clone, name), { recursive: true });
  const args = [...flags, 'src/cli/crosscore.mjs', 'lab', 'ringbuf'];
  const { status, stderr } = spawnSync(process.execPath, args, { cwd: clone, encoding: 'utf8' });
  expect({ status, stderr }).toEqual({ status: 2, stderr: expect.stringMatching(/^[^\n]*run npm ci\b.*\n$/i) });
  expect(stderr).toContain(`--include=${omitted}`); // a plain npm ci may be what omitted them
});
