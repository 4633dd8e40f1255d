import { lstatSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { JSON_OBJECT, LOG, PAGE, PICTURE } from '../../src/io/file-formats.ts';
import { renderDocument } from '../../src/io/html/document.ts';
import { html } from '../../src/io/html/html.ts';
import { ForeignFile, setAside, writeMarked, writeWhole } from '../../src/io/write.ts';
import { writePage } from '../../src/io/write-page.ts';
import { IS_WINDOWS } from '../on-this-system.ts';
import { temporaryFolder } from '../temporary-folder.ts';

let notices: string[] = [];
beforeEach(() => {
  notices = [];
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => notices.push(String(text)) > 0);
});
afterEach(() => vi.restoreAllMocks());

function filesIn(folder: string): Record<string, string> {
  return Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'latin1')]));
}

describe.each([
  { name: 'page', format: PAGE, content: (word: string) => `<!doctype html><p>é ${word}</p>\n` },
  { name: 'picture', format: PICTURE, content: (word: string) => `${'header'.padEnd(33)}${word}` },
  { name: 'JSON file', format: JSON_OBJECT, content: (word: string) => `{\n  "title": "${word}"\n}\n` },
  { name: 'log', format: LOG, content: (word: string) => word },
])('a $name', ({ format, content }) => {
  test('is replaced silently while it is unedited', () => {
    const folder = temporaryFolder();
    for (const word of ['first', 'second']) writeMarked(join(folder, 'file'), content(word), format);
    expect(filesIn(folder)).toEqual({ file: expect.stringContaining('second') });
    expect(notices).toEqual([]);
  });

  test('is kept after an edit', () => {
    const folder = temporaryFolder();
    const path = join(folder, 'file.x');
    writeMarked(path, content('first'), format);
    const edited = readFileSync(path, 'latin1').replace('first', 'mine!');
    writeFileSync(path, edited, 'latin1');
    writeMarked(path, content('second'), format);
    expect(filesIn(folder)).toEqual({ 'file.x': expect.stringContaining('second'), 'file-earlier-1.x': edited });
    expect(notices).toEqual(['The earlier file.x is kept as file-earlier-1.x.\n']);
  });
});

test('a JSON file with a checksum is still JSON', () => {
  const path = join(temporaryFolder(), 'grades.json');
  writeMarked(path, JSON.stringify({ score: 1 }, null, 2), JSON_OBJECT);
  expect(JSON.parse(readFileSync(path, 'utf8'))).toEqual({ checksum: expect.any(String), score: 1 });
});

test('a table is kept under the first free name, unless the new table equals it', () => {
  const folder = temporaryFolder({ 'grades.csv': 'mine', 'grades-earlier-1.csv': 'last week' });
  writeWhole(join(folder, 'grades.csv'), 'ours');
  writeWhole(join(folder, 'grades.csv'), ['ou', 'rs']);
  expect(filesIn(folder)).toEqual({
    'grades.csv': 'ours',
    'grades-earlier-1.csv': 'last week',
    'grades-earlier-2.csv': 'mine',
  });
});

test("a page takes the place of no other program's file", () => {
  const files = { 'server.js': 'listen();', 'index.html': '<!doctype html><p>I use crosscore.</p>' };
  const folder = temporaryFolder(files);
  for (const name of Object.keys(files)) expect(() => writePage(join(folder, name), 'page')).toThrow(ForeignFile);
  expect(filesIn(folder)).toEqual(files);
});

test.each([
  '<p class="kicker">crosscore laboratory</p>',
  '<div id="crosscore-course"></div>',
  renderDocument({ title: 'mcs', body: html`<p>A page of play has no kicker.</p>` }),
])('a page from before there were checksums is kept once (%#)', (old) => {
  const folder = temporaryFolder({ 'page.html': old });
  for (const page of ['first', 'second']) writePage(join(folder, 'page.html'), page);
  expect(readdirSync(folder).sort()).toEqual(['page-earlier-1.html', 'page.html']);
  expect(readFileSync(join(folder, 'page-earlier-1.html'), 'utf8')).toBe(old);
});

test('a link is neither replaced nor written through', ({ skip }) => {
  skip(IS_WINDOWS, 'making a link needs a privilege on Windows');
  const folder = temporaryFolder({ elsewhere: 'mine' });
  symlinkSync('elsewhere', join(folder, 'grades.csv'));
  expect(() => writeWhole(join(folder, 'grades.csv'), 'ours')).toThrow(ForeignFile);
  expect(lstatSync(join(folder, 'grades.csv')).isSymbolicLink()).toBe(true);
  expect(filesIn(folder)).toEqual({ elsewhere: 'mine', 'grades.csv': 'mine' });
});

test('an outdated file is set aside, not deleted', () => {
  const folder = temporaryFolder({ 'results.json': 'mine' });
  setAside(join(folder, 'results.json'));
  setAside(join(folder, 'results.json'));
  expect(filesIn(folder)).toEqual({ 'results-earlier-1.json': 'mine' });
});
