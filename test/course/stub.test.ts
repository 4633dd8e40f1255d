import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { solvedStub } from '../../src/course/stub.ts';
import { linkOrSkip } from '../on-this-system.ts';
import { temporaryFolder } from '../temporary-folder.ts';

const text = "import { a } from './a.ts';\n// #hole call it\na();\n// #end\n";

test('a stub behind a symbolic link imports the package by name', ({ skip }) => {
  const root = realpathSync(temporaryFolder({ 'private/var/stub.ts': '' }));
  linkOrSkip(skip, join(root, 'private/var'), join(root, 'var'));
  const solution = { path: join(root, 'my code/solution.ts'), text };
  expect(solvedStub(solution, join(root, 'var'))).toContain(" from 'crosscore/");
  expect(solvedStub(solution, join(root, 'private/var'))).toContain(" from '../../my code/a.ts'");
});

test.for(["o'brien", 'C#', '100%'])('a stub imports the package by name if the path leads through %s', (name) => {
  const root = realpathSync(temporaryFolder());
  expect(solvedStub({ path: join(root, name, 'solution.ts'), text }, root)).toContain(" from 'crosscore/");
});
