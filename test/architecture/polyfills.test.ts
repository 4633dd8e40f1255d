import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sourceFiles } from './source-files.ts';

test('the library uses nothing that its tests polyfill on Node.js 20', () => {
  const polyfills = readFileSync(new URL('../../scripts/node-versions/polyfills.cjs', import.meta.url), 'utf8');
  const names = polyfills.match(/\w+(?= \?\?=)/g)!;
  const users = sourceFiles('src/library', 'src/atomics').filter(({ text }) =>
    names.some((name) => text.includes(name)),
  );
  expect(users.map(({ path }) => path)).toEqual([]);
});
