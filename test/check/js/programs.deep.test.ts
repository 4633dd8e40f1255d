/** Plain programs, which are checked as `node app.js` runs them. */
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { check } from '../../../src/check/js/index.ts';
import { npmRun, PROJECT } from '../../release/checkout.ts';
import { moduleFile } from './modules.ts';

/** The main thread's code begins in line 2. */
function program(main: string, worker = '', files: Record<string, string> = {}): string {
  const head = [
    "import assert from 'node:assert/strict'; import fs from 'node:fs'; import { once } from 'node:events';",
    "import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';",
    'const start = (workerData) => new Worker(new URL(import.meta.url), { workerData });',
  ];
  return moduleFile(`${head.join(' ')} if (isMainThread) {\n${main}\n} else { ${worker} }`, 'app.mjs', files);
}

const ECHO = "parentPort.on('message', (value) => parentPort.postMessage(value));";
const WORDS = 'const w = new Int32Array(new SharedArrayBuffer(4));';

test.each([
  ['an uncaught error', 'start();', "throw new Error('boom');", /app.mjs:3 throws Error: boom/],
  ['an exit code', "console.error(new Error('why')); process.exitCode = 3;", '', /code 3. It has logged: Error: why/],
  ['a data race', `${WORDS} start(w); w[0]++;`, 'workerData[0]++;', /data race/],
  ['an idle worker', 'start();', ECHO, /never exits: it is kept alive by thread 1/],
  ['an interval', 'setInterval(() => {}, 1000);', '', /not exited.*a timer at app.mjs:2/],
  ['a deadlock', "await null;\nawait once(start(), 'message');", ECHO, /Thread 0 awaits at app.mjs:3\./],
  [
    'a stuck for await',
    "const { on } = await import('node:events');\nfor await (const _ of on(start(), 'message'));",
    '',
    /at app.mjs:3 awaits/,
  ],
  [
    'a call that hangs in some runs',
    "async function main() { const [a, b] = [start(), start()]; await once(a, 'exit');\nawait once(b, 'exit'); } main();",
    '',
    /at app.mjs:3 awaits/,
  ],
  [
    'two lost updates among seven workers',
    `${WORDS} await Promise.all([1, 2, 3, 4, 5, 6, 7].map(() => once(start(w), 'exit'))); assert(w[0] > 5);`,
    'Atomics.store(workerData, 0, Atomics.load(workerData, 0) + 1);',
    /AssertionError/,
  ],
])('a program fails on %s', async (_, main, worker, message) => {
  await expect(check(program(main, worker), { timeoutMs: 600_000 })).rejects.toMatchObject({
    verdict: 'failed',
    message: expect.stringMatching(message),
  });
});

test.each([
  ["process.on('uncaughtException', () => {}); throw 1;", 'a second thread'],
  ['start(Math.random());', 'other random numbers'],
  ["(async () => { await once(start(), 'message'); })();", 'pending at each exit'],
  [
    "assert.equal([(n) => Math.abs(n), Int8Array].join(' '), '(n) => Math.abs(n) function Int8Array() { [native code] }');",
    'a second thread',
  ],
])('%s passes, and says what it has not tried', async (main, untried) => {
  expect((await check(program(main)))[0].untried).toContainEqual(expect.stringContaining(untried));
});

test.each([
  ['app.cjs', "const fs = require('fs'); exports.settings = { threads: 2 };", 'require.main === module', '__filename'],
  ['app.ts', "import fs from 'node:fs'; export enum Mode { Fast }", 'require.main === module', '__filename'],
  ['app.mjs', "import fs from 'node:fs'; export default () => {};", 'import.meta.main', 'import.meta.filename'],
])('%s is the main module, gets its arguments, and never runs for real', async (name, head, isMain, self) => {
  const source = `${head} fs.writeFileSync(${self} + '.ran', '');
    if (${isMain} && process.argv[1] === ${self}) process.exit(Number(process.argv[2]));`;
  const file = moduleFile(source, name);
  await expect(check(file, { args: ['7'] })).rejects.toThrow('exits with code 7');
  expect(existsSync(`${file}.ran`)).toBe(false);
});

const EXPORTS_MAIN = `const { isMainThread, Worker } = require('node:worker_threads');
  async function main(args) { if (isMainThread) new Worker(__filename); return args?.length ?? 0; }
  module.exports = { main };`;

test.each(['require.main === module && isMainThread', 'isMainThread'])(
  'a CommonJS file that exports main, and calls it if %s, is a program',
  async (condition) => {
    const call = 'main(process.argv.slice(2)).then((code) => { process.exitCode = code; });';
    const file = moduleFile(`${EXPORTS_MAIN} if (${condition}) ${call}`, 'app.cjs');
    expect(await check(file)).toMatchObject([{ program: 'program' }]);
    await expect(check(file, { args: ['a'] })).rejects.toThrow('exits with code 1');
  },
);

test.each(['if (!isMainThread) main();', 'if (require.main === module) process.exitCode = 0;'])(
  'a CommonJS file that exports main is a scenario with %s',
  async (rest) => {
    expect(await check(moduleFile(`${EXPORTS_MAIN} ${rest}`, 'app.cjs'))).toMatchObject([{ program: 'default' }]);
  },
);

test('a module that only exports functions is rejected', async () => {
  await expect(check(moduleFile('export function lock() {}'))).rejects.toThrow('started no thread');
});

test('a pass names --timers, which finds the call that an idle timeout loses, and its failure replays', () => {
  const file = program(
    "const worker = start(); for (const n of process.argv.slice(2)) { worker.postMessage(n); await once(worker, 'message'); fs.appendFileSync('log', n); }",
    `${ECHO} setTimeout(() => process.exit(), 1000);`,
  );
  const explore = (exitCode: number, ...args: string[]): string =>
    npmRun(PROJECT, ['explore', file, ...args], { exitCode });
  const passed = explore(0, 'a');
  expect(passed).toMatch(/add\s+--timers\s+1000/);
  expect(passed).not.toContain('all interleavings');
  const failed = explore(4, '--timers', '1000', '--', '--a');
  expect(failed).not.toMatch(/gets the (?:close|exit) event/);
  expect(explore(4, .../--timers 1000 --replay \S+ -- --a/.exec(failed)![0].split(' '))).toContain('app.mjs:2 awaits');
});

test('events without a listener are not permuted', async () => {
  const file = program(
    "await Promise.all([1, 2, 3, 4].map(() => once(start(), 'message')));",
    'parentPort.postMessage(1);',
  );
  expect(await check(file)).toMatchObject([{ preemptions: Infinity }]);
});

test('what is not modelled names its line in the sources, and its caller', async () => {
  const map = { version: 3, sources: ['watcher.ts'], mappings: 'AASA' };
  const files = {
    'lib/node_modules/watcher.cjs': "exports.watch = () => require('fs').watch('.');\n//# sourceMappingURL=watcher.map",
    'lib/node_modules/watcher.map': JSON.stringify(map),
  };
  await expect(check(program("(await import('./lib/node_modules/watcher.cjs')).watch();", '', files))).rejects.toThrow(
    /fs.watch.*stub. See watcher.ts:10, called from app.mjs:2/,
  );
});

test.each([
  [
    'a folder with brackets',
    'lab (1)/app.cjs',
    "Promise.resolve().then(() => {\nthrow new Error('wrong'); });",
    'app.cjs:2',
  ],
  [
    'a worker from the source of a function',
    'app.cjs',
    "const work = () => { for (const n of [1]) Atomics.load(new Int32Array(new SharedArrayBuffer(4)), n - 1).x.y; };\nnew (require('worker_threads').Worker)('(' + work + ')()', { eval: true });",
    'for (const n of [1]) Atomics.load(',
  ],
  ['an export that is called', 'app.mjs', 'export let a = 1; (a = 2)();', '(intermediate value) is not a function'],
])('the trace of %s quotes only the source', async (_, name, source, quoted) => {
  const { message } = await check(moduleFile(source, name)).catch((error) => error);
  expect(message).toContain(quoted);
  expect(message).not.toMatch(/\$(?:checkpoint|iteration|module)|\/\*\$/);
});

test('a command fails for a package, which may fall back, and is inconclusive in the program itself', async () => {
  const code = "try { process.getBuiltinModule('child_process').execSync('nproc'); } catch {}";
  const file = program("await import('./lib/node_modules/cpus.cjs');", '', { 'lib/node_modules/cpus.cjs': code });
  expect((await check(file))[0].untried).toContain('a successful execSync()');
  await expect(check(program(code))).rejects.toMatchObject({ verdict: 'inconclusive' });
});

test('a forked process exchanges JSON, and ends when its last listener is gone', async () => {
  const main = `const child = (await import('node:child_process')).fork(new URL('child.cjs', import.meta.url), ['x']);
    child.send(new Date(0));
    assert.deepEqual((await Promise.all([once(child, 'message'), once(child, 'close')])).map(([one]) => one), ['string x true', 0]);`;
  const child =
    "process.once('message', (value) => process.send([typeof value, process.argv[2], require('worker_threads').isMainThread].join(' ')));";
  expect(await check(program(main, '', { 'child.cjs': child }))).toMatchObject([{ preemptions: Infinity }]);
});

test.for(['await workers.close();', ''])('the tasks of pool() run in the model, which ends with `%s`', async (end) => {
  const main = `const workers = (await import('crosscore')).pool({ threads: 1 });
    process.exitCode = await workers.run(3, new URL('square.mjs', import.meta.url));
    ${end}`;
  const task = 'setInterval(() => {}, 1000).unref(); export default (n) => n * n;';
  const checked = check(program(main, '', { 'square.mjs': task }), { timeoutMs: 600_000 });
  await expect(checked).rejects.toThrow('exits with code 9');
});

test('an interval of a task keeps the program alive, as it does in Node.js', async () => {
  const main = `await (await import('crosscore')).pool({ threads: 1 }).run(3, new URL('square.mjs', import.meta.url));`;
  const task = 'setInterval(() => {}, 1000); export default (n) => n * n;';
  const checked = check(program(main, '', { 'square.mjs': task }), { timeoutMs: 600_000 });
  await expect(checked).rejects.toThrow(/not exited|never exits/);
});
