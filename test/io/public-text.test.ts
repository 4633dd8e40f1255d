import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { publicText } from '../../src/io/public-text.ts';

afterEach(() => vi.unstubAllEnvs());

test.for([
  ["ENOENT: open '/srv/ann/my work/data.csv'", "ENOENT: open './data.csv'"],
  ['at f (file:///srv/ann/lock.js:3:9)', 'at f (./lock.js:3:9)'],
  ["mkdir /srv/o'brien/cache failed", 'mkdir ./cache failed'],
  ['spawn C:\\Program Files (x86)\\Ann Lee\\tool.exe', 'spawn ./tool.exe'],
  ["{ path: 'C:\\\\Users\\\\ann\\\\db' }", "{ path: './db' }"],
  ['--config=\\\\server\\ann\\a.ini', '--config=./a.ini'],
  ['sqlite:///srv/ann/shop.db', './shop.db'],
  ['postgres://ann:p@ss/w0rd@db.invalid/shop', 'postgres://***@db.invalid/shop'],
  ['redis://:hunter2@db.invalid:6379', 'redis://***@db.invalid:6379'],
  ['https://abc123@git.invalid/repo', 'https://***@git.invalid/repo'],
  ['Server=db;User Id=ann;Password=hunter2;', 'Server=db;User Id=ann;Password=***;'],
  ['GET https://a.invalid/v1?api_key=abc&page=2', 'GET https://a.invalid/v1?api_key=***&page=2'],
  ['{"user":"ann","dbPassword":"a b"}', '{"user":"ann","dbPassword":***}'],
  ["{ secret: 'abc' }", '{ secret: *** }'],
  ['Authorization: Bearer eyJhbGci.abc', 'Authorization: Bearer ***'],
  ['node job.js --password hunter2 --quick', 'node job.js --password *** --quick'],
  ['Bad line 3: db_password = hunter2', 'Bad line 3: db_password = ***'],
  ['X-Api-Key: abcd1234 was refused', 'X-Api-Key: *** was refused'],
  ['Command failed: curl -u ann:hunter2 a.invalid', 'Command failed: curl -u ann:*** a.invalid'],
  ['Command failed: mysqldump -u ann -phunter2 shop', 'Command failed: mysqldump -u ann -p*** shop'],
  ['Cannot open "ann:hunter2@tcp(db.invalid:3306)/shop"', 'Cannot open "ann:***@tcp(db.invalid:3306)/shop"'],
  ['Command failed: cc -I/srv/ann/include a.c', 'Command failed: cc -I./include a.c'],
])('%s is shared as %s', ([text, shared]) => {
  expect(publicText(text)).toBe(shared);
});

test.for([
  'See docs/guide/own-code.md, ./mine/a.ts and ../b/c.ts.',
  'https://nodejs.org:443/api/@types/index.html',
  'Cannot read /sys/devices/system/cpu/online.',
  'It made 5 reads/writes/s, 1 / 2 of them in 3 /s.',
  "Unexpected token: the file has 'export'.",
  'Basic arithmetic failed.',
  'Command failed: gcc -pthread a.c',
  'The store accepts token=3.',
])('%s stays as it is', (text) => {
  expect(publicText(text)).toBe(text);
});

test("paths start at the user's folder or home, whatever these are called", () => {
  vi.stubEnv('HOME', '/srv/Lee, Ann [2]');
  expect(publicText('No access to /srv/Lee, Ann [2].')).toBe('No access to ~.');
  expect(publicText(join(process.cwd(), 'data', 'a.csv'))).toBe(`.${join('/data', 'a.csv')}`);
});

test('a secret of the environment is hidden wherever it stands', () => {
  vi.stubEnv('SHOP_API_KEY', 'abcdef123');
  vi.stubEnv('DATABASE_URL', 'postgres://ann:hunter2@db.invalid/shop');
  expect(publicText('Neither abcdef123 nor hunter2 is valid.')).toBe('Neither *** nor *** is valid.');
});
