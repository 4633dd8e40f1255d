/** Messages, workers and modules: what Node.js guarantees must pass, and what it does not must fail. */
import { execFileSync } from 'node:child_process';
import { builtinModules } from 'node:module';
import { expect, test } from 'vitest';
import { check } from '../../../src/check/js/index.ts';
import { moduleFile } from './modules.ts';
import { verdictsOf } from './verdicts.ts';

const HEAD = `import assert, { deepEqual as same } from 'node:assert/strict';
import { AsyncLocalStorage } from 'node:async_hooks';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { setTimeout as sleep } from 'node:timers/promises';
import { receiveMessageOnPort, Worker } from 'node:worker_threads';
const url = (name) => new URL(name, import.meta.url);
const start = (code, workerData, options) =>
  new Worker('const { parentPort, workerData } = require("worker_threads");' + code, { eval: true, workerData, ...options });
const eventsOf = (worker) => new Promise((resolve) => {
  const seen = [];
  worker.on('message', (value) => seen.push(value)).on('error', (error) => seen.push(error.code));
  worker.on('exit', (code) => resolve([...seen, code]));
});`;
const LOCALS = 'const w = new Int32Array(new SharedArrayBuffer(8)), { port1, port2 } = new MessageChannel();';

const FILES = {
  'a.mjs':
    "import { twice } from './b.mjs'; export let n = 1; export const m = twice(); export default function up() { n++; }",
  'b.mjs': "import { n } from './a.mjs'; export const twice = () => 2 * n; export * from './c.cjs';",
  'c.cjs':
    "exports.name = require('path').basename(__filename); exports.data = require('./d.json'); with (exports) data.sloppy = true;",
  'd.json': '{}',
  'awaits.mts':
    "import { parentPort } from 'node:worker_threads'; const { m }: { m: number } = await import('./a.mjs'); parentPort!.postMessage(m);",
  'preload.cjs': 'globalThis.preloaded = 7;',
};

const GUARANTEED = [
  "same(await eventsOf(start('parentPort.postMessage(1); parentPort.postMessage(2)')), [1, 2, 0])",
  "same(await eventsOf(start('throw Object.assign(new Error(), { code: 9 })')), [9, 1])",
  "same(await eventsOf(start('Promise.reject(Object.assign(new Error(), { code: 9 }))')), [9, 1])",
  `same(await eventsOf(start('process.on("uncaughtException", () => process.exit(5)); setImmediate(() => { throw 1; })')), [5])`,
  `same(await eventsOf(start('process.on("exit", (code) => parentPort.postMessage(code)); process.exitCode = 3')), [3, 3])`,
  "same(await eventsOf(start('setTimeout(() => parentPort.postMessage(1), 1e6).unref()')), [0])",
  "same(await eventsOf(start('Atomics.waitAsync(workerData, 0, 0)', w)), [0])",
  "same(await eventsOf(start('parentPort.postMessage(process.env.A + process.argv[2])', 0, { env: { A: 1 }, argv: [2] })), ['12', 0])",
  "same(await eventsOf(start('parentPort.postMessage(preloaded)', 0, { execArgv: ['-r', import.meta.dirname + '/preload.cjs'] })), [7, 0])",
  "same(await eventsOf(new Worker(url('awaits.mts'))), [2, 0])",
  "same(await eventsOf(new Worker(url('missing.js'))), ['MODULE_NOT_FOUND', 1])",
  "same(await eventsOf(new Worker(url('data:text/javascript,process.exit(4)'))), [4])",
  "const worker = start('parentPort.postMessage(0); Atomics.wait(workerData, 0, 0)', w); await once(worker, 'message'); same([await worker.terminate(), worker.threadId], [1, -1])",
  "const worker = start('parentPort.once(`message`, () => {})'); await once(worker, 'online'); worker.postMessage(0); await once(worker, 'exit')",
  "w[0] = 1; await once(start('workerData[0]++; parentPort.postMessage(0)', w), 'message'); same(w[0], 2)",
  "await start('workerData[0]++', w).terminate(); w[0]++",
  "start('workerData.postMessage(1)', port2, { transferList: [port2] }); let got; while (!(got = receiveMessageOnPort(port1))); same(got, { message: 1 })",
  "start('workerData.postMessage(1)', port2, { transferList: [port2] }); port1.onmessage = ({ data }) => (w[0] = data); await once(port1, 'close'); same(w[0], 1)",
  "port1.postMessage(1); await sleep(1); same(await once(port2, 'message'), [1]); port1.close(); await once(port1, 'close')",
  'const { buffer } = Uint8Array.of(7); port1.postMessage(buffer, [buffer]); same([buffer.byteLength, ...new Uint8Array(receiveMessageOnPort(port2).message)], [0, 7])',
  "for (const value of [() => {}, Symbol(), port2, Promise.resolve()]) assert.throws(() => port1.postMessage(value), { name: 'DataCloneError' })",
  "const all = [0, -0, '0', 0n, [0], { 0: 0 }, new Set([0]), new Date(0), new Date(1), /a/, /b/, Int8Array.of(0), Int8Array.of(1), new RangeError('a')]; for (const one of all) port1.postMessage(one); same(all.map(() => receiveMessageOnPort(port2).message), all)",
  "await assert.rejects(sleep(1e6, 0, { signal: AbortSignal.timeout(1) }), { name: 'AbortError' })",
  "const a = await import(url('a.mjs')), b = await import(url('b.mjs')); a.default(); same([a.n, a.m, b.twice(), b.name], [2, 2, 4, 'c.cjs']); assert.equal(b.data, createRequire(url('a.mjs'))('./d.json'))",
  "assert(process.memoryUsage().heapUsed > 0 && crypto.randomUUID() !== crypto.randomUUID()); (await import('node:perf_hooks')).createHistogram().record(1)",
  'let isDone; setTimeout(() => (isDone = true), 5); while (!isDone) await new Promise(setImmediate)',
  'const real = setTimeout; globalThis.setTimeout = () => 7; same(setTimeout(), 7); globalThis.setTimeout = real',
  "const b = Buffer.from(w.buffer); b.latin1Write('abc', 1, 2); Buffer.prototype.utf8Write.call(b, 'd', 3); Buffer.from('e').copy(b, 4); same(b.latin1Slice(1, 5), 'abde')",
  'w[1] = 0x01010101; const b = Buffer.from(w.buffer), own = Buffer.alloc(2); Buffer.prototype.copy.call(b, own, 0, 3); same([...own, ...Buffer.alloc(1).fill(b.subarray(4))], [0, 1, 1])',
  "const request = new AsyncLocalStorage(); for (const event of ['message', 'exit']) same(await request.run(1, () => new Promise((done) => start('parentPort.postMessage(0)').on(event, () => done(request.getStore())))), 1)",
  "const worker = start('console.log(`a%d`, 1); process.stderr.write(`b`)', 0, { stdout: true, stderr: true }); same(String([await worker.stdout.toArray(), await worker.stderr.toArray()]), 'a1\\n,b')",
  "const before = process.hrtime.bigint(); const [at] = await once(start('parentPort.postMessage(process.hrtime.bigint())'), 'message'); assert(before < at && at < process.hrtime.bigint())",
  "const before = Date.now(); await once(start('for (const end = Date.now() + 20; Date.now() < end; );'), 'exit'); assert(Date.now() - before >= 20)",
  'assert(performance.now() > 0); same(Atomics.store(w, 0, 1.5), 1)',
];

const NOT_GUARANTEED = {
  "same(await Promise.race([1, 2].map((n) => once(start('parentPort.postMessage(workerData)', n), 'message'))), [1])":
    'AssertionError',
  "const first = Promise.race([1, 2, 3].map((n) => { const c = new MessageChannel(); c.port1.postMessage(n); return once(c.port2, 'message'); })); assert.notEqual((await first)[0], 2)":
    'AssertionError',
  "same(await eventsOf(start('parentPort.postMessage(1); throw { code: 9 }')), [1, 9, 1])": 'AssertionError',
  "start('Atomics.store(workerData, 0, 1)', w); same(Atomics.load(w, 0), 0)": 'AssertionError',
  "await start('for (const i of [0, 1]) workerData[i] = 1', w).terminate(); same(w[0], w[1])": 'AssertionError',
  "const ended = start('workerData[1] = Atomics.load(workerData, 0)', w).terminate(); Atomics.store(w, 0, 1); await ended; same(w[1], 0)":
    'AssertionError',
  "await once(start('parentPort.postMessage(0); workerData[0]++; parentPort.postMessage(0)', w), 'message'); w[0]++":
    'race',
  "start('Atomics.wait(workerData, 0, 0)', w); Atomics.store(w, 0, 1)": 'lost-wake-up',
  "start('Buffer.from(workerData.buffer).latin1Write(`a`)', w); Buffer.from(w.buffer).copy(Buffer.alloc(1))": 'race',
  "const worker = start('parentPort.postMessage(0)'); await once(start('parentPort.postMessage(0)'), 'message'); await once(worker, 'exit')":
    'event loop is empty',
  "const worker = start('parentPort.postMessage(0); parentPort.postMessage(1)'); await once(worker, 'message'); await once(worker, 'message')":
    'event loop is empty',
  "start('throw new Error(`unheard`)')": 'unheard',
  "const worker = start(''); worker.unref(); await once(worker, 'exit')": 'event loop is empty',
  "await once(port1, 'message')": 'deadlock',
  "process.on('exit', () => assert.fail('at exit'))": 'at exit',
  'assert([1].some((n) => Math.abs(n) > 1))': 'assert([1].some((n) => Math.abs(n) > 1))',
  'same(w, new Int32Array(2))': 'deep equality',
  "for (let i = 0; i < 8; i++) start('')": 'more than 8 threads',
};

async function verdicts(bodies: readonly string[]): Promise<Record<string, string>> {
  const found = await verdictsOf(
    bodies.map((body) => `{ async main() { ${LOCALS} ${body} } }`),
    HEAD,
    FILES,
  );
  return Object.fromEntries(bodies.map((body, i) => [body, found[i]]));
}

test('what is guaranteed holds in Node.js, and in all interleavings of the model', async () => {
  const program = [HEAD, ...GUARANTEED.map((body) => `{ ${LOCALS} ${body} }`)].join('\n');
  execFileSync(process.execPath, [moduleFile(program, 'real.mjs', FILES)]);
  expect(Object.entries(await verdicts(GUARANTEED)).filter(([, verdict]) => verdict !== 'ok')).toEqual([]);
});

test('what is not guaranteed does not pass', async () => {
  const expected = Object.entries(NOT_GUARANTEED).map(([body, text]) => [body, expect.stringContaining(text)]);
  expect(await verdicts(Object.keys(NOT_GUARANTEED))).toEqual(Object.fromEntries(expected));
});

test('a late notify ends the wait of the next blocking call, and the trace shows the messages', async () => {
  const calling = (keyword: string): string =>
    moduleFile(`${HEAD} export default {
      setup() { ${LOCALS} return { w, port1, port2 }; },
      threads: [
        ({ w, port1 }) => { for (const id of [0, 1]) {
          port1.postMessage({ id });
          ${keyword} (Atomics.load(w, 0) === id) Atomics.wait(w, 0, id);
          same(receiveMessageOnPort(port1), { message: id }); } },
        ({ w, port2 }) => { port2.on('message', ({ id }) => { port2.postMessage(id); Atomics.add(w, 0, 1); Atomics.notify(w, 0); }); },
      ] };`);
  await expect(check(calling('if'))).rejects.toThrow(
    /0 +posts \{ id: 0 \}.*receives \{ id: 0 \}, from 0.*finds no message/s,
  );
  expect(await check(calling('while'))).toMatchObject([{ preemptions: Infinity }]);
});

test('Piscina passes as its README uses it', async () => {
  const body = "same(await new Piscina({ filename: url('add.mjs').href, workerData: 1 }).run(2), 3)";
  const files = { 'add.mjs': "import Piscina from 'piscina'; export default (n) => n + Piscina.workerData;" };
  expect(await verdictsOf([`{ async main() { ${body} } }`], `${HEAD} import Piscina from 'piscina';`, files)).toEqual([
    'ok',
  ]);
});

test('a scenario in several CommonJS files loads, and may be its own worker', async () => {
  const source = `const { isMainThread, Worker, workerData } = require('worker_threads');
    require('./effect');
    if (isMainThread) module.exports = { main() { new Worker(__filename, { workerData: require('./word.cjs') }); } };
    else Atomics.add(workerData, 0, 1);`;
  const files = {
    'word.cjs': "module.exports = new Int32Array(new SharedArrayBuffer(require('./bytes.json')));",
    'effect.js': "require('node:assert').ok(__dirname);",
    'bytes.json': '4',
  };
  expect(await check(moduleFile(source, 'mine.cjs', files))).toMatchObject([{ untried: [] }]);
});

test('each function of a built-in module exists', async () => {
  const names = builtinModules.filter((name) => !/^(?:_|node:|sys|punycode|wasi|domain|repl|trace_events)/.test(name));
  const functions = names.map((name) => {
    const members = Object.entries(Object.getOwnPropertyDescriptors(process.getBuiltinModule(name)));
    return [
      name,
      members.flatMap(([key, { value }]) =>
        typeof value === 'function' && !/^_|^(?:send|disconnect)$/.test(key) ? key : [],
      ),
    ];
  });
  const body = `for (const [name, keys] of ${JSON.stringify(functions)})
    same([name, ...keys.filter((key) => typeof process.getBuiltinModule(name)[key] !== 'function')], [name]);`;
  expect(Object.values(await verdicts([body]))).toEqual(['ok']);
});
