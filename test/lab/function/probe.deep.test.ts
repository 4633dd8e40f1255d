/** Real modules in a real process: what the lab learns about a function, and what it says if it cannot measure one. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CannotMeasure } from '../../../src/lab/harness/errors.ts';
import { ITEMS, probed, TIMEOUT_S } from './modules.ts';

test.each([
  [`export default (x) => { if (x === 5) throw new Error('too big'); }; ${ITEMS}`, 'threw for item 4: too big'],
  [`export default async () => { throw 'no'; }; ${ITEMS}`, 'threw for item 0: no'],
  [`export default (x) => x === 3 && process.exit(0); ${ITEMS}`, 'The call for item 2 called process.exit(0).'],
  [`export default () => process.kill(process.pid, 'SIGKILL'); ${ITEMS}`, 'crashed its process (SIGKILL)'],
  [`export default () => new Promise(() => setTimeout(() => { throw Error('late'); })); ${ITEMS}`, 'error: late'],
  [`export default (x) => (x === 2 ? () => x : x); ${ITEMS}`, 'The result for item 1 cannot be copied'],
  ['export default (x) => x; export const items = [1, Symbol()];', 'Item 1 cannot be copied to a thread'],
  [ITEMS, 'exports no function. Add one'],
  [`export const a = () => 1, b = () => 2; ${ITEMS}`, 'Choose with --export: a, b.'],
  ['export default (x) => x;', 'exports no sample items'],
  ['export default (x) => x; export const items = [];', 'The list of items is empty'],
  ['export default (x) => x; export const items = 5;', 'or another iterable, found 5.'],
  ['export default (x) => {;', /cannot be loaded: SyntaxError: .*work\.mjs:1/],
  [{ 'work.ts': 'export default (x: number => 1;' }, /cannot be loaded: .*work\.ts:1/s],
  [{ 'work.js': 'export default 1;', 'package.json': '{"type":"commonjs"}' }, 'rename it to .mjs'],
])('%j is rejected with a message', async (source, message) => {
  await expect(probed(source)).rejects.toThrow(message);
});

test.each([
  ['a synchronous loop', `export default () => { for (;;); }; ${ITEMS}`],
  ['a promise that stays pending', `export default () => new Promise(() => {}); ${ITEMS}`],
  ['a module that never loads', 'for (;;);'],
])('%s ends at the timeout', async (_, source) => {
  await expect(probed(source, { timeoutS: 1 })).rejects.toThrow('did not finish within 1 s');
});

test('a call that is too long for the budget is rejected', async () => {
  const source = `export default () => new Promise((done) => setTimeout(done, 50)); ${ITEMS}`;
  await expect(probed(source, { budgetMs: 20 })).rejects.toThrow(/^One call takes .* Raise --budget/);
});

test('a long list is sampled, with an item for each thread', async () => {
  const source = `export default (x) => new Promise((done) => setTimeout(done, 50, x)); ${ITEMS}`;
  const { probe } = await probed(source, { threads: 3, passMs: 1, budgetMs: 3900 });
  expect(probe).toMatchObject({ items: 8, measuredItems: 3, isDeterministic: true });
});

const USUAL = { exportName: 'default', items: 8, isAsync: false, isDeterministic: true, mutatesItems: false };

test.each([
  ['uses the index', `export default (x, index) => x * index; ${ITEMS}`, {}],
  ['is async', `export default async (x) => x; ${ITEMS}`, { isAsync: true }],
  [
    'is random',
    `export default () => Math.random(); ${ITEMS}`,
    { isDeterministic: false, dependsOnEarlierCalls: false },
  ],
  [
    'counts its calls',
    `let n = 0; export default () => n++; ${ITEMS}`,
    { isDeterministic: false, dependsOnEarlierCalls: true },
  ],
  ['has a name', `export function twice(x) { return 2 * x; } ${ITEMS}`, { exportName: 'twice' }],
  [
    'mutates its argument',
    'export default (list) => list.pop(); export const items = () => new Set([[1, 2], [3, 4]]);',
    { items: 2, mutatesItems: true },
  ],
  [
    'maps a typed array',
    'export default (x) => x / 3; export const items = Int32Array.of(1, 2, 3, 4, 5, 6, 7, 8);',
    { isNumeric: true },
  ],
  [
    'takes typed arrays and returns Buffers',
    'export default (x) => ({ bytes: Buffer.from(x) }); export const items = [Uint8Array.of(1), Uint8Array.of(2)];',
    { items: 2, alteredItem: null, alteredResult: 'Buffer' },
  ],
  [
    'is CommonJS',
    {
      'work.cjs': "module.exports = Object.assign(require('./b.cjs'), { items: [1] });",
      'b.cjs': 'module.exports = (x) => x;',
    },
    { items: 1 },
  ],
  [
    'is compiled to CommonJS',
    { 'work.cjs': 'exports.__esModule = true; exports.default = (x) => x; exports.items = [1];' },
    { items: 1, isProperty: true },
  ],
  [
    'is TypeScript that Node.js cannot strip',
    {
      'work.ts': `import { Unit, Size } from './unit'; import { one } from './one.js';\nexport default (x: Size) => x * Unit.Kilo * one; ${ITEMS}`,
      'unit.ts': 'export enum Unit { Kilo = 1000 } export type Size = number;',
      'one.ts': 'export const one: number = 1;',
    },
    {},
  ],
  ['has an enum and a top-level await', { 'work.ts': `enum E { A } await 0; export default () => E.A; ${ITEMS}` }, {}],
])('a function that %s has the same results by every method', async (_, source, found) => {
  const { child, probe } = await probed(source);
  expect(probe).toMatchObject({ ...USUAL, ...found });
  for (const method of [
    'loop',
    'copy',
    'pool',
    'piscina',
    ...(probe.isAsync ? ['promise-all' as const] : []),
  ] as const) {
    const timing = await child.trial({ method, threads: 2, chunk: 3 }, 0, TIMEOUT_S);
    expect(timing, method).toMatchObject({ ops: probe.items, wrong: 0 });
  }
});

const ON_THREADS = `import { isMainThread } from 'node:worker_threads'; ${ITEMS}`;

test('no trial of a memoized function hits its cache', async () => {
  // A hit on a thread, or a trial on the main thread, whose cache is full, would be a wrong result.
  const { child, probe } = await probed(`import { isMainThread } from 'node:worker_threads'; ${ITEMS}
    const known = new Set();
    export default (x) => {
      if (known.has(x)) return isMainThread ? x : -1;
      known.add(x);
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
      return x;
    };`);
  expect(probe.cache).not.toBeNull();
  for (const method of ['loop', 'pool', 'pool', 'piscina'] as const)
    expect(await child.trial({ method, threads: 1, chunk: 0 }, 1e4, TIMEOUT_S)).toMatchObject({ ops: 8, wrong: 0 });
});

const WAITING = `let running = 0;
  export const items = Array.from({ length: 200 }, (_, i) => i);
  export default async (x, index) => {
    if (++running > LIMIT) throw new Error('too many');
    await new Promise((done) => setTimeout(done, 200));
    running--;
    return x + index;
  };`;
const SAMPLED = { passMs: 1, budgetMs: 10_000 };

test('Promise.all overlaps more calls than the sample has', async () => {
  const { child, probe } = await probed(WAITING.replace('LIMIT', '200'), SAMPLED);
  const { ops, wrong } = await child.trial({ method: 'promise-all', threads: 1, chunk: 0 }, 0, TIMEOUT_S);
  expect([probe.measuredItems, wrong]).toEqual([2, 0]);
  expect(ops).toBeGreaterThanOrEqual(16);
  expect((await probed(WAITING.replace('LIMIT', '2'), SAMPLED)).probe.overlap?.error?.text).toBe('too many');
});

test.each(['pool', 'piscina'] as const)('the start-up of %s loads the module on every thread', async (method) => {
  const { child, folder } = await probed(`import { appendFileSync } from 'node:fs'; ${ITEMS}
    appendFileSync('loads', 'x'); export default (x) => x;`);
  const variant = { method, threads: 3, chunk: 0 };
  expect(await child.trial({ ...variant, quantity: 'start-up' }, 0, TIMEOUT_S)).toMatchObject({ ops: 1 });
  expect(readFileSync(join(folder, 'loads'), 'utf8')).toBe('xxxx');
  expect(await child.trial({ ...variant, quantity: 'stall' }, 0, TIMEOUT_S)).toMatchObject({ ops: 1, wrong: 0 });
});

test('results that depend on the order of the calls are told from those that depend on the thread', async () => {
  const mismatchOf = async (source: string) =>
    (await (await probed(source)).child.trial({ method: 'pool', threads: 2, chunk: 1 }, 0, TIMEOUT_S)).mismatch;
  const ordered = `${ON_THREADS} let sum; export default (x, index) => (sum = index === 0 ? x : sum + x) + (isMainThread ? 0 : 1);`;
  expect(await mismatchOf(ordered)).toEqual({ item: 0, expected: '1', found: '2', dependsOnOrder: true });
  expect(await mismatchOf(`${ON_THREADS} export default () => isMainThread;`)).toMatchObject({ dependsOnOrder: false });
});

test.each(['pool', 'piscina'] as const)('other results of %s are counted, and its errors reported', async (method) => {
  const variant = { method, threads: 1, chunk: 0 };
  const wrong = await probed(`${ON_THREADS} export default (x) => x > 3 || isMainThread;`);
  expect(await wrong.child.trial(variant, 0, TIMEOUT_S)).toMatchObject({ wrong: 3 });
  const exiting = await probed(`${ON_THREADS} export default () => isMainThread || process.exit(7);`);
  await expect(exiting.child.trial(variant, 0, TIMEOUT_S)).rejects.toThrow('7');
});

test('a hang on a thread fails its own case, and the later ones are not measured', async () => {
  const { child } = await probed(`${ON_THREADS} export default () => { while (!isMainThread); };`);
  await expect(child.trial({ method: 'pool', threads: 1, chunk: 0 }, 0, 1)).rejects.toThrow('within 1 s');
  await expect(child.trial({ method: 'loop', threads: 1, chunk: 0 }, 0, 1)).rejects.toThrow(CannotMeasure);
});

test('printing is noticed', async () => {
  const { child } = await probed(`export default (x) => console.log(x); ${ITEMS}`);
  await child.close();
  expect(child.hasPrinted).toBe(true);
});

test('the hash follows the imports of the module, but not its path or its line endings', async () => {
  const main = `export { default } from './b.mjs';\n${ITEMS}`;
  const hashOf = async (name: string, text: string, imported: string) =>
    (await probed({ [name]: text, 'b.mjs': `export default (x) => ${imported};` })).probe.hash;
  const hash = await hashOf('a.mjs', main, 'x');
  expect(await hashOf('other.mjs', `\uFEFF${main.replace('\n', '\r\n')}`, 'x')).toBe(hash);
  expect(await hashOf('a.mjs', main, '-x')).not.toBe(hash);
});

test.each(['module', 'commonjs'])('the hash follows the paths of tsconfig.json in a %s package', async (type) => {
  const hashOf = async (imported: string) => {
    const { probe } = await probed({
      'work.ts': `export { default } from '@lib/b'; ${ITEMS}`,
      'lib/b.ts': `export default (x: number) => ${imported};`,
      'tsconfig.json': '{ "compilerOptions": { "paths": { "@lib/*": ["./lib/*"] } } }',
      'package.json': JSON.stringify({ type }),
    });
    return probe.hash;
  };
  expect(await hashOf('-x')).not.toBe(await hashOf('x'));
});
