import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { buildSync } from 'esbuild';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { team } from '../../src/handles/index.ts';
import { copyOf, DataCopy } from '../../src/handles/team/data-copy.ts';
import { SloppyModeWarning, SlowCheckWarning } from '../../src/handles/team/team-warnings.ts';
import { perThread } from '../../src/handles/threads/host.ts';
import { temporaryFolder } from '../temporary-folder.ts';

let warnings: string[];
beforeEach(() => {
  warnings = [];
  perThread('teamWarnings', () => new Set()).clear();
  vi.spyOn(process, 'emitWarning').mockImplementation((message) => void warnings.push(String(message)));
});
afterEach(() => vi.restoreAllMocks());

function commonJsFile(source: string): string {
  const file = join(temporaryFolder(), 'loops.cjs');
  writeFileSync(file, source);
  return file;
}

const particles = { particles: [{ x: 0 }] };
const lists = (length: number): number[][] => Array.from({ length }, (_, at) => [at, at + 1]);

test.each([
  ['exports.move = function () {};', particles, 1],
  ['exports.move = () => {};', particles, 1],
  ["// no 'use strict'\nmodule.exports = { move() {} };", particles, 1],
  ['exports.move = (from, to, data) => { data.total += to; };', { total: 0 }, 1],
  ['/* A licence. */\n"use strict"; exports.move = () => {};', particles, 0],
  ["exports.move = function () { 'use strict'; };", particles, 0],
  ["(() => { 'use strict'; })(); module.exports = { move() {} };", particles, 1],
  ["(() => { 'use strict'; const f = () => 1; module.exports = { get move() { return f; } }; })();", particles, 0],
  ['exports.move = (from, to, data) => data.n <= to || data.n === 1;', { n: 1, cache: new Map(), table: [1] }, 0],
])('%j with %j gets %i warnings about strict mode', (source, data, count) => {
  const { move } = createRequire(import.meta.url)(commonJsFile(source));
  new SloppyModeWarning(new Map([['move', move]])).check(copyOf(data));
  expect(warnings).toHaveLength(count);
});

test.each([
  [{}, 1],
  [{ minify: true }, 1],
  [{ banner: { js: "'use strict';" } }, 0],
])('an arrow function that esbuild bundles with %j gets %i warnings', (options, count) => {
  const dependency = commonJsFile("'use strict'; exports.speed = 2;");
  const contents = `import { speed } from ${JSON.stringify(dependency)};
    export const move = (from, to, { particles }) => { particles[from].x += speed; };`;
  const resolveDir = temporaryFolder();
  const outfile = join(resolveDir, 'bundle.cjs');
  // This project's tsconfig.json would make the bundle strict.
  buildSync({ stdin: { contents, resolveDir }, outfile, tsconfigRaw: {}, bundle: true, platform: 'node', ...options });
  const { move } = createRequire(import.meta.url)(outfile);
  new SloppyModeWarning(new Map([['move', move]])).check(copyOf(particles));
  expect(warnings).toHaveLength(count);
});

test("another module's getter of the same name is not called, and causes no warning", () => {
  const other = createRequire(import.meta.url)(
    commonJsFile('module.exports = { reads: 0, get move() { return this.reads++; } };'),
  );
  new SloppyModeWarning(new Map([['move', () => 'strict']])).check(copyOf(particles));
  expect([other.reads, warnings]).toEqual([0, []]);
});

test.each([
  [6, 100, 1],
  [4, 100, 0],
  [9, 12, 0],
])('checks that take %i of 10 ms in %i loops get %i warnings', (ms, loops, count) => {
  let seconds = 0;
  vi.spyOn(process, 'uptime').mockImplementation(() => seconds);
  const checkMs = new Float64Array(2);
  const warning = new SlowCheckWarning(checkMs);
  const data = copyOf({ lists: lists(3000) });
  for (let loop = 0; loop < loops; loop++) {
    warning.beforeLoop(data);
    checkMs.fill(ms);
    seconds += 0.01;
    warning.afterLoop(data);
  }
  expect(warnings).toHaveLength(count);
});

test.each([
  ['data.graph.edges', { weights: Array(5000).fill(1), graph: { edges: lists(3000) } }],
  ['data.byNode', { few: [1], byNode: new Map(lists(5000).entries()) }],
  ['data.matrix', { matrix: [Array(9000).fill(0.5)] }],
])('%s is the costliest to check', (path, data) => {
  expect(copyOf(data).costliestPath).toBe(path);
});

test('a team gives each warning once, and then still keeps caches and fails writes outside strict mode', async () => {
  const file = commonJsFile(`
    exports.count = function (from, to, { cache }) { return cache.set(cache.size, 0).size; };
    exports.read = function (from, to, { edges }) { return edges[5][1]; };
    exports.write = function (from, to, { edges }) { edges[2999][1] = 0; };`);
  const data = { ...particles, edges: lists(3000), cache: new Map() };
  await using threads = await team(pathToFileURL(file), { threads: 1, data });
  // On this clock, only the check takes time.
  const checks = vi.spyOn(DataCopy.prototype, 'requireUnchanged');
  vi.spyOn(process, 'uptime').mockImplementation(() => checks.mock.calls.length);
  threads.setData(data);
  expect([threads.sum('read', 1), checks.mock.calls.length]).toEqual([6, 0]);
  for (let loop = 1; loop <= 20; loop++) expect(threads.sum('count', 1)).toBe(loop);
  expect(warnings).toEqual([
    expect.stringMatching(/^count\(\) is not in strict mode.* data\.particles\.0,/),
    expect.stringContaining('above all data.edges.'),
  ]);
  expect(() => threads.for('write', 1)).toThrow('has written to data.edges.2999,');
});
