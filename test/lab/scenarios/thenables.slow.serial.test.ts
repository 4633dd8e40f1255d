/** A lab awaits whatever `await` would. The rows throw if a call begins before the last one has been awaited. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../temporary-folder.ts';
import { measureRows } from './measure-rows.ts';

const HEADER = `let isPending = false;
  class Query {
    constructor(result) {
      if (isPending) throw new Error('not awaited');
      isPending = true;
      this.result = result;
    }
    then(resolve) {
      isPending = false;
      resolve(this.result);
    }
  }`;

const save = (text: string) => join(temporaryFolder({ 'rows.js': HEADER + text }), 'rows.js');

test('thenables are awaited, from the first call on or once they appear', async () => {
  const file = save(`import { runInNewContext } from 'node:vm';
    let calls = 0;
    const row = (call) => ({ setup: () => 0, threads: [call], items: (result) => result });
    const callable = () => Object.assign(() => {}, { then: Query.prototype.then.bind(new Query(2)) });
    const kinds = [callable, () => new Query(2), runInNewContext('async () => 2'), () => 2, async () => 2];
    export const mixed = row(() => kinds[calls++ % kinds.length]());

    let isAwaited = false;
    const later = { then: (resolve) => resolve((isAwaited = true)) };
    function afterHits() {
      if (++calls > 50 && !isAwaited) throw new Error('not awaited');
      return calls === 12 || calls === 40 ? later : 0;
    }
    export const late = { setup: () => 0, threads: [afterHits] };
    export const both = { setup: () => 0, threads: [() => (calls++ === 0 ? Promise.resolve() : later)] };
    const strictProxy = new Proxy({}, { get() { throw new Error('no such key'); } });
    export const strict = { setup: () => 0, threads: [() => strictProxy] };
    export const lazy = { setup: () => Object.create(Query.prototype), threads: [() => 1] };`);
  const { mixed, late, both, lazy, strict } = await measureRows(file, '--threads', '1', '--section', 'calls');
  expect([mixed.error, late.error, strict.error]).toEqual([null, null, null]);
  const [{ ops, calls }] = mixed.trials[0].threads;
  expect(ops / Number(calls)).toBe(2);
  expect(both.error).toBeNull();
  expect(lazy.error, 'the result of setup is data, and is not awaited').toContain('an instance of Query');
});

test('a thenable that never settles or that is rejected fails its row', async () => {
  const file = save(`import { runInNewContext } from 'node:vm';
    const row = (call) => ({ setup: () => 0, threads: [call] });
    let calls = 0;
    export const silent = row(() => ({ then() {} }));
    export const circular = row(() => ({ then(callback) { callback(this); } }));
    export const native = row(() => Promise.reject(new Error('offline')));
    export const foreign = row(runInNewContext('() => Promise.reject(new Error("offline"))'));
    export const later = row(() => ({ then: (resolve, reject) => (calls++ ? reject(new Error('offline')) : resolve()) }));`);
  const { silent, circular, native, foreign, later } = await measureRows(file, '--threads', '1');
  for (const { error } of [silent, circular]) expect(error).toMatch(/must settle.*\[build\(\)\]/);
  for (const { error } of [native, foreign, later]) expect(error).toContain('offline');
});

test.for([
  ['lock', 'contended-async', 'lock: query, unlock: query'],
  ['rwlock', 'sharing-async', 'readLock: query, readUnlock: query, writeLock: query, writeUnlock: query'],
])('each method of a %s is awaited', async ([kind, scenario, methods]) => {
  const file = save(`const query = () => new Query();
    export default { kind: '${kind}', create: () => new SharedArrayBuffer(4), open: () => ({ ${methods} }) };`);
  const { rows } = await measureRows(`${kind}s`, file, '--threads', '1', '--section', 'uncontended');
  expect([rows.error, rows.cell.scenario.spec.name]).toEqual([null, scenario]);
});
