/** The entry point: help, version, aliases and unknown commands. */

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { LAUNCHER } from '../../src/cli/terminal/launcher.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { printed } from '../on-this-system.ts';
import { npmScripts } from '../release/commands.ts';
import { TIMEOUT_MS } from '../timeout.ts';

function crosscore(args: string, ...nodeOptions: string[]) {
  const call = [...nodeOptions, LAUNCHER, ...args.split(' ').filter(Boolean)];
  const { status, stdout, stderr } = spawnSync(process.execPath, call, { encoding: 'utf8', timeout: TIMEOUT_MS });
  return { status, stdout, stderr };
}

test('the help lists exactly the commands that have an npm script, by task', () => {
  const { status, stdout } = crosscore('');
  const listed = [...stdout.matchAll(/^ {2}([a-z:]+) {2,}/gm)].map(([, name]) => name);
  const aliases = Object.entries(npmScripts()).filter(([name, script]) => script.endsWith(`crosscore.mjs ${name}`));
  expect(listed.sort()).toEqual(aliases.map(([name]) => name).sort());
  expect(stdout).toMatch(/^Run the labs:\n {2}lab /m);
  expect(stdout).toContain('benchmark your own file');
  expect(status).toBe(0);
  expect(crosscore('-h').stdout).toBe(stdout);
});

test('--version prints the version of the package', () => {
  const { version } = JSON.parse(readFileSync(join(PROJECT, 'package.json'), 'utf8'));
  expect(crosscore('--version')).toEqual({ status: 0, stdout: `${version}\n`, stderr: '' });
});

test.each(['help doctor', 'doctor -h', 'doctor -- --help'])('%s prints the flags and examples of doctor', (args) => {
  const stdout = expect.stringMatching(/^Usage: npm run doctor "?--"? .*--json .*Examples:/s);
  expect(crosscore(args)).toEqual({ status: 0, stdout, stderr: '' });
});

test.each([
  ['lba', "Expected a command, found 'lba': did you mean lab?"],
  ['--verison', "Expected a command, found '--verison': did you mean --version?"],
  ['lab:ringbif', "Expected a known lab, found 'ringbif': did you mean ringbuf?"],
  ['doctor --version', "Expected a known flag, found '--version': use one of --json, --help."],
])('%s is refused in one sentence', (args, sentence) => {
  expect(crosscore(args)).toEqual({ status: 2, stdout: '', stderr: `${sentence}\n` });
});

test.each([
  ['help xyzzy', "Expected a command, found 'xyzzy': use one of lab, report, "],
  ['./work.js', printed('run npm run lab:function -- ./work.js.')],
  ['lab Work.ts --quick', 'Work.ts: no such file.'],
  ['lab src/io/counted.ts --quick', printed('run npm run lab:function -- src/io/counted.ts.')],
])('%s gets a hint', (args, hint) => {
  expect(crosscore(args)).toEqual({ status: 2, stdout: '', stderr: expect.stringContaining(hint) });
});

test('a crash is reported as a bug, with its stack', () => {
  const bug = 'data:text/javascript,process.stdout.write = () => new Array(-1)';
  const { status, stderr } = crosscore('--version', '--import', bug);
  expect(stderr).toMatch(/^crosscore crashed\. .* bug in crosscore.*\nRangeError: Invalid array length\n +at /);
  expect(status).toBe(2);
});

test.each(['--help', 'topology --help', 'lab ringbuf --help'])(
  '%s fits 40 columns and loses no word; examples stay whole',
  (args) => {
    const terminal = 'data:text/javascript,Object.assign(process.stdout, { isTTY: true, columns: 40 })';
    const { stdout } = crosscore(args, '--import', terminal);
    expect(stdout.split('\n').filter((line) => line.length > 40 && !line.startsWith('  npm run '))).toEqual([]);
    expect(stdout.split(/\s+/)).toEqual(crosscore(args).stdout.split(/\s+/));
  },
);
