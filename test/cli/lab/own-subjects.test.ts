import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ownSubjects } from '../../../src/cli/lab/own-subjects.ts';
import { solvedStub } from '../../../src/course/stub.ts';
import { discover, PROJECT } from '../../../src/kernel/registry.ts';
import { printed } from '../../on-this-system.ts';
import { temporaryFolder } from '../../temporary-folder.ts';

test('finds the finished files of exercises on the kinds of a lab', async () => {
  const folder = temporaryFolder();
  const counters = new Set(['counter'] as const);
  await expect(ownSubjects(new Set(['walk']), folder)).rejects.toThrow('drop it');
  await expect(ownSubjects(counters, folder)).rejects.toThrow(printed('npm run exercise -- 5.1 --start'));
  const file = join(folder, '5.1-six-counters.ts');
  writeFileSync(file, "throw new Error('TODO 5.1: add');\n");
  await expect(ownSubjects(counters, folder)).rejects.toThrow('found a TODO');
  writeFileSync(file, "// throw new Error('TODO 5.1: add');\nexport default {};\n");
  expect([...(await ownSubjects(counters, folder)).keys()]).toEqual([realpathSync(file)]);
});

test('a file with three locks stands for three algorithms', async () => {
  const folder = temporaryFolder();
  const path = join(PROJECT, 'labs/locks/exercises/5.4-three-locks/solution.ts');
  writeFileSync(join(folder, '5.4-three-locks.ts'), solvedStub({ path, text: readFileSync(path, 'utf8') }, folder));
  const mine = await ownSubjects(new Set(['lock']), folder);
  const { subjects } = await discover([...mine.keys()], ({ path, spec }) => mine.get(path)?.variants?.(spec));
  const own = subjects.filter(({ path }) => mine.has(path));
  expect(own.map(({ spec }) => [spec.name, spec.tunables?.algorithm.default])).toEqual([
    ['5.4-mcs', 3],
    ['5.4-tas', 1],
    ['5.4-ticket', 2],
  ]);
});
