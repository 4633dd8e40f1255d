/** `bench:handles --against`, with the package that `npm ci` has built. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { GROUPS, Installation } from '../../bench/programs/handles/installation.ts';
import { EXIT } from '../../src/cli/terminal/failure.ts';
import { PROJECT } from '../../src/io/paths.mjs';
import { TIMEOUT_MS } from '../timeout.ts';

function bench(...args: string[]) {
  const options = { cwd: PROJECT, encoding: 'utf8', timeout: TIMEOUT_MS } as const;
  return spawnSync(process.execPath, ['bench/programs/handles.ts', ...args], options);
}

/** Returns the folder of a package whose `channel` has this body. */
function packageWith(channel: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'crosscore-older-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const manifest = { version: '0.0.1', type: 'module', exports: './dist/src/library/index.js' };
  mkdirSync(join(folder, 'dist/src/library'), { recursive: true });
  writeFileSync(join(folder, 'package.json'), JSON.stringify(manifest));
  writeFileSync(
    join(folder, manifest.exports),
    `export let counter, mutex, open; export const channel = () => ${channel};`,
  );
  return folder;
}

test.for(GROUPS)('the programs of %s pass their own checks', async (group) => {
  using installation = new Installation(PROJECT, process.execPath);
  for (const program of await installation.programsOf(group)) {
    const { timeNs, peakKib } = await installation.measure(program);
    expect([timeNs, peakKib].every(Number.isFinite), program.name).toBe(true);
  }
});

test('it fails against a package whose channels take no memory', () => {
  const older = packageWith('({ send: () => true, receiveInto: () => true })');
  const { status, stdout } = bench('--against', older, '--only', 'few-channels-survive');
  expect(stdout).toMatch(/1\.5x.*0\.0\.1.*few-channels-survive/);
  expect(status).toBe(EXIT.regression);
});

test('a wrong result is reported with its program and version', () => {
  const { status, stderr } = bench('--against', packageWith('({ send() {}, receive() {} })'), '--only', 'two-channels');
  expect(stderr).toContain('two-channels failed with 0.0.1');
  expect(status).toBe(EXIT.incorrect);
});

test.for([
  [['--only', 'team'], 'with --against'],
  [['--against', join(PROJECT, 'docs')], 'no built crosscore package'],
  [['--against', PROJECT, '--node', 'missing'], 'Cannot run'],
] as const)('%j is rejected', ([args, message]) => {
  const { status, stderr } = bench(...args);
  expect(stderr.replaceAll(/\s+/g, ' ')).toContain(message);
  expect(status).toBe(EXIT.usage);
});
