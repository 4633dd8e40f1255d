import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ownSubjects } from '../../../src/cli/lab/own-subjects.ts';
import { temporaryFolder } from '../../temporary-folder.ts';

test('finds the finished files of exercises on the kinds of a lab', async () => {
  const folder = temporaryFolder();
  const counters = new Set(['counter'] as const);
  await expect(ownSubjects(new Set(['walk']), folder)).rejects.toThrow('drop it');
  await expect(ownSubjects(counters, folder)).rejects.toThrow('npm run exercise -- 5.1 --start');
  const file = join(folder, '5.1-six-counters.ts');
  writeFileSync(file, "throw new Error('TODO 5.1: add');\n");
  await expect(ownSubjects(counters, folder)).rejects.toThrow('found a TODO');
  writeFileSync(file, 'export default {};\n');
  expect(await ownSubjects(counters, folder)).toEqual([file]);
});
