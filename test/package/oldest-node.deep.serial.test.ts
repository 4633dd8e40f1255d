/** On the oldest Node.js that the installed package accepts, its sources have no type error, and each command runs once. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { installNode } from '../../scripts/node-versions/install.ts';
import { COMMANDS } from '../../src/cli/commands.ts';
import { PROJECT } from '../../src/io/paths.mjs';
import { temporaryFolder } from '../temporary-folder.ts';
import { TIMEOUT_MS } from '../timeout.ts';
import { PACKED_TARBALL } from './tarball.ts';

const OLDEST = '22.22.3';
const LAUNCHER = 'node_modules/crosscore/src/cli/crosscore.mjs';
const GALLERY = 'node_modules/crosscore/reports/gallery/zen5-kvm-2c';
const PACKAGE = '--package git+file:///crosscore';

/** Node.js 22 lacks these, so the package tests for them before it uses them. */
const NEWER_FEATURES = `declare module 'node:ffi' { export const dlopen: any, getInt32: any; }
declare var Float16Array: Float32ArrayConstructor;`;

/** On a busy machine, a measurement may be inconclusive. */
const MEASURED = [0, 5];
const FAILED = [4];

/** In this order, because some read what earlier ones have written. Then come the exit codes, if they are not 0. */
const RUNS: readonly (readonly [line: string, codes?: readonly number[]])[] = [
  ['topology'],
  ['doctor'],
  ['machines laptop'],
  ['kernels'],
  ['lab counters --quick --budget 5 --runs 2 --out series', MEASURED],
  ['lab latency --quick --machine laptop --pin 0,2', MEASURED],
  ['lab increments.js --quick --budget 5', MEASURED],
  ['lab locks my-lock.js --quick --budget 5', MEASURED],
  ['lab function work.js --quick --budget 5', MEASURED],
  ['suite --labs counters --budget 5', MEASURED],
  ['calibrate --quick', MEASURED],
  ['profile increments.js'],
  ['fleet slurm --lab ringbuf'],
  [`compare ${GALLERY}/counters.json.gz series`],
  ['collect series'],
  ['report series'],
  [`trend ${GALLERY}/ringbuf`],
  ['export series --format bencher'],
  ['selfcheck:stats --seed 1'],
  ['explore tas --quick'],
  ['explore my-lock.js --quick'],
  ['stress tas --minutes 0.02'],
  ['mutants tas --operator plain-load'],
  ['nemesis raft --seeds 3'],
  [`maelstrom lin-kv --seconds 1 --no-partitions -- node ${LAUNCHER} maelstrom node raft`],
  ['play tas'],
  ['exercise 0.1 --start'],
  ['exercise 0.1', FAILED],
  ['exercise 6.1 --play'],
  ['exercise selfcheck 0.1'],
  ['exercise predict counters'],
  ['exercise grade workspace 0.1 --single', FAILED],
  [`exercise starter template 0.1 ${PACKAGE}`],
  [`exercise gradescope autograder.zip 0.1 ${PACKAGE}`],
  ['exercise page course.html 0.1 lesson:1 lab:locks'],
];

test('the version is the oldest that the manual names', () => {
  expect(readFileSync(join(PROJECT, 'docs/reference/platforms.md'), 'utf8')).toContain(
    `installed package | ${OLDEST} or later`,
  );
});

test('every command and subcommand has a run', async () => {
  for (const { name, load } of COMMANDS.filter(({ group }) => group)) {
    const { subcommands = new Map() } = (await load()).default;
    for (const words of [name, ...subcommands.keys().map((subcommand) => `${name} ${subcommand}`)])
      expect(RUNS.map(([line]) => ` ${line} `).join('\n')).toContain(` ${words} `);
  }
});

test('the package uses only what the types of that version declare', { timeout: 6 * TIMEOUT_MS }, () => {
  const folder = temporaryFolder({ 'newer.d.ts': NEWER_FEATURES });
  const types = `@types/node@${Number.parseInt(OLDEST, 10)}`;
  execFileSync('npm', ['install', '--prefix', folder, '--no-audit', '--no-fund', types]);
  const { lib } = JSON.parse(readFileSync(join(PROJECT, 'tsconfig.json'), 'utf8')).compilerOptions;
  const compilerOptions = {
    noCheck: false,
    noEmit: true,
    declaration: false,
    rewriteRelativeImportExtensions: false,
    typeRoots: ['node_modules/@types'],
    // Only the maintainers' programs and the tests have DisposableStack.
    lib: lib.filter((name: string) => name !== 'esnext.disposable'),
  };
  const config = { extends: join(PROJECT, 'tsconfig.build.json'), compilerOptions, files: ['newer.d.ts'] };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(config));
  const { status, stdout } = spawnSync(join(PROJECT, 'node_modules/.bin/tsc'), ['-p', folder], { encoding: 'utf8' });
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' });
});

describe.skipIf(process.platform !== 'linux')(`Node.js ${OLDEST} (its package on npm is for Linux)`, () => {
  let project: string;
  let node: string;

  beforeAll(() => {
    project = mkdtempSync(join(tmpdir(), 'crosscore-user-'));
    node = installNode(OLDEST, join(project, 'runtime'));
    if (PACKED_TARBALL === undefined) execFileSync('npm', ['pack', '--pack-destination', project], { cwd: PROJECT });
    const tarball = PACKED_TARBALL ?? join(project, globSync('*.tgz', { cwd: project })[0]);
    writeFileSync(join(project, 'package.json'), '{ "name": "user", "private": true, "type": "module" }');
    execFileSync('npm', ['install', '--no-audit', '--no-fund', '--prefer-offline', tarball], { cwd: project });
    cpSync(join(PROJECT, 'docs/examples'), project, { recursive: true });
    writeFileSync(join(project, 'work.js'), 'export const items = [1, 2, 3];\nexport default (item) => 2 * item;');
    return () => rmSync(project, { recursive: true });
  }, 20 * TIMEOUT_MS);

  test.for(RUNS)('%s', { timeout: 6 * TIMEOUT_MS }, ([line, codes = [0]]) => {
    const env = { ...process.env, INIT_CWD: project, PATH: dirname(node) + delimiter + process.env.PATH };
    const options = { cwd: project, env, encoding: 'utf8', timeout: 5 * TIMEOUT_MS } as const;
    const { status, stdout, stderr } = spawnSync(node, [LAUNCHER, ...line.split(' ')], options);
    expect(codes, stdout + stderr).toContain(status);
  });
});
