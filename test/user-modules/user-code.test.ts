/** Each command runs a file whose values record every call that only inspecting them could make, and which fakes all clocks. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { check } from '../../src/check/js/index.ts';
import { PROJECT } from '../../src/io/paths.mjs';
import { codeHash } from '../../src/lab/measure/code-hash.ts';
import { ITEMS, probed, TIMEOUT_S } from '../lab/function/modules.ts';
import { measureRows } from '../lab/scenarios/measure-rows.ts';
import { callsBeside, filesOf, LOCK, save } from './spied-files.ts';

const FAKE_CLOCKS = `import { syncBuiltinESMExports } from 'node:module';
  import timers from 'node:timers/promises';
  process.hrtime.bigint = spy('hrtime');
  performance.now = spy('now');
  process.nextTick = () => {};
  for (const name of ['setTimeout', 'setInterval', 'setImmediate']) globalThis[name] = timers[name] = spy(name);
  syncBuiltinESMExports();`;

const ROW = `export const then = spy('then of the module');
  const query = spied({}), error = spied(new Error(), ['stack', 'message']), pending = new Promise(() => {}), table = new Table();
  const proxy = new Proxy({}, new Proxy({}, { get: (_, trap) => spy(trap) }));
  const nested = { proxy, heir: Object.create(proxy), secret: new (class { #query = query; })() }, { secret } = nested;
  const run = async ({ word }) => [Atomics.load(word, 0), query, error, pending, table, proxy, nested, secret].length;
  export const row = spied({ setup: spied(() => ({ word: data().word }), []), threads: [spied(run, [])], after() {} });
  export default spied({});`;

test('lab FILE awaits only results', async () => {
  const file = save(`${ROW}${FAKE_CLOCKS}
    export const awaited = { setup() {}, threads: [() => ({ then: (resolve) => resolve(2) })], items: (count) => count };
    export const instance = { setup: data, threads: [() => 1] };`);
  const { row, awaited, instance } = await measureRows(file, '--threads', '1', '--pin', 'none');
  expect([callsBeside(file), row.error, awaited.error]).toEqual(['', null, null]);
  expect(instance.error).toContain('an instance of Data');
  const [{ ops, calls }] = awaited.trials[0].threads;
  expect(ops / Number(calls)).toBe(2);
});

test('lab locks FILE', async () => {
  const file = save(LOCK + FAKE_CLOCKS);
  const flags = ['--threads', '1', '--pin', 'none', '--section', 'uncontended', '--subjects', 'mine'];
  const { mine } = await measureRows('locks', file, ...flags);
  expect([callsBeside(file), mine.error]).toEqual(['', null]);
});

test('lab function', async () => {
  const { child, folder } = await probed(
    filesOf(`${FAKE_CLOCKS}
    export const items = [data(), data()];
    export default spied(({ word }) => word.length);`),
  );
  expect(await child.trial({ method: 'loop', threads: 1, chunk: 0, quantity: 'stall' }, 1, TIMEOUT_S)).toMatchObject({
    wrong: 0,
  });
  expect(callsBeside(join(folder, 'mine.mjs'))).toBe('');
});

test('lab function rejects a module whose then a pool would call', async () => {
  const files = filesOf(`${ITEMS} export const then = spy('then'); export default (item) => item;`);
  await expect(probed(files)).rejects.toThrow(/named then/);
});

test('explore', async () => {
  const file = save(`${ROW} export const program = { main() {} };`);
  expect(await check(file)).toMatchObject([{ program: 'program' }, { program: 'row' }]);
});

test.for([
  ['subject.ts', '15d3e17e1d4286e3'],
  ['thread-function.ts', 'b03c6fd3b7cd48ca'],
])('%s has the hash of users’ baselines from 0.14.0', ([file, hash]) => {
  expect(codeHash(join(PROJECT, 'bench/adapters', file))).toBe(hash);
});
