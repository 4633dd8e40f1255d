import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { writeIndex } from '../../../src/compare/index-page/write-index.ts';
import { ForeignFile } from '../../../src/io/write.ts';
import { writeReport } from '../../../src/report/page/write-report.ts';
import { linkFolder, linkOrSkip } from '../../on-this-system.ts';
import { sampleRecord } from '../../results/sample.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'crosscore-index-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** A run without cells: what its report shows is for other tests. */
const EMPTY_RUN = JSON.stringify({ ...sampleRecord(), cells: [], sections: [], claims: [], answers: [] });

function put(path: string, text: string): void {
  mkdirSync(join(folder, path, '..'), { recursive: true });
  writeFileSync(join(folder, path), text);
}

test('runs are listed newest first, linked to their page where there is one', () => {
  const record = sampleRecord();
  put(
    'ringbuf/old.json',
    JSON.stringify({ ...record, startedAt: '2026-01-01T00:00:00.000Z', headline: 'The old run.' }),
  );
  put('ringbuf/new & shiny.json', JSON.stringify({ ...record, headline: 'The <new> run.', complete: false }));
  put('ringbuf/new & shiny.html', '');
  const text = readFileSync(writeIndex(folder), 'utf8');
  expect(text.indexOf('The &lt;new&gt; run.')).toBeGreaterThan(0);
  expect(text.indexOf('The old run.')).toBeGreaterThan(text.indexOf('The &lt;new&gt; run.'));
  expect(text).toContain('<a href="ringbuf/new%20%26%20shiny.html">');
  expect(text).not.toContain('old.html');
  expect(text).toContain('interrupted');
  expect(text).toContain('1 broken cell');
});

test('only new and changed files are read again, and those that are gone disappear', () => {
  const run = (headline: string) => JSON.stringify({ ...sampleRecord(), headline });
  for (const name of ['kept', 'changed', 'gone']) put(`ringbuf/${name}.json`, run(`First ${name}.`));
  put('ringbuf/bad.json', '{');
  const index = writeIndex(folder);
  // What the index says of a file counts, as long as the file is the same.
  writeFileSync(index, readFileSync(index, 'utf8').replaceAll('First ', 'Known '));
  put('ringbuf/changed.json', run('Other changed.'));
  put('locks/new.json', run('First new.'));
  rmSync(join(folder, 'ringbuf/gone.json'));
  const text = readFileSync(writeIndex(folder), 'utf8');
  const headlines = [...text.matchAll(/<p>(\w+ \w+\.)<\/p>/g)].map(([, headline]) => headline);
  expect(headlines.sort()).toEqual(['First new.', 'Known kept.', 'Other changed.']);
  expect(text).toContain('<code>ringbuf/bad.json</code>');
});

test.for(['', '{', '{"version":0}', '{"version":1,"files":[{"path":"ringbuf/run.json"}]}'])(
  'an index with other contents is made anew: %s',
  (contents) => {
    put('ringbuf/run.json', EMPTY_RUN);
    const wanted = readFileSync(writeIndex(folder), 'utf8');
    put(
      'index.html',
      `<p class="kicker">crosscore laboratory</p><script type="application/json" id="runs">${contents}</script>`,
    );
    expect(readFileSync(writeIndex(folder), 'utf8')).toBe(wanted);
  },
);

test('a run that was interrupted before a section began is listed', () => {
  const record = sampleRecord();
  const sections = record.sections.map((section) => ({ ...section, cells: [], baseline: null }));
  put('ringbuf/run.json', JSON.stringify({ ...record, sections, complete: false }));
  expect(readFileSync(writeIndex(folder), 'utf8')).toContain('interrupted');
});

test('samples are listed with the runs', () => {
  put('gallery/machine/locks.json', EMPTY_RUN);
  const text = readFileSync(writeIndex(folder, ['gallery/machine/locks.json']), 'utf8');
  expect(text).toContain('<a href="gallery/machine/locks.json">');
});

test('a run outside the labs’ folders stays listed only if it has a report', () => {
  const paths = ['gallery/shown.json', 'gallery/bare.json'];
  for (const path of [...paths, 'gallery/shown.html']) put(path, EMPTY_RUN);
  writeIndex(folder, paths);
  const text = readFileSync(writeIndex(folder), 'utf8');
  expect(paths.filter((path) => text.includes(path))).toEqual(['gallery/shown.json']);
});

test.for(['own-scenarios', 'own-locks', 'function'])('a user’s experiment in %s is listed', (lab) => {
  put(`${lab}/run.json`, EMPTY_RUN);
  expect(readFileSync(writeIndex(folder), 'utf8')).toContain(`<a href="${lab}/run.json">`);
});

test('bad files are a line each', () => {
  put('locks/cut.json', '{"schema": "lab-res');
  put('ringbuf/later.json', JSON.stringify({ ...sampleRecord(), schemaVersion: '3.1' }));
  const text = readFileSync(writeIndex(folder), 'utf8');
  expect(text).toContain('<code>locks/cut.json</code>: Expected JSON');
  expect(text).toContain('<code>ringbuf/later.json</code>: Expected schemaVersion 1.x or 2.x, found &quot;3.1&quot;');
});

test('a stored noise floor is no run, and not a bad file', () => {
  put('ringbuf/calibration-unnamed.json', '{"schema":"crosscore-calibration"}');
  expect(readFileSync(writeIndex(folder), 'utf8')).not.toContain('calibration-');
});

test('only the folders of labs are read: no other folder, no file beside them, and nothing below them', () => {
  const run = JSON.stringify(sampleRecord());
  for (const path of ['run.json', 'src/run.json', 'ringbuf/below/run.json']) put(path, run);
  linkFolder(folder, join(folder, 'ringbuf/loop'));
  expect(readFileSync(writeIndex(folder), 'utf8')).not.toContain('run.json');
});

test('a lab whose folder cannot be read is a line', ({ skip }) => {
  linkOrSkip(skip, 'locks', join(folder, 'locks'));
  expect(readFileSync(writeIndex(folder), 'utf8')).toContain('<code>locks</code>: ELOOP');
});

test('a page that is not ours is not replaced, neither by an index nor by a report', async () => {
  put('ringbuf/run.json', EMPTY_RUN);
  for (const path of ['index.html', 'ringbuf/run.html']) put(path, 'mine');
  expect(() => writeIndex(folder)).toThrow(ForeignFile);
  await expect(writeReport(join(folder, 'ringbuf/run.json'))).rejects.toThrow(ForeignFile);
  for (const path of ['index.html', 'ringbuf/run.html']) expect(readFileSync(join(folder, path), 'utf8')).toBe('mine');
});

test('pages of our own are replaced', async () => {
  put('ringbuf/run.json', EMPTY_RUN);
  for (let times = 0; times < 2; times++) {
    await writeReport(join(folder, 'ringbuf/run.json'));
    writeIndex(folder);
  }
});

test('an empty folder says how to begin', () => {
  expect(readFileSync(writeIndex(folder), 'utf8')).toContain('npm run lab');
});

test.each([
  ['their folders', (id: string) => [`pc-${id[0]}/far.json`, `pc-${id[0]}/near.json`], [/^pc-0 · /, /^pc-b · /]],
  ['their files', (id: string) => [`ringbuf/pc-${id[0]}.json`], [/^pc-0 · /, /^pc-b · /]],
  ['numbers', (id: string) => [`ringbuf/run-${id[0]}.json`], [/^[^·]+ 1 · /, /^[^·]+ 2 · /]],
])('machines that look alike are told apart by %s, and not by their ids', (_, pathsOf, names) => {
  const record = sampleRecord();
  const ids = ['0123456789ab', 'ba9876543210'];
  for (const id of ids) {
    const run = { ...record, runId: `run-${id[0]}`, machine: { ...record.machine, label: null, id } };
    for (const path of pathsOf(id)) put(path, JSON.stringify(run));
  }
  const text = readFileSync(writeIndex(folder, ids.flatMap(pathsOf)), 'utf8');
  for (const id of ids) expect(text).not.toContain(id);
  expect(text.match(/[^>]+ · [^<]+(?=<\/option>)/g)).toEqual(names.map((name) => expect.stringMatching(name)));
});
