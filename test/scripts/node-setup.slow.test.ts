/** The install script of the package `node`, with an npm that downloads nothing. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { satisfies } from 'semver';
import { beforeEach, expect, test } from 'vitest';
import { PROJECT } from '../../src/io/paths.mjs';
import { IS_WINDOWS } from '../on-this-system.ts';
import { temporaryFolder } from '../temporary-folder.ts';

beforeEach(({ skip }) => skip(IS_WINDOWS, 'the stand-ins for npm and Node.js are shell scripts'));

/** @param download - the text of the downloaded program; `null`: the download fails. */
function install(download: string | null, running: string) {
  const checkout = temporaryFolder();
  const cwd = join(checkout, 'node_modules/node');
  const files = {
    npm: '#!/bin/sh\n[ -z "$npm_config_allow_scripts" ]',
    ...(download !== null && { 'build/package.json': '{ "bin": { "node": "bin/node" } }', 'build/bin/node': download }),
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text, { mode: 0o755 });
  }
  const code = `Object.defineProperty(process.versions, 'node', { value: '${running}' });
    require(process.argv[1])('26.1.0', { resolve: () => require.resolve('./build/package.json') });`;
  const env = { PATH: cwd, npm_config_allow_scripts: 'some-tool' };
  const args = ['--no-deprecation', '-e', code, join(PROJECT, 'scripts/node-setup')];
  const setup = spawnSync(process.execPath, args, { cwd, env });
  // What the user sees: the output of a failed install script, or else that of `prepare`.
  const { status, stderr } =
    setup.status === 0
      ? spawnSync(process.execPath, [join(PROJECT, 'scripts/build/prepare.mjs')], { cwd: checkout })
      : setup;
  return { status, shown: String(stderr), isInstalled: existsSync(join(cwd, 'bin/node')) };
}

test("a Node.js that starts is installed, whatever the user's allow-scripts says", () => {
  expect(install('#!/bin/sh\n', '20.19.0')).toEqual({ status: 0, shown: '', isInstalled: true });
});

test.for([
  ['libatomic', '#!/bin/sh\necho "libatomic.so.1: cannot open" >&2; exit 127', 'Install the package libatomic1'],
  ['glibc', '#!/missing/loader\n', 'Install Node.js 24'],
  ['GLIBC_2.28', '#!/bin/sh\necho "GLIBC_2.28 not found" >&2; exit 1', 'Install Node.js 24'],
  ['download', null, 'Install Node.js 24'],
] as const)(
  'without %s, a recent Node.js takes over, and an old one is told what to install',
  ([cause, download, cure]) => {
    const saying = (text: string) => ({ shown: expect.stringMatching(`${cause}.*${text}`), isInstalled: false });
    expect(install(download, '24.11.1')).toEqual({ status: 0, ...saying('your Node.js 24.11.1') });
    expect(install(download, '24.11.0')).toEqual({ status: 1, ...saying(cure) });
    expect(install(download, '22.12.0')).toEqual({ status: 1, ...saying(cure) });
  },
);

test.for(['20.11.1', '20.18.3', '20.19.0', '21.7.3', '22.11.0', '22.12.0', '23.0.0', '24.0.0'])(
  'Node.js %s is refused exactly if npm would skip an optional package that the checkout needs',
  (version) => {
    const read = (name: string) => JSON.parse(readFileSync(join(PROJECT, name), 'utf8'));
    // WebAssembly builds only stand in for missing binaries.
    const needed = Object.entries<{ optional?: true; engines?: { node?: string } }>(
      read('package-lock.json').packages,
    ).filter(([path, { optional }]) => optional && !/wasm-runtime|wasm32/.test(path));
    const works = needed.every(([, { engines }]) => satisfies(version, engines?.node ?? '*'));
    expect(satisfies(version, read('package.json').devEngines.runtime.version)).toBe(works);
    const shown = works ? '' : expect.stringContaining('npm ci needs Node.js 20.19');
    expect(install('#!/bin/sh\n', version)).toMatchObject({ status: works ? 0 : 1, shown });
  },
);

test('an install with --omit=optional, in which the build fails, says how to get the packages', () => {
  const checkout = temporaryFolder();
  for (const name of ['package.json', 'scripts/build', 'src/io'])
    cpSync(join(PROJECT, name), join(checkout, name), { recursive: true });
  mkdirSync(join(checkout, 'node_modules/typescript'), { recursive: true });
  const { status, stderr } = spawnSync(process.execPath, ['scripts/build/prepare.mjs'], { cwd: checkout });
  expect([status, String(stderr)]).toEqual([1, expect.stringMatching(/^[^\n]* Run npm ci --include=optional\.\n$/)]);
});
