/** The package of `npm run pack:library` is the whole library and nothing else. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, globSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { npmRun, PROJECT } from '../release/checkout.ts';
import { modulesOf } from '../release/package.ts';
import { DOCUMENTED, filesOf, pathOf, readTable } from '../release/releases.ts';
import { TIMEOUT_MS } from '../timeout.ts';

const TOOLS = /^(?:check|course|exercise|machine|net|replication)\b/;
const MAX_INSTALLED_BYTES = 2_000_000;

/** A user's project. */
let project: string;
let tarball: string;
let installed: string;

beforeAll(() => {
  project = mkdtempSync(join(tmpdir(), 'crosscore-user-'));
  tarball = npmRun(PROJECT, ['pack:library', '--out', project]).trim();
  writeFileSync(join(project, 'package.json'), '{ "name": "user", "private": true, "type": "module" }');
  execFileSync('npm', ['install', '--offline', '--no-audit', '--no-fund', '--cache=.npm', tarball], { cwd: project });
  cpSync(pathOf(DOCUMENTED, 'programs'), join(project, DOCUMENTED), { recursive: true });
  installed = join(project, 'node_modules/crosscore');
  return () => rmSync(project, { recursive: true });
}, 2 * TIMEOUT_MS);

const read = (file: string): string => readFileSync(join(installed, file), 'utf8');

test('it installs as crosscore, alone, and is small', () => {
  expect(globSync('node_modules/{*,.bin/*}', { cwd: project })).toEqual([join('node_modules/crosscore')]);
  expect(Object.keys(JSON.parse(read('package.json'))).filter((key) => /dependencies|scripts/i.test(key))).toEqual([]);
  const sizes = globSync('**/*.*', { cwd: installed }).map((file) => statSync(join(installed, file)).size);
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(MAX_INSTALLED_BYTES);
});

test('its code and types import only Node.js and each other', () => {
  const imported = globSync('dist/**/*.{js,ts}', { cwd: installed }).flatMap((file) =>
    [...read(file).matchAll(/^(?:import|export) (?:.* from )?['"]([^.].*)['"];$/gm)].map(([, name]) => name),
  );
  expect(imported).toContain('node:worker_threads');
  expect(imported.filter((name) => !name.startsWith('node:'))).toEqual([]);
});

test('it exports the documented modules, except those that need other packages or belong to the course', () => {
  const modules = readTable(DOCUMENTED, 'exports.json').map(([module]) => module);
  const now = modulesOf(project);
  expect(modules.filter((module) => now.includes(module))).toEqual(modules.filter((module) => !TOOLS.test(module)));
});

test('the types of an algorithm have the documentation of its contract', () => {
  expect(read('dist/src/ringbuf/spsc-cached.d.ts')).toMatch(/\*\/\nexport declare function tryPush/);
});

test.each([
  ['publint', '--strict'],
  ['attw', '--profile', 'esm-only'],
])('%s finds no problem', (tool, ...flags) => {
  const { status, stdout, stderr } = spawnSync(join(PROJECT, 'node_modules/.bin', tool), [...flags, tarball], {
    cwd: project,
    encoding: 'utf8',
  });
  expect(status, stdout + stderr).toBe(0);
});

const programs = filesOf(DOCUMENTED, 'programs')
  .map((path) => ({ name: basename(path), text: readFileSync(path, 'utf8') }))
  .filter(({ text }) => ![...text.matchAll(/from 'crosscore\/(.*)'/g)].some(([, module]) => TOOLS.test(module)));

test.each(programs)('the program $name runs', ({ name }) => {
  const { status, stderr } = spawnSync(process.execPath, [name], {
    cwd: join(project, DOCUMENTED),
    encoding: 'utf8',
    timeout: TIMEOUT_MS,
  });
  expect(status, stderr).toBe(0);
});
