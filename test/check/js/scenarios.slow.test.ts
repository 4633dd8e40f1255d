/** `check` on users' scenarios: what it sees of shared memory, and what it declares inconclusive. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { check } from '../../../src/check/js/index.ts';
import { PROJECT } from '../../../src/io/paths.mjs';
import { moduleFile } from './modules.ts';
import { verdictsOf } from './verdicts.ts';

/** For each list of threads over the 16 bytes `b`: the kind of its failure, why it is inconclusive, or "ok". */
function verdicts(scenarios: readonly (readonly string[])[], head = ''): Promise<string[]> {
  const bodies = scenarios.map((threads) => threads.map((body) => `async (b) => { ${body} }`));
  return verdictsOf(
    bodies.map(
      (threads) =>
        `{ setup: () => new SharedArrayBuffer(16), threads: [${threads}], params: { threads: [${threads.length}] } }`,
    ),
    head,
    { 'addon.node': '' },
  );
}

/** Each touches byte 5, and not byte 8. */
const READS = [
  'new Uint8Array(b)[5]',
  'new Float64Array(b)[0]',
  'new BigInt64Array(b)[0]',
  'Atomics.load(new Uint16Array(b), 2)',
  'Atomics.load(new BigUint64Array(b), 0)',
  'new Uint8Array(b).slice(4, 6)',
  '[...new Int16Array(b, 0, 4)]',
  'new Uint8Array(b, 0, 8).indexOf(9)',
  'new Uint8Array(b, 0, 8).map((x) => x)',
  'new Uint8Array(8).set(new Uint8Array(b, 0, 8))',
  'new Uint8Array(new Uint8Array(b, 0, 8))',
  'new Uint8Array(b).copyWithin(0, 5, 6)',
  'new DataView(b).getUint32(3)',
  'Buffer.from(b).readInt32BE(4)',
  "Buffer.from(b).toString('utf8', 4, 8)",
  'Buffer.from(b).copy(Buffer.alloc(2), 0, 4)',
  'Buffer.concat([Buffer.from(b, 4, 2)])',
  'Buffer.alloc(2).equals(Buffer.from(b, 4, 2))',
  'new TextDecoder().decode(new Uint8Array(b, 4, 2))',
  'b.slice(4, 6)',
  'new globalThis.Uint8Array(b)[5]',
  'new (new Uint8Array(1).constructor)(b)[5]',
  'new (class extends Int32Array { second() { return this[1]; } })(b).second()',
];
const WRITES = [
  'new Int32Array(b)[1]++',
  'new Uint8Array(b).set([1, 2], 4)',
  'new Int16Array(b).fill(1, 2, 4)',
  'new Uint8Array(b).copyWithin(5, 0, 1)',
  'new Uint8Array(b, 4, 4).sort()',
  'new Uint8Array(b, 4, 4).reverse()',
  'new DataView(b).setFloat64(0, 1.5)',
  'Buffer.from(b).writeUInt16LE(1, 5)',
  "Buffer.from(b).write('ab', 5)",
  "Buffer.from(b).fill('a', 5, 8)",
  'Buffer.alloc(2).copy(Buffer.from(b), 5)',
  "new TextEncoder().encodeInto('ab', new Uint8Array(b, 4))",
  'Atomics.or(new Int32Array(b), 1, 1)',
];

test('every way to touch shared memory races with an access to its bytes, and with no other', async () => {
  const cases = [...READS, ...WRITES].flatMap((access) => [
    [access, 'new Uint8Array(b)[5] = 1', 'race'],
    [access, 'new Uint8Array(b)[8] = 1', 'ok'],
    [access, 'new Uint8Array(b)[5]', WRITES.includes(access) ? 'race' : 'ok'],
  ]);
  cases.push(['new Uint8Array(b)[4] = 1', 'new Uint8Array(b)[5] = 1', 'ok']);
  const found = await verdicts(cases.map((one) => one.slice(0, 2)));
  expect(cases.map(([first, second], i) => [first, second, found[i]])).toEqual(cases);
});

test('each gives the same result and leaves the same bytes as on real memory', async () => {
  const same = [...READS, ...WRITES].map((access) => [
    `const [simulated, real] = [b, new ArrayBuffer(16)].map((b) => {
      new Uint8Array(b).set([200, 1, 2, 3, 104, 105, 9, 250, 8]);
      const result = ${access};
      const view = result?.byteLength !== undefined && result.length === undefined ? new Uint8Array(result) : result;
      return JSON.stringify([view?.length ? [...view].map(String) : String(view), [...new Uint8Array(b)]]);
    });
    if (simulated !== real) throw new Error(simulated + ' instead of ' + real);`,
  ]);
  expect(await verdicts(same)).toEqual(same.map(() => 'ok'));
});

test('what is not modelled is inconclusive, even if the code catches errors', async () => {
  const head = `import fs, { watch } from 'node:fs';
import { createRequire } from 'node:module';
import { parentPort } from 'node:worker_threads';`;
  const uses = {
    'new WebAssembly.Memory({ initial: 1 })': 'WebAssembly',
    'parentPort.postMessage(1)': 'parentPort',
    "new BroadcastChannel('a')": 'BroadcastChannel',
    "watch('a')": 'fs.watch',
    "await fs.promises.opendir('a')": 'fs.promises',
    "(await import('node:zlib')).gzip('a', () => {})": 'zlib.gzip',
    "performance.mark('a')": 'performance.mark',
    'process.chdir(`a`)': 'process.chdir',
    "createRequire(import.meta.url)('./addon.node')": 'a native addon',
    "new ((() => {}).constructor('return Int32Array')())(b)": 'built-in function',
  };
  const found = await verdicts(
    [
      ...Object.keys(uses).map((use) => [`try { ${use} } catch {}`]),
      ['Int8Array.prototype.fill.call(new Int8Array(b), 1)'],
      [''],
    ],
    head,
  );
  const reasons = [...Object.values(uses), 'built-in function'].map((what) => expect.stringContaining(what));
  expect(found).toEqual([...reasons, 'ok']);
  expect(await verdicts([['']], 'await null;')).toEqual([expect.stringContaining('uses top-level await.')]);
});

test('notify synchronizes with the thread that it wakes, and no state outlasts a run', async () => {
  const head =
    'class Once {} const once = () => { if (Once.ran || globalThis.ran) throw 1; Once.ran = globalThis.ran = true; };';
  const waiter = "once(); const w = new Int32Array(b); if (Atomics.wait(w, 0, 0, 1) === 'ok') w[1]++;";
  const waker = 'once(); const w = new Int32Array(b); w[1]++; Atomics.notify(w, 0);';
  expect(await verdicts([[waiter, waker]], head)).toEqual(['ok']);
});

test('the guide’s scenario loses an update, and passes with an atomic add', async () => {
  const guide = readFileSync(join(PROJECT, 'docs/guide/own-code.md'), 'utf8');
  const [, source] = /```js\n(\/\/ counter.scenario.js[\s\S]*?)```/.exec(guide)!;
  await expect(check(moduleFile(source))).rejects.toThrow(
    /after\(\) at mine.js:9 throws[\s\S]*load count\[0\] → 0 \(mine.js:4\)/,
  );
  const corrected = source
    .replace(/Atomics.store.*;/, 'Atomics.add(count, 0, 1);')
    .replace('count[0], 2', 'results[0] + results[1], count[0] - 1');
  expect(await check(moduleFile(corrected))).toMatchObject([{ program: 'default', preemptions: Infinity }]);
  await expect(check(moduleFile(corrected), { bound: 1 } as object)).rejects.toThrow("no option 'bound'");
});

const WORD = 'setup: () => new Int32Array(new SharedArrayBuffer(4))';
const SPINS = `const isSet = (w, rounds) => { for (let i = 0; i < rounds; i++) if (Atomics.load(w, 0)) return true; };
const spin = (w) => isSet(w, Infinity), set = (w) => Atomics.store(w, 0, 1);`;

test('a bounded spin ends, even beside an endless one in the same loop', async () => {
  const parks = `{ ${WORD}, threads: [spin, (w) => isSet(w, 5000) || Atomics.wait(w, 0, 0), set] }`;
  const sets = `{ ${WORD}, threads: [spin, (w) => isSet(w, 5000) || set(w)] }`;
  expect(await verdictsOf([parks, sets], SPINS)).toEqual(['lost-wake-up', 'ok']);
});

test('what a thread leaves behind runs before after(), or prevents a pass', async () => {
  const cases = {
    'setTimeout(set, 5000, w)': 'ok',
    'Atomics.waitAsync(w, 0, 0, 5000).value.then(() => set(w))': 'ok',
    'setInterval(set, 500, w)': 'ok',
    'setTimeout(set, 5000, w).unref()': 'throws unset',
    'clearTimeout(setTimeout(set, 5000, w))': 'throws unset',
    'set(w); setTimeout(() => { throw "watchdog"; }, 5000)': 'throws watchdog',
    'Atomics.waitAsync(w, 0, 0); set(w)': 'pending waitAsync',
    'let n = 0; setInterval(() => ++n > 300 && set(w), 500)': 'needs more timeouts',
    'for (let i = 0; i < 300; i++) await new Promise((done) => setTimeout(done, 500))': 'needs more timeouts',
  };
  const scenarios = Object.keys(cases).map(
    (body) => `{ ${WORD}, threads: [async (w) => { ${body} }], after(w) { if (!w[0]) throw 'unset'; } }`,
  );
  expect(await verdictsOf(scenarios, SPINS)).toEqual(Object.values(cases).map((text) => expect.stringContaining(text)));
});

test('heartbeats that are never cleared pass', async () => {
  const beats = 'setInterval(() => Atomics.add(new Int32Array(b), 0, 1), 1000)';
  expect(await verdicts([[beats, beats, beats]])).toEqual(['ok']);
});

test('threads that share nothing do not pass', async () => {
  const found = await verdicts([['own[0]++', 'own[0]++']], 'const own = new Int32Array(new SharedArrayBuffer(4));');
  expect(found).toEqual([expect.stringContaining('share no memory')]);
});

test('a function that would never run is rejected, but a helper is not', async () => {
  await expect(verdictsOf([`{ ${WORD}, threads: [() => {}], afterAll() {} }`])).rejects.toThrow('has afterAll()');
  await expect(verdictsOf(['{ main() {}, after() {} }'])).rejects.toThrow('has after()');
  expect(await verdictsOf(['{ make() {}, setup() { this.make(); }, threads: [() => {}] }'])).toEqual(['ok']);
});

test('the library’s objects arrive opened, unless they have the scenario’s own algorithm', async () => {
  const head = `import { mutex, open } from 'crosscore'; import tas from 'crosscore/locks/tas';
const broken = { ...tas, lock() {}, tryLock: () => true, unlock() {} };
const count = (lock, words) => { lock.lock(); words[0]++; lock.unlock(); };`;
  const scenario = (locks: string, body: string) =>
    `{ setup: () => ({ locks: [${locks}], words: new Int32Array(new SharedArrayBuffer(4)) }),
       threads: Array(2).fill(({ locks, words }, thread) => count(${body}, words)) }`;
  const scenarios = [
    scenario('mutex()', 'locks[0]'),
    scenario('mutex()', 'open(locks[0])'),
    scenario("mutex({ algorithm: 'clh' })", 'locks[0]'),
    scenario('mutex(), mutex()', 'locks[thread]'),
    scenario('mutex({ algorithm: broken })', 'open(locks[0], broken)'),
  ];
  expect(await verdictsOf(scenarios, head)).toEqual(['ok', 'ok', 'ok', 'race', 'race']);
});

test('reading a counter or a size during a change is no race, and each value that it can have is tried', async () => {
  const head = "import assert from 'node:assert'; import { counter, ring } from 'crosscore';";
  const counting = (amount: number, read: string) =>
    `{ setup: () => ({ count: counter(), words: new Int32Array(new SharedArrayBuffer(4)) }),
       threads: [
         ({ count, words }) => { count.add(${amount}); words[0] = 1; count.add(1); count.add(1); },
         ({ count, words }) => { ${read} },
       ] }`;
  const scenarios = [
    counting(1, 'assert(count.value <= 3)'),
    counting(2 ** 40, 'assert(count.value >= 0)'),
    counting(1, "assert(count.value !== 2, 'saw 2')"),
    counting(1, 'if (count.value === 3) return words[0];'),
    `{ setup: () => ring({ algorithm: 'mpmc-mutex' }),
       threads: [(queue) => queue.push(1), (queue) => assert(queue.size <= 1)] }`,
  ];
  expect(await verdictsOf(scenarios, head)).toEqual(['ok', 'ok', expect.stringContaining('saw 2'), 'race', 'ok']);
});
