import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { identity } from '../../src/lab/measure/identity.ts';
import { temporaryFolder } from '../temporary-folder.ts';

/** Makes the folder a repository with one commit. */
function commitAll(folder: string): string {
  const git = (...args: string[]) => execFileSync('git', ['-C', folder, ...args], { encoding: 'utf8' }).trim();
  git('init', '-q');
  git('add', '.');
  git('-c', 'user.name=a', '-c', 'user.email=a@b', 'commit', '-q', '-m', 'first');
  return git('rev-parse', '--short', 'HEAD');
}

test('the commit is that of the checkout, never that of a repository around it', ({ skip }) => {
  skip(spawnSync('git', ['--version']).status !== 0, 'Git is not installed');
  const outer = temporaryFolder({ 'other.txt': '' });
  const project = join(outer, 'crosscore');
  mkdirSync(project);
  writeFileSync(join(project, 'package.json'), '{ "version": "1.2.3" }');
  commitAll(outer);
  expect(identity(project)).toEqual({ version: '1.2.3', commit: null, dirty: null });
  const commit = commitAll(project);
  expect(identity(project)).toEqual({ version: '1.2.3', commit, dirty: false });
  mkdirSync(join(project, 'laptop'));
  for (const name of ['run.json', 'run.html']) writeFileSync(join(project, 'laptop', name), '');
  expect(identity(project).dirty).toBe(false);
  writeFileSync(join(project, 'new.txt'), '');
  expect(identity(project).dirty).toBe(true);
});

test('a run that is recorded in the gallery leaves the code unchanged, unlike an edit', ({ skip }) => {
  skip(spawnSync('git', ['--version']).status !== 0, 'Git is not installed');
  const project = temporaryFolder({ 'package.json': '{}', 'lab.ts': '', 'reports/gallery/old/suite.json.gz': '' });
  commitAll(project);
  for (const name of ['suite', 'locks']) writeFileSync(join(project, `reports/gallery/old/${name}.json.gz`), 'new');
  expect(identity(project).dirty).toBe(false);
  writeFileSync(join(project, 'lab.ts'), 'new');
  expect(identity(project).dirty).toBe(true);
});

test('git is not started for a folder without a repository', ({ skip }) => {
  skip(process.platform === 'win32', 'The stand-in for git is a shell script');
  const project = temporaryFolder({ 'package.json': '{ "version": "1.2.3" }' });
  writeFileSync(join(project, 'git'), '#!/bin/sh\n: > called\n', { mode: 0o755 });
  vi.stubEnv('PATH', project);
  onTestFinished(() => void vi.unstubAllEnvs());
  identity(project);
  expect(existsSync(join(project, 'called'))).toBe(false);
  mkdirSync(join(project, '.git'));
  identity(project);
  expect(existsSync(join(project, 'called'))).toBe(true);
});
