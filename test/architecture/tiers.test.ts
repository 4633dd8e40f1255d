import { globSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { expect, test } from 'vitest';
import { PROJECT } from '../../src/io/paths.mjs';

const read = (path: string) => readFileSync(join(PROJECT, path), 'utf8');

test('each folder with deep tests is in exactly one part of .ci/run deep', () => {
  const files = globSync('**/*.deep.*test.ts', { cwd: join(PROJECT, 'test') });
  const listed = [...read('.ci/run').matchAll(/ deep_tests((?: [a-z-]+)+)/g)].flatMap(([, list]) =>
    list.trim().split(' '),
  );
  expect(listed.sort()).toEqual([...new Set(files.map((file) => file.split(sep)[0]))].sort());
});

test('the workflow runs each deep part', () => {
  const parts = [...read('.ci/run').matchAll(/deep\/(\w+)\)/g)].map(([, part]) => `deep ${part}`);
  expect(read('.github/workflows/ci.yml').match(/(?<=- )deep \w+/g)).toEqual(parts);
});
