import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeIndex } from '../../../src/compare/index-page/write-index.ts';
import { writeWhole } from '../../../src/io/write.ts';
import { NO_CONCLUSION } from '../../../src/lab/conclude/concluded.ts';
import { sampleRecord } from '../../results/sample.ts';
import { suiteOf } from '../../results/sample-suite.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { callAll } from '../calls.ts';

/** A run without cells: what its report shows is for other tests. */
function emptyRun(name: string, change = {}) {
  const record = sampleRecord();
  const empty = { cells: [], sections: [], overview: NO_CONCLUSION.overview };
  return { ...record, ...empty, runId: name, headline: `About ${name}`, lab: { ...record.lab, name }, ...change };
}

function folderOf(files: Record<string, unknown>): string {
  const folder = temporaryFolder();
  for (const [path, value] of Object.entries(files))
    writeWhole(join(folder, path), typeof value === 'string' ? value : JSON.stringify(value));
  return folder;
}

const read = (...path: string[]) => readFileSync(join(...path), 'utf8');

test('a folder is rendered with all below it, damaged files are named, and the index keeps the runs', () => {
  const folder = folderOf({
    'ada/run.json': emptyRun('tail'),
    'bob.json': suiteOf([emptyRun('locks'), emptyRun('numa')]),
    'cut.json': '{"schema":"suite-result"',
    'other.json': { name: 'no result' },
  });
  const [{ code, stdout, stderr }] = callAll([['report', folder]]);
  expect(stdout.trim().split('\n')).toEqual(
    ['ada/run.html', 'bob.html', 'index.html'].map((page) => join(folder, page)),
  );
  expect([code, stderr]).toEqual([2, expect.stringMatching(/^\S+cut\.json: [^\n]+\n$/)]);
  writeIndex(folder); // as after the next run of a lab
  for (const page of ['ada/run.html', 'bob.html', 'bob.locks.html', 'bob.numa.html']) {
    expect(read(folder, 'index.html')).toContain(`<a href="${page}">`);
    expect(existsSync(join(folder, page))).toBe(true);
  }
});

test("a lab's folder updates the index above it, and a folder without results gets none", () => {
  const [results, none] = [folderOf({}), folderOf({ 'other.json': {} })];
  writeIndex(results);
  writeWhole(join(results, 'locks/run.json'), JSON.stringify(emptyRun('locks')));
  const [lab, empty] = callAll([
    ['report', join(results, 'locks')],
    ['report', none],
  ]);
  expect(lab.code).toBe(0);
  expect(read(results, 'index.html')).toContain('<a href="locks/run.html">');
  expect(readdirSync(join(results, 'locks')).sort()).toEqual(['run.html', 'run.json']);
  expect(empty).toMatchObject({ code: 2, stderr: expect.stringContaining('has no result files') });
  expect(readdirSync(none)).toEqual(['other.json']);
});

test("a suite's summary opens with every answer and what is missing, and its reports stay in the folder", () => {
  const runs = [emptyRun('locks'), emptyRun('../../<b>', { complete: false })];
  const folder = folderOf({ 'in/desk.json': suiteOf(runs, [{ lab: 'numa', reason: 'No memory.', failed: true }]) });
  expect(callAll([['report', join(folder, 'in/desk.json')]])[0].code).toBe(0);
  expect(readdirSync(join(folder, 'in')).sort()).toEqual([
    'desk._______b_.html',
    'desk.html',
    'desk.json',
    'desk.locks.html',
  ]);
  const page = read(folder, 'in/desk.html');
  const opening = page.slice(page.indexOf('<h1>'), page.indexOf('<section'));
  for (const text of ['About locks.', 'About ../../&lt;b&gt;.', 'lab was interrupted', 'Failed: numa. No memory.'])
    expect(opening).toContain(text);
  expect(page).toContain('<a href="desk.locks.html">');
});

test('a lab of a suite that cannot be shown costs neither the summary nor the other reports', () => {
  const sections = [{ ...sampleRecord().sections[0], cells: [], baseline: null, views: ['unknown'] }];
  const folder = folderOf({ 'desk.json': suiteOf([emptyRun('locks', { sections }), emptyRun('numa')]) });
  const [answer] = callAll([['report', join(folder, 'desk.json')]]);
  expect(answer).toMatchObject({ code: 2, stderr: expect.stringContaining('unknown') });
  expect(readdirSync(folder).sort()).toEqual(['desk.html', 'desk.json', 'desk.numa.html']);
});
