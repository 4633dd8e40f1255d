/** `lab function` as a user runs it. */
import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, globSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { PROJECT } from '../../../src/io/paths.mjs';
import { labResult } from '../../../src/results/format/schema.ts';
import { findingText } from '../../../src/results/text/finding-text.ts';
import { ITEMS } from '../../lab/function/modules.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { TIMEOUT_MS } from '../../timeout.ts';
import { callAll } from '../calls.ts';
import { ended, start } from '../lab-process.ts';

const EXAMPLE = 'labs/function/primes.js';
const SHORT = ['--quick', '--budget', '5', '--threads', '2'];

const startOn = (module: string, out: string, ...flags: string[]) =>
  start('lab:function', module, '--out', out, ...flags);
const resultIn = (out: string) => globSync(join(out, 'function/*.json'))[0];
const recordIn = (out: string) => labResult.parse(JSON.parse(readFileSync(resultIn(out), 'utf8')));

test('the guide’s example is measured, verified, and reported again from its file', async () => {
  expect(readFileSync(join(PROJECT, 'docs/guide/function.md'), 'utf8')).toContain(
    readFileSync(join(PROJECT, EXAMPLE), 'utf8'),
  );
  const out = temporaryFolder();
  const { code, stdout, stderr } = await ended(startOn(EXAMPLE, out, ...SHORT, '--json', '--seed', '7'));
  expect(code, stderr).toBe(0);
  const events = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  expect([...new Set(events.map(({ type }) => type))]).toEqual(['start', 'trial', 'result']);
  const { cells, command, overview } = recordIn(out);
  expect(new Set(cells.map(({ subject }) => subject))).toEqual(new Set(['loop', 'pool', 'piscina', 'copy']));
  expect(command).toBe(`npm run lab:function -- ./${EXAMPLE} --quick --budget 5 --threads 2 --seed 7`);
  const [finding] = overview.findings;
  for (const line of overview.choice?.code.split('\n') ?? []) expect(stderr).toContain(`  ${line}\n`);
  expect(finding.sentence).toMatch(/^(?:Use|Keep the loop:?|Inconclusive:) /m);
  expect(stderr.replaceAll(/\s+/g, ' ')).toContain(`${findingText(finding)} ${finding.note}`);
  expect(callAll([['report', resultIn(out)]])[0].code).toBe(0);
  expect(readFileSync(join(out, 'index.html'), 'utf8')).toContain(recordIn(out).lab.name);
});

test('other results on threads exit with 4, and what the function prints stays out of the output', async () => {
  const source = `import { isMainThread } from 'node:worker_threads'; ${ITEMS}
    export default () => { console.log('chatter'); return isMainThread; };`;
  const out = temporaryFolder({ 'work.mjs': source });
  const { code, stdout, stderr } = await ended(startOn(join(out, 'work.mjs'), out, ...SHORT));
  expect(code, stderr).toBe(4);
  expect(stdout.replaceAll('\n', ' ')).toMatch(/pool\(\).*other results/);
  expect(stdout).toContain('The module prints.');
  expect(stdout + stderr).not.toContain('chatter');
});

test('a function that fails only with Piscina exits with 0', async () => {
  const source = 'export default (bytes) => bytes.readUInt8(0); export const items = [Buffer.of(1), Buffer.of(2)];';
  const out = temporaryFolder({ 'work.mjs': source });
  const { code, stderr } = await ended(startOn(join(out, 'work.mjs'), out, ...SHORT));
  expect(code, stderr).toBe(0);
  const failed = recordIn(out).cells.filter(({ error }) => error !== undefined);
  expect(new Set(failed.map(({ subject }) => subject))).toEqual(new Set(['piscina']));
});

test('Ctrl-C keeps the finished cases', async () => {
  const out = temporaryFolder();
  const lab = startOn(EXAMPLE, out, '--threads', '2', '--budget', '600', '--json');
  const result = ended(lab);
  for (let text = ''; !text.includes('"trial"'); ) text += await once(lab.stdout!, 'data');
  process.kill(-lab.pid!, 'SIGINT');
  expect((await result).code).toBe(130);
  expect(recordIn(out).complete).toBe(false);
  expect(recordIn(out).cells.map(({ error }) => error)).toEqual(expect.arrayContaining([undefined]));
});

test('Ctrl-C during a synchronous loop leaves no process behind', async () => {
  const source = `import { renameSync, writeFileSync } from 'node:fs'; ${ITEMS}
    const beside = (name) => new URL(name, import.meta.url);
    export default () => { writeFileSync(beside('new'), String(process.pid)); renameSync(beside('new'), beside('pid')); for (;;); };`;
  const out = temporaryFolder({ 'work.mjs': source });
  const lab = startOn(join(out, 'work.mjs'), out, '--timeout', '600');
  await vi.waitUntil(() => existsSync(join(out, 'pid')), TIMEOUT_MS);
  process.kill(-lab.pid!, 'SIGINT');
  await ended(lab);
  const pid = readFileSync(join(out, 'pid'), 'utf8');
  // In a container without an init process, it stays a zombie.
  const state = () => spawnSync('ps', ['-o', 'stat=', '-p', pid], { encoding: 'utf8' }).stdout;
  await vi.waitFor(() => expect(state()).toMatch(/^\s*(?:Z|$)/), TIMEOUT_MS);
});

test('without Piscina, the rest is measured', () => {
  const copy = temporaryFolder();
  for (const name of ['src', 'labs/function', 'package.json', 'tsconfig.json'])
    cpSync(join(PROJECT, name), join(copy, name), { recursive: true });
  mkdirSync(join(copy, 'node_modules'));
  for (const name of readdirSync(join(PROJECT, 'node_modules')).filter((name) => name !== 'piscina'))
    symlinkSync(join(PROJECT, 'node_modules', name), join(copy, 'node_modules', name));
  const args = ['src/cli/crosscore.mjs', 'lab', 'function', EXAMPLE, ...SHORT];
  const stdout = execFileSync(process.execPath, args, { cwd: copy, env: {}, encoding: 'utf8', stdio: 'pipe' });
  expect(stdout).toMatch(/Piscina.*not installed/);
  expect(recordIn(join(copy, 'reports')).subjects.map(({ name }) => name)).toEqual(['loop', 'pool', 'copy']);
});

test('what cannot be measured exits with 2 and a message', () => {
  const out = temporaryFolder({ 'none.mjs': ITEMS, 'wide.mjs': 'e\0x\0' });
  const calls = [
    [['function'], 'Name the module'],
    [['function', 'absent.js'], 'absent.js: no such file'],
    [['function', 'labs'], 'labs is not a file'],
    [['function', EXAMPLE, EXAMPLE], 'Expected one module'],
    [['function', EXAMPLE, '--machine', 'xeon-2s'], 'Expected a known flag'],
    [['function', EXAMPLE, '--export', 'count', '--out', out], 'exports no function named count'],
    [['function', join(out, 'none.mjs'), '--out', out], 'none.mjs: The module exports no function.'],
    [['function', join(out, 'wide.mjs')], 'is not UTF-8 text'],
    [['--quick', 'function', EXAMPLE], 'flags follow its name'],
  ] as const;
  expect(callAll(calls.map(([args]) => ['lab', ...args]))).toEqual(
    calls.map(([, text]) => ({ code: 2, stdout: '', stderr: expect.stringContaining(text) })),
  );
});
