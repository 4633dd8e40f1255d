/** Each command runs a file that replaces every global with a getter, which records its use by crosscore's own code. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { PROJECT } from '../../src/io/paths.mjs';
import { probed, TIMEOUT_S } from '../lab/function/modules.ts';
import { measureRows } from '../lab/scenarios/measure-rows.ts';
import { temporaryFolder } from '../temporary-folder.ts';

/** The library is part of the user's program, so it does see the replacements. */
const REPLACE_ALL = `import { appendFileSync } from 'node:fs';
  const { Error, Object, setTimeout } = globalThis;
  const log = new URL('uses.txt', import.meta.url);
  const root = ${JSON.stringify(pathToFileURL(PROJECT).href)};
  const seen = {};
  let isLogging = false;
  function replace(owner, name, value) {
    const get = () => {
      if (isLogging) return value;
      isLogging = true;
      const frame = new Error().stack.split('\\n')[2] ?? '';
      const isHarness = [root + '/src/', root + '/bench/'].some((folder) => frame.includes(folder));
      if (isHarness && !frame.includes('/src/library/') && !seen[frame]) appendFileSync(log, name + frame + '\\n');
      seen[frame] = true;
      isLogging = false;
      return value;
    };
    Object.defineProperty(owner, name, { get, set: (other) => void (value = other) });
  }
  const Subclass = (globalThis.Promise = class extends Promise {});
  for (const owner of [globalThis, Atomics, Math, Reflect])
    for (const [name, { value, configurable }] of Object.entries(Object.getOwnPropertyDescriptors(owner)))
      if (configurable && value !== undefined && value !== owner) replace(owner, name, value);
  replace(process, 'memoryUsage', process.memoryUsage);
  for (const name of ['Buffer', 'performance', 'process']) replace(globalThis, name, globalThis[name]);
  const sleep = (ms) => new Subclass((resolve) => setTimeout(resolve, ms));`;

const filesOf = (text: string) => ({ 'mine.mjs': REPLACE_ALL + text, 'uses.txt': '' });
const usesIn = (folder: string): string => readFileSync(join(folder, 'uses.txt'), 'utf8');

test('lab FILE', async () => {
  const folder = temporaryFolder(
    filesOf(`export const sleeping = { setup: () => ({}), threads: [() => sleep(2)] };
      export const thenable = { setup() {}, threads: [() => ({ then: (resolve) => resolve([1]) })], items: () => 1 };`),
  );
  const flags = ['--threads', '1', '--pin', 'none', '--section', 'calls'];
  const { sleeping, thenable } = await measureRows(join(folder, 'mine.mjs'), ...flags);
  expect([usesIn(folder), sleeping.error, thenable.error]).toEqual(['', null, null]);
  // A timer does not fire early, however busy the machine is.
  const [{ ops, durationNs }] = sleeping.trials;
  expect([ops > 0, durationNs / ops > 500_000]).toEqual([true, true]);
});

test('lab locks FILE', async () => {
  const folder = temporaryFolder(
    filesOf(`export default {
      kind: 'lock',
      create: () => new SharedArrayBuffer(4),
      open: () => ({ lock: () => sleep(0), unlock() {} }),
    };`),
  );
  const flags = ['--threads', '1', '--pin', 'none', '--section', 'uncontended', '--subjects', 'mine'];
  const { mine } = await measureRows('locks', join(folder, 'mine.mjs'), ...flags);
  expect([usesIn(folder), mine.error]).toEqual(['', null]);
});

test('lab function', async () => {
  const { child, folder } = await probed(filesOf('export const items = [1, 2]; export default (ms) => sleep(ms);'));
  for (const method of ['loop', 'promise-all'] as const)
    expect(await child.trial({ method, threads: 1, chunk: 0 }, 1, TIMEOUT_S)).toMatchObject({ ops: 2, wrong: 0 });
  expect(usesIn(folder)).toBe('');
});
