/** A user's algorithm in the dialect, given with --also. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { FLAGS, readRunRequest } from '../../src/cli/lab/request.ts';
import { readArguments } from '../../src/cli/terminal/arguments.ts';
import { discover, PROJECT } from '../../src/kernel/registry.ts';
import { collectSources } from '../../src/kernel/sources.ts';
import { findLabs } from '../../src/lab/find.ts';
import { planLab } from '../../src/lab/measure/measure.ts';
import { temporaryFolder } from '../temporary-folder.ts';

const FUNCTIONS = `export function lock(words) { while (Atomics.exchange(words, 0, 1) !== 0) {} return 0; }
export function unlock(words) { Atomics.store(words, 0, 0); return true; }`;
const FACTS = "fairness: 'none', waiting: 'spin', sharedBy: 'many', detects: 'nothing'";

function lockFile(fields: string): string {
  const source = `${FUNCTIONS}\nexport default { kind: 'lock', sizeWords: () => 32, lock, unlock, ${fields} };`;
  return join(temporaryFolder({ 'mine.ts': source }), 'mine.ts');
}

test('a copy of each algorithm loads from another folder', async () => {
  const algorithms = (await discover()).subjects.filter(({ path }) => path.startsWith(join(PROJECT, 'src')));
  const copies = algorithms.map(({ path, spec: { name } }) => [
    `my-${name}.ts`,
    readFileSync(path, 'utf8').replace(`name: '${name}'`, `name: 'my-${name}'`),
  ]);
  const folder = temporaryFolder(Object.fromEntries(copies));
  const { subjects } = await discover([folder]);
  expect(subjects.filter(({ spec }) => spec.name.startsWith('my-'))).toHaveLength(algorithms.length);
  expect((await collectSources({ entry: join(folder, 'my-tas.ts') })).has('src/atomics/backoff')).toBe(true);
});

test('one error names all missing fields, and none that only the catalogue needs', async () => {
  const { message } = await discover([lockFile('')]).catch((error) => error);
  expect(message.match(/(?<=^- expected )\w+/gm)).toEqual(['fairness', 'waiting', 'sharedBy', 'detects']);
});

test('a file outside the dialect is told how to run as JavaScript', async () => {
  await expect(collectSources({ entry: lockFile(FACTS) })).rejects.toThrow('--backend js');
});

test('--subjects keeps the baseline', async () => {
  const lab = (await findLabs()).get('locks')!;
  const args = readArguments(['--also', lockFile(FACTS), '--subjects', 'mine', '--threads', '2'], FLAGS);
  const { sections } = planLab(lab, await readRunRequest(lab, args)).plan;
  const { cells, baseline } = sections.find(({ spec }) => spec.id === 'uncontended')!;
  expect(new Set(cells.map(({ subject }) => subject.spec.name))).toEqual(
    new Set(['mine', baseline?.subject.spec.name]),
  );
});
