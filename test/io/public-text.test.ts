import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { publicArgument, withoutFolders } from '../../src/io/public-text.ts';

afterEach(() => vi.unstubAllEnvs());

test.for([
  ['/srv/ann/my work/data.csv', './data.csv'],
  ['file:///srv/ann/lock.js', './lock.js'],
  ['C:\\Program Files (x86)\\Ann Lee\\tool.exe', './tool.exe'],
  ['--config=\\\\server\\ann\\etc\\a.ini', '--config=./a.ini'],
  ['-I/srv/ann/include', '-I./include'],
  ['a.ts,/srv/ann/b.ts', 'a.ts,./b.ts'],
  ['postgres://ann:p@s,s@db.invalid/shop', 'postgres://***@db.invalid/shop'],
  ['--cache=redis://:hunter2@db.invalid:6379', '--cache=redis://***@db.invalid:6379'],
  ['https://abc123@git.invalid/repo', 'https://***@git.invalid/repo'],
])('the argument %s is shared as %s', ([argument, shared]) => {
  expect(publicArgument(argument)).toBe(shared);
});

test.for(['../b/c.ts', 'https://docs.invalid:443/api/@types/index.html', '--threads', 'size=1,2'])(
  'the argument %s stays as it is',
  (argument) => expect(publicArgument(argument)).toBe(argument),
);

test("paths start at the user's folder or home, whatever these are called", () => {
  vi.stubEnv('HOME', '/srv/Lee, Ann [2]');
  expect(withoutFolders('No access to /srv/Lee, Ann [2].')).toBe('No access to ~.');
  expect(withoutFolders(join(process.cwd(), 'data', 'a.csv'))).toBe(`.${join('/data', 'a.csv')}`);
  expect(withoutFolders('/mnt/runs/a.json is not /api/users/42', ['/mnt/runs'])).toBe('./a.json is not /api/users/42');
});
