/** Code that follows the manual keeps passing `check()`, and a `--replay` line works or names its version. */
import { basename, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { check } from '../../src/check/js/index.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { npmRun, PROJECT } from './checkout.ts';
import { DOCUMENTED, filesOf, readRecorded } from './releases.ts';

const paths = filesOf(DOCUMENTED, 'checked');

function restored(): string {
  return temporaryFolder(Object.fromEntries(paths.map((path) => [basename(path, '.txt'), readRecorded(path)])));
}

describe('what has passed', () => {
  const modules = paths.map((path) => basename(path)).filter((name) => /^[^_].*s\.txt$/.test(name));
  test.each(modules.map((name) => basename(name, '.txt')))('still passes: %s', async (name) => {
    expect(await check(join(restored(), name), { timeoutMs: 600_000 })).not.toEqual([]);
  });
});

describe('a --replay line', () => {
  function replay(schedule: string): string {
    const file = join(restored(), '_lost-update.mjs');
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
