/** Small programs run in Node.js and in the model. Each has the same result in both, or the model says that it cannot tell. */
import { spawnSync } from 'node:child_process';
import { chmodSync, readdirSync, symlinkSync, utimesSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { check } from '../../../src/check/js/index.ts';
import { PROJECT } from '../../../src/io/paths.mjs';
import { moduleFile } from './modules.ts';

const HEAD = `import fs from 'node:fs';
import { parseArgs } from 'node:util';
const at = (name) => import.meta.dirname + '/files/' + name;
const text = (name) => fs.readFileSync(at(name), 'utf8');
const isNew = (name) => Math.abs(Date.now() - fs.statSync(at(name)).mtimeMs) < 600_000;
const depth = (n) => (n === 0 ? 0 : 1 + depth(n - 1));`;
const ARGS = ['--workers', '3', 'input'];
const FILES = { 'files/old': 'old', 'files/run.sh': '', 'files/full/a': 'aa', 'files/other/b': '' };

/** Bodies of functions. They run in this order, so each uses new names for what it changes. */
const LANGUAGE = [
  "return parseArgs({ options: { workers: { type: 'string' } }, allowPositionals: true })",
  "return parseArgs({ args: ['x'], allowPositionals: true }).positionals",
  "const key = Symbol.for('k'); Object.defineProperty(globalThis, key, { value: 1, writable: false, configurable: false }); return [globalThis[key], Reflect.set(globalThis, key, 2), Reflect.deleteProperty(globalThis, key), Object.getOwnPropertyDescriptor(globalThis, key)]",
  "globalThis.added = 1; return [added, Object.keys(globalThis).includes('added'), delete globalThis.added, 'added' in globalThis]",
  'return depth(5000)',
  'return depth(1e6)',
  'const endless = () => endless() + 1; endless()',
];

const FILE_CALLS = [
  "return [isNew('old'), isNew('run.sh')]",
  "const { mtimeMs, ino } = fs.statSync(at('old')); fs.closeSync(fs.openSync(at('old'))); const now = fs.statSync(at('old')); return [now.mtimeMs === mtimeMs, now.ino === ino]",
  "return fs.fstatSync(fs.openSync(at('run.sh'))).mode",
  "fs.accessSync(at('run.sh'), fs.constants.X_OK)",
  "fs.accessSync(at('old'), fs.constants.X_OK)",
  "fs.writeFileSync(at('new'), 'x', { mode: 0o600 }); const stats = fs.statSync(at('new')); return [isNew('new'), stats.mode, stats instanceof fs.Stats, stats.mtime instanceof Date]",
  "return typeof fs.statSync(at('new'), { bigint: true }).mtimeNs",
  "fs.utimesSync(at('new'), 1e9, new Date(2e12)); const { mtimeMs } = fs.statSync(at('new')); fs.appendFileSync(at('new'), 'y'); return [mtimeMs, isNew('new')]",
  "fs.chmodSync(at('new'), 0o400); fs.writeFileSync(at('new'), '')",
  "return fs.readdirSync(at(''), { withFileTypes: true }).map((one) => [one.name, one.isSymbolicLink(), one instanceof fs.Dirent])",
  "fs.closeSync(fs.openSync(at('link/a'))); return [fs.lstatSync(at('link')).isSymbolicLink(), fs.readlinkSync(at('link'))]",
  "fs.renameSync(at('link'), at('moved')); return [fs.existsSync(at('link/a')), text('moved/a'), text('full/a')]",
  "fs.rmSync(at('moved'), { recursive: true }); return [fs.existsSync(at('moved/a')), text('full/a')]",
  "fs.openSync(at('old'), 'wx')",
  "fs.openSync(at('none'))",
  "fs.readFileSync(at('full'))",
  "return fs.statSync(at('none'), { throwIfNoEntry: false })",
  "fs.mkdirSync(at('full'))",
  "return [1, 2].map(() => fs.mkdirSync(at('a/b/c'), { recursive: true }))",
  "fs.renameSync(at('other'), at('full'))",
  "fs.renameSync(at('old'), at('full'))",
  "fs.renameSync(at('full'), at('old'))",
  "fs.renameSync(at('full'), at('full/inner'))",
  "fs.mkdirSync(at('empty')); fs.renameSync(at('other'), at('empty')); return fs.readdirSync(at('empty'))",
  "fs.linkSync(at('new'), at('old'))",
  "fs.copyFileSync(at('new'), at('old'), fs.constants.COPYFILE_EXCL)",
  "fs.copyFileSync(at('run.sh'), at('copy')); return fs.statSync(at('copy')).mode",
  "fs.unlinkSync(at('a/b/c'))",
  "fs.rmdirSync(at('full'))",
  "fs.writeSync(fs.openSync(at('old')), 'x')",
  "fs.readSync(fs.openSync(at('old'), 'a'), Buffer.alloc(1))",
  "fs.writeFileSync('/dev/null', 'abc'); return fs.readFileSync('/dev/null', 'utf8')",
  "const [a, b] = [1, 2].map(() => fs.openSync(at('log'), 'a')); fs.writeSync(a, '1'); fs.writeSync(b, '2'); fs.writeSync(a, '3'); return text('log')",
  "return fs.readFileSync(at('old'), { flag: 'a+', encoding: 'utf8' })",
  "return fs.readdirSync(at('full')).map((name) => fs.statSync(at('full/' + name)).size)",
];

function programOf(bodies: readonly string[]): string {
  const source = `${HEAD}
    const results = [${bodies.map((body) => `() => { ${body} }`).join(',\n')}].map((run) => {
      try { return run() ?? null; } catch ({ name, message, code, errno, syscall }) { return { name, message, code, errno, syscall }; }
    });
    console.error(encodeURIComponent(JSON.stringify(results).replaceAll(import.meta.dirname, '')));
    process.exitCode = 1;`;
  return moduleFile(source, 'app.mjs', FILES);
}

function expectAgreement(file: string, bodies: readonly string[]): void {
  const byBody = (logged: string) =>
    Object.fromEntries(JSON.parse(decodeURIComponent(logged)).map((one: unknown, i: number) => [bodies[i], one]));
  const listing = () => readdirSync(join(dirname(file), 'files'), { recursive: true });
  const before = listing();
  const logged = loggedInModel(file);
  expect(listing()).toEqual(before);
  expect(byBody(logged)).toEqual(byBody(outputOf([file, ...ARGS]).stderr));
}

/** Only the screen shows what a program has logged. The program encodes its spaces, so wrapping loses nothing. */
function loggedInModel(file: string): string {
  const { stdout } = outputOf([join(PROJECT, 'src/cli/crosscore.mjs'), 'explore', file, '--', ...ARGS]);
  const [paragraph] = stdout.split('It has logged:')[1].split('\n\n');
  return paragraph.replaceAll(/\s/g, '');
}

function outputOf(args: string[]) {
  return spawnSync(process.execPath, args, { encoding: 'utf8' });
}

test('arguments, globals and recursion', () => expectAgreement(programOf(LANGUAGE), LANGUAGE));

// Windows has neither these modes and devices, nor symbolic links for every user.
test.skipIf(process.platform === 'win32')('files', () => {
  const file = programOf(FILE_CALLS);
  const at = (name: string) => join(dirname(file), 'files', name);
  utimesSync(at('old'), new Date(Date.now() - 3_600_000), new Date(Date.now() - 3_600_000));
  chmodSync(at('run.sh'), 0o755);
  symlinkSync('full', at('link'));
  expectAgreement(file, FILE_CALLS);
});

test.skipIf(process.platform === 'win32').each([
  ["fs.openSync('/dev/urandom')", 'the device or pipe /dev/urandom'],
  ["fs.readFileSync('/dev/zero')", 'the device or pipe /dev/zero'],
  ["fs.copyFileSync(at('full'), at('old'))", 'fs.copyFile from a folder'],
])('%s is inconclusive, even if the program catches errors', async (body, reason) => {
  await expect(check(programOf([body]))).rejects.toMatchObject({
    verdict: 'inconclusive',
    message: expect.stringContaining(reason),
  });
});
