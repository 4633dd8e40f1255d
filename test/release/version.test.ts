import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PROJECT } from './checkout.ts';
import { RELEASES } from './releases.ts';

const read = (path: string): string => readFileSync(join(PROJECT, path), 'utf8');
const { version } = JSON.parse(read('package.json'));

test('package.json has the version after the last recorded release, so that no other build claims to be that release', () => {
  const last = RELEASES.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }))[RELEASES.length - 1];
  const [major, minor, patch] = last.split('.').map(Number);
  expect([`${major}.${minor}.${patch + 1}`, `${major}.${minor + 1}.0`, `${major + 1}.0.0`]).toContain(version);
});

test('the lock file and the install commands have the same version', () => {
  const lock = JSON.parse(read('package-lock.json'));
  const documents = read('README.md') + read('docs/guide/package.md');
  const named = [...documents.matchAll(/crosscore-(?:library-)?([\d.]+)\.tgz/g)].map(([, one]) => one);
  expect(new Set([lock.version, lock.packages[''].version, ...named])).toEqual(new Set([version]));
});

test.each([...RELEASES, version])('the changelog has a section for %s', (release) => {
  expect(read('CHANGELOG.md')).toContain(`\n## ${release} (`);
});
