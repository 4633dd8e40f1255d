import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { team } from '../../src/library/index.ts';
import { copyOf, DataCopy } from '../../src/library/team/data-copy.ts';
import { SlowCheckWarning } from '../../src/library/team/team-warnings.ts';
import { perThread } from '../../src/library/threads/host.ts';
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

const lists = (length: number): number[][] => Array.from({ length }, (_, at) => [at, at + 1]);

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

test('a team gives its warning once, and then still fails writes outside strict mode', async () => {
  const file = commonJsFile(`
    exports.count = function (from, to, { cache }) { return cache.get(0); };
    exports.read = function (from, to, { edges }) { return edges[5][1]; };
    exports.write = function (from, to, { edges }) { edges[2999][1] = 0; };`);
  const data = { edges: lists(3000), cache: new Map([[0, 7]]) };
  await using threads = await team(pathToFileURL(file), { threads: 1, data });
  // On this clock, only the check takes time.
  const checks = vi.spyOn(DataCopy.prototype, 'requireUnchanged');
  vi.spyOn(process, 'uptime').mockImplementation(() => checks.mock.calls.length);
  threads.setData(data);
  expect([threads.sum('read', 1), checks.mock.calls.length]).toEqual([6, 0]);
  for (let loop = 1; loop <= 20; loop++) expect(threads.sum('count', 1)).toBe(7);
  expect(warnings).toEqual([expect.stringContaining('above all data.edges.')]);
  expect(() => threads.for('write', 1)).toThrow('has written to data.edges.2999,');
});
