import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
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
