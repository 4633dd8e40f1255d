import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { writeWhole } from '../../src/io/write.ts';
import { temporaryFolder } from '../temporary-folder.ts';

vi.mock('node:fs', async (original) => {
  const refuse = (): never => {
    throw Object.assign(new Error('operation not permitted'), { code: 'EPERM' });
  };
  // Both functions that copy a file also set its mode.
  return { ...(await original()), chmodSync: refuse, fchmodSync: refuse, copyFileSync: refuse, cpSync: refuse };
});

test('a private file gets a private backup where modes cannot be changed', () => {
  vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const folder = temporaryFolder();
  const [path, backup] = [join(folder, 'marking.csv'), join(folder, 'marking-earlier-1.csv')];
  writeFileSync(path, 'my marks', { mode: 0o600 });
  const { mode } = statSync(path);
  writeWhole(path, 'new');
  expect([path, backup].map((file) => readFileSync(file, 'utf8'))).toEqual(['new', 'my marks']);
  expect(statSync(backup).mode).toBe(mode);
});
