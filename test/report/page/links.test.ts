import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { writeIndex } from '../../../src/compare/index-page/write-index.ts';
import { PROJECT } from '../../../src/io/paths.mjs';
import { writeWhole } from '../../../src/io/write.ts';
import { subjectFile } from '../../../src/lab/measure/record.ts';
import { objectsOf } from '../../../src/lab/objects.ts';
import { indexUrlFor, sourceLink, sourceRootFor } from '../../../src/report/page/links.ts';
import { writeReport } from '../../../src/report/page/write-report.ts';

import { sampleRecord } from '../../results/sample.ts';
import { temporaryFolder } from '../../temporary-folder.ts';

const objects = await objectsOf('lock', 'rwlock', 'barrier', 'counter', 'ring', 'call');

test('a page links to its result file and to the sources', async () => {
  const folder = mkdtempSync(join(PROJECT, 'node_modules/.links-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const record = sampleRecord();
  const subjects = record.subjects.map((subject) => ({ ...subject, file: 'src/locks/tas.ts' }));
  const path = join(folder, 'run #1.json');
  writeWhole(path, JSON.stringify({ ...record, subjects }));

  const page = await writeReport(path);
  const links = [...readFileSync(page, 'utf8').matchAll(/<a href="(\.[^"]*)"/g)];
  const targets = links.map(([, link]) => fileURLToPath(new URL(link, pathToFileURL(page))));
  expect(new Set(targets)).toEqual(new Set([path, join(PROJECT, 'src/locks/tas.ts')]));
});

test.for([
  ['/home/ann/crosscore/reports/locks/a.html', '/home/ann/crosscore', '../..'],
  ['/home/ann/results/a.html', '/home/ann/my lab', '../my%20lab'],
  ['/home/ann/app/reports/a.html', '/home/ann/app/node_modules/crosscore', '../node_modules/crosscore'],
  ['/tmp/a.html', '/home/ann/crosscore', undefined],
  ['/home/ann/a.html', '/home/ann/secret/node_modules/crosscore', undefined],
] as const)('the way from %s to %s names no private folder', ([page, root, url]) => {
  expect(sourceRootFor(page, resolve(root))).toBe(url);
});

test('a page links to the index that exists or is about to be written, but not to a page of the user', () => {
  const folder = temporaryFolder({ 'locks/run.json': '', 'site/index.html': '<p>mine</p>' });
  const page = join(folder, 'locks/run.html');
  expect(indexUrlFor(page)).toBeUndefined();
  expect(indexUrlFor(page, folder)).toBe('../index.html');
  expect(indexUrlFor(join(folder, 'site/locks/run.html'), join(folder, 'site'))).toBeUndefined();
  writeIndex(folder);
  expect(indexUrlFor(page)).toBe('../index.html');
  expect(indexUrlFor(join(folder, 'run.html'))).toBe('index.html');
});

test.for(['package.json', 'src/../package.json', 'src/locks/removed.ts'])('%s gets no link', (file) => {
  expect(sourceLink(file, '..').text).toBe(`<code>${file}</code>`);
});

test.for(['mutex', 'rwlock', 'barrier', 'counter', 'ring', 'pool', 'team'])(
  'the source of %s() is its implementation',
  (name) => {
    const file = subjectFile(objects.subjects.find(({ spec }) => spec.name === `${name}()`)!);
    expect(file).toMatch(/^src\/library\//);
    expect(readFileSync(file, 'utf8')).toMatch(new RegExp(`export (async )?function ${name}\\b`));
  },
);
