/** vitest.config.ts chooses a file's project by its suffix. A wrong suffix raises no error there. */
import { expect, test } from 'vitest';
import { sourceFiles } from './source-files.ts';

const tests = sourceFiles('test').filter(({ path }) => path.endsWith('.test.ts'));

test('every test file has a known suffix', () => {
  const known =
    /\/[^./]+(?:\.(?:serial|isolated|browser|slow(?:\.serial|\.isolated)?|deep(?:\.serial|\.browser)?))?\.test\.ts$/;
  expect(tests.map(({ path }) => path).filter((path) => !known.test(path))).toEqual([]);
});

test('files that mock a module are isolated, so that no other file gets the mock', () => {
  const mocking = tests.filter(({ text }) => /\bvi\.(?:mock|doMock)\(/.test(text)).map(({ path }) => path);
  expect(mocking.length).toBeGreaterThan(0);
  expect(mocking.filter((path) => !path.endsWith('.isolated.test.ts'))).toEqual([]);
});
