import { spawnSync } from 'node:child_process';
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../temporary-folder.ts';
import { TIMEOUT_MS } from '../../timeout.ts';
import { commandOf, runLab } from '../lab-process.ts';

const LOCK = `interface Unused {
  field: number;
}
setInterval(() => {}, 1000);
console.log('loaded');
let calls = 0;
function lock(): void {
  if (++calls < 100) return;
  for (const clue of ['first', 'second']) console.log(clue, process.env.MY_SETTING);
  throw new Error('bad state');
}
export default { kind: 'lock', create: () => new SharedArrayBuffer(4), open: () => ({ lock, unlock() {} }) };`;

test('a module has its environment and its log lines, names its line, and does not keep the lab alive', () => {
  const folder = temporaryFolder({ 'mine.ts': LOCK });
  const [node, ...lab] = commandOf('lab');
  const flags = ['--quick', '--budget', '5', '--section', 'uncontended', '--json', '--out', folder];
  const { status, stdout, stderr } = spawnSync(node, [...lab, 'locks', join(folder, 'mine.ts'), ...flags], {
    encoding: 'utf8',
    env: { ...process.env, MY_SETTING: 'set' },
    timeout: 2 * TIMEOUT_MS,
  });
  expect(status, stderr).toBe(4);
  for (const text of ['loaded\n', 'first set\nsecond set\n', '(mine.ts:10)']) expect(stderr).toContain(text);
  const events = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  expect(events.at(-1).type).toBe('result');
});

test('--node records a series for each executable, and compares them', async () => {
  const out = temporaryFolder();
  const flags = 'counters --quick --budget 5 --subjects fetch-add --threads 1 --backend js --runs 1'.split(' ');
  const { code, stdout, stderr } = await runLab(...flags, '--out', out, '--node', process.execPath);
  expect(code, stderr).toBe(0);
  expect(stdout).toContain('comparison.html');
  expect(globSync('node-versions/*/node-*/counters/*.json', { cwd: out })).toHaveLength(2);
  expect(await runLab(...flags, '--out', out, '--node', out)).toMatchObject({ code: 2, stdout: '' });
});

test('--node passes on the log lines of every run of a module', async () => {
  const folder = temporaryFolder({
    'mine.mjs': `let isFirst = true;
function lock() {
  if (isFirst) console.log('locked once');
  isFirst = false;
}
export default { kind: 'lock', create: () => new SharedArrayBuffer(4), open: () => ({ lock, unlock() {} }) };`,
  });
  const flags = '--quick --budget 5 --section uncontended --runs 1'.split(' ');
  const module = join(folder, 'mine.mjs');
  const { stderr } = await runLab('locks', module, ...flags, '--out', folder, '--node', process.execPath);
  expect(stderr.slice(stderr.lastIndexOf('% done'))).toContain('locked once\n');
});

test('threads do not inherit a real-time priority', ({ skip }) => {
  skip(spawnSync('chrt', ['-f', '1', 'true']).status !== 0, 'chrt -f is missing or not permitted');
  const program = `require(${JSON.stringify(join(import.meta.dirname, '../../../src/machine/threads/real-time.ts'))}).keepRealTimeToThisThread();
    new worker_threads.Worker("console.log(require('fs').readFileSync('/proc/thread-self/stat', 'utf8').split(' ')[40])", { eval: true });`;
  expect(spawnSync('chrt', ['-f', '1', process.execPath, '-e', program], { encoding: 'utf8' }).stdout).toBe('0\n');
});
