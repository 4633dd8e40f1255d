/** Code that has passed the `check()` of a release passes today, and its `--replay` lines work or name the version. */
import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { check } from '../../src/check/js/index.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { npmRun, PROJECT } from './checkout.ts';
import { filesOf, readRecorded, releasesWith } from './releases.ts';

const FIRST_FOLDER = join(import.meta.dirname, 'checked-0.4.0');
const CHECKED = [
  { release: '0.4.0', paths: readdirSync(FIRST_FOLDER).map((name) => join(FIRST_FOLDER, name)) },
  ...releasesWith('checked').map((release) => ({ release, paths: filesOf(release, 'checked') })),
];

function restored(paths: readonly string[]): string {
  return temporaryFolder(Object.fromEntries(paths.map((path) => [basename(path, '.txt'), readRecorded(path)])));
}

describe.each(CHECKED)('what has passed in $release', ({ paths }) => {
  const modules = paths.map((path) => basename(path)).filter((name) => /^[^_].*s\.txt$/.test(name));
  test.each(modules.map((name) => basename(name, '.txt')))('still passes: %s', async (name) => {
    expect(await check(join(restored(paths), name), { timeoutMs: 600_000 })).not.toEqual([]);
  });
});

describe('a --replay line', () => {
  function replay(schedule: string): string {
    const file = join(restored(filesOf('0.5.0', 'checked')), '_lost-update.mjs');
    return npmRun(PROJECT, ['explore', file, '--program', 'default', '--replay', schedule], { exitCode: 4 });
  }

  test('of 0.5.0 repeats its failure', () => {
    expect(replay('673d2a22a229.AAMBAgICAQECAwECAAU')).toContain('an update is lost');
  });

  test('of 0.4.0 is rejected because of its version', () => {
    expect(() => replay('8f170eaa0f1a.AAMBAgICAQECAwECAAU')).toThrow(
      /found 2:\s+The schedule is from crosscore 0\.5\.0 or older/,
    );
  });
});
