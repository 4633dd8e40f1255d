import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, test, vi } from 'vitest';
import { LAUNCHER } from '../../src/cli/terminal/launcher.ts';
import { PROJECT } from '../../src/io/paths.mjs';
import { temporaryFolder } from '../temporary-folder.ts';
import { TIMEOUT_MS } from '../timeout.ts';
import { profile } from './run.ts';
import { expectUnchanged, hasTerminals, inTerminal, RARER_PROGRAMS } from './unchanged.ts';

test.for(RARER_PROGRAMS)('$name', expectUnchanged);

test("a package's command gets its arguments unchanged", async () => {
  const folder = temporaryFolder({
    'node_modules/.bin/show.cjs': 'console.log(JSON.stringify(process.argv.slice(2)));',
    'node_modules/.bin/show.cmd': '@node "%~dp0show.cjs" %*\r\n',
  });
  const command = process.platform === 'win32' ? 'show' : 'node_modules/.bin/show.cjs';
  const args = ['end$', '{"a":1}', 'a b', 'a&b', '^', ''];
  expect(JSON.parse((await profile(folder, [command, ...args])).stdout)).toEqual(args);
});

test('--timeout ends threads in any state without a crash', async () => {
  const app = `const { isMainThread, Worker, workerData } = require('node:worker_threads');
    const words = new Int32Array(new SharedArrayBuffer(4));
    const churn = () => new Worker('', { eval: true }).on('exit', churn);
    const load = () => import('data:text/javascript,' + Math.random()).then(load);
    const jobs = { churn, load, wait: () => Atomics.wait(words, 0, 0), poll() { for (;;) Atomics.wait(words, 0, 0, 0.1); } };
    if (isMainThread) for (const name in jobs) new Worker(__filename, { workerData: name });
    jobs[workerData ?? 'poll']();`;
  const { code, screen } = await profile(temporaryFolder({ 'app.cjs': app }), ['--timeout', '2', 'app.cjs']);
  expect(screen).toMatch(/^ When the program was stopped.* The program ran for/);
  expect(code).toBe(124);
});

describe.skipIf(!hasTerminals)("Ctrl-C in a terminal (needs Linux's script(1))", () => {
  const READY = "require('node:fs').writeFileSync('ready', String(process.pid));";
  const BLOCKED_WORKER = `const { isMainThread, Worker } = require('node:worker_threads');
    if (isMainThread) new Worker(__filename);
    else { ${READY} Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0); }`;

  async function pressCtrlC(app: string, ...launcher: string[]) {
    const cwd = temporaryFolder({ 'app.cjs': app });
    const [file, ...args] = inTerminal([process.execPath, LAUNCHER, 'profile', '--out', 'out', ...launcher, 'app.cjs']);
    const child = spawn(file, args, { cwd, env: { ...process.env, INIT_CWD: cwd, NO_COLOR: '1' } });
    const ready = join(cwd, 'ready');
    const pid = await vi.waitUntil(() => existsSync(ready) && readFileSync(ready, 'utf8').trim(), TIMEOUT_MS);
    child.stdin.write('\x03');
    const [screen, [code]] = await Promise.all([text(child.stdout), once(child, 'exit')]);
    await vi.waitFor(() => expect(existsSync(`/proc/${pid}/cwd`)).toBe(false), TIMEOUT_MS);
    return { code, screen: screen.replaceAll(/\s+/g, ' ') };
  }

  test.each([
    ['directly', []],
    ['under tsx', [join(PROJECT, 'node_modules/.bin/tsx')]],
    ['under a shell', ['sh', '-c', `"${process.execPath}" "$0"; true`]],
  ])('shows a blocked worker and keeps its samples, %s', async (_, launcher) => {
    const { code, screen } = await pressCtrlC(BLOCKED_WORKER, ...launcher);
    expect(screen).toMatch(/worker \d: blocked in Atomics\.wait.* with 1 worker/);
    expect(screen).not.toMatch(/wrote no samples|debugger/);
    expect(code).toBe(130);
  });

  test('closing the terminal keeps the samples', async () => {
    const cwd = temporaryFolder({ 'app.cjs': BLOCKED_WORKER });
    const [file, ...args] = inTerminal([process.execPath, LAUNCHER, 'profile', '--out', 'out', 'app.cjs']);
    const terminal = spawn(file, args, { cwd, env: { ...process.env, INIT_CWD: cwd } });
    const ready = join(cwd, 'ready');
    const pid = await vi.waitUntil(() => existsSync(ready) && readFileSync(ready, 'utf8').trim(), TIMEOUT_MS);
    // A shell passes the hang-up on to the process group of its job.
    const group = Number(readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)?.split(' ')[2]);
    process.kill(-group, 'SIGHUP');
    terminal.kill('SIGKILL');
    await vi.waitFor(() => expect(existsSync(`/proc/${group}/cwd`)).toBe(false), TIMEOUT_MS);
    const [page] = globSync('out/*.html', { cwd });
    expect(readFileSync(join(cwd, page), 'utf8')).toMatch(/blocked in Atomics\.wait/);
    expect(existsSync(`/proc/${pid}/cwd`)).toBe(false);
  });

  test('shows a loop', async () => {
    expect((await pressCtrlC(`${READY} for (;;);`)).screen).toContain('main: running');
  });

  test('shows the line of execSync', async () => {
    const { screen } = await pressCtrlC("require('node:child_process').execSync('echo $$ > ready; exec sleep 1000');");
    expect(screen).toMatch(/main: blocked [\w ]*child process[\w ]* app\.cjs:1/);
  });

  test('calls a handler once, after the threads were asked', async () => {
    const handler = `if (isMainThread) process.on('SIGINT', () => (console.log('handled'), setTimeout(process.exit, 600, 3)));`;
    const { code, screen } = await pressCtrlC(BLOCKED_WORKER + handler);
    expect(screen.match(/handled(?= )/g)).toHaveLength(1);
    expect(screen).toContain('worker 1: blocked in Atomics.wait');
    expect(code).toBe(3);
  });
});
