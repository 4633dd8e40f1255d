import { join } from 'node:path';
import { expect, test } from 'vitest';
import { EmptyResults } from '../../../bench/adapters/empty-results.ts';
import { type FoundScenarios, findRunnable } from '../../../src/user-modules/inspect.ts';
import type { Scenario } from '../../../src/user-modules/scenario.ts';
import { optionsUse } from '../../../src/user-modules/setup-options.ts';
import { inspectScenarios } from '../../../src/user-modules/shape.ts';
import { ignoredKeysOf } from '../../../src/user-modules/unknown-keys.ts';
import { temporaryFolder } from '../../temporary-folder.ts';

test.for([
  ['({ threads } = { threads: 1 }) => threads', 'reads'],
  ['({ threads = 1, size = 8 } = {}) => threads * size', 'reads'],
  ['({ setup(options = {}) { return options.threads; } }).setup', 'reads'],
  ['(...args) => create(...args)', 'unknown'],
  ['(size) => size ?? 8', 'unknown'],
  ['(threads = 2) => threads', 'keeps-default'],
  ['({ size } = { size: 8 }) => size', 'keeps-default'],
])('setup: %s %s', ([source, use]) => {
  expect(optionsUse({ setup: new Function(`return ${source}`)(), threads: [] }, ['threads'])).toBe(use);
});

test('keys that a lab cannot use are reported', () => {
  const typed: Scenario<Uint8Array> = {
    params: { bytes: [256, 4096] },
    setup: ({ bytes, threads }) => new Uint8Array(bytes * threads),
    threads: [(data) => data.slice()],
    items: (copy) => copy.length,
  };
  const keysOf = (changes: object) => ignoredKeysOf({ ...typed, threads: [], ...changes }).map(({ key }) => key);
  expect(keysOf({})).toEqual([]);
  expect(keysOf({ params: { mode: ['fast'] }, items: 64 })).toEqual(['params.mode', 'items']);
});

const reset = (): void => {};

test.for<[string, object, object, string[]]>([
  ['on the row', { beforeEach() {}, tearDown() {}, before_all() {} }, {}, ['beforeEach', 'tearDown', 'before_all']],
  ['among its options', { options: { afterEach() {} } }, {}, ['afterEach']],
  ['among the exports', {}, { beforeAll() {}, reset }, ['beforeAll']],
  ['unless the row calls them', { reset, setup: () => reset() }, {}, []],
  ['unless they are a thread, data or a helper', { cleanup: reset, threads: [reset], warmup: 3, sum() {} }, {}, []],
])('hooks of other tools are reported %s', ([, keys, exports, ignored]) => {
  const inspected = inspectScenarios({ ...exports, row: { setup() {}, threads: [() => 1], ...keys } });
  expect(inspected).toMatchObject({ scenarios: [{ ignoredKeys: ignored.map((key) => ({ key })) }] });
});

test('only the rows that reach shared memory through a variable have captured it', async () => {
  const folder = temporaryFolder({
    'lock.js': 'export const lock = new (class { #word = new SharedArrayBuffer(4); take() {} })();',
    'rows.js': `import { lock } from './lock.js';
      const words = new Int32Array(new SharedArrayBuffer(4)), helper = () => words[0]++;
      const row = (run) => ({ setup: () => words, threads: [run] });
      export const direct = row(() => Atomics.add(words, 0, 1)), indirect = row(() => helper()), imported = row(() => lock.take());
      export const passed = row((words) => Atomics.add(words, 0, 1)), sleeps = row(() => Atomics.wait(words, 0, 0, 1));
      export const reads = row(() => words[0]);`,
  });
  const { scenarios } = (await findRunnable(join(folder, 'rows.js'))) as FoundScenarios;
  expect(Object.fromEntries(scenarios.map(({ name, captured }) => [name, captured]))).toEqual({
    direct: ['words'],
    indirect: ['words'],
    imported: ['lock'],
    passed: [],
    sleeps: [],
    reads: [],
  });
});

test.for([
  ['never returns anything', [undefined, undefined], [undefined], 0],
  ['has slow calls, of which three in four fail', [false, false, false, true], [], 0.75],
  ['drains its stack in the warm-up', [1, 2], [undefined], 1],
  ['fails only while it is cold', [undefined, undefined], [7], 0],
] as const)('the share of empty results of a function that %s', ([, probed, sampled, share]) => {
  const results = new EmptyResults(false);
  for (const result of probed) results.probe(result);
  for (let batch = 0; batch < 50; batch++) for (const result of sampled) results.sample(result);
  expect(results.share).toBe(share);
});
