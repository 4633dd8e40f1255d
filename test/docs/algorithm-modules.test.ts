/** The page's programs run, and they show every kind of algorithm that docs/choosing.md recommends. */
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, expect, test } from 'vitest';
import { programsOf } from '../../scripts/manual-programs.ts';
import { discover, PROJECT } from '../../src/kernel/registry.ts';
import { promisedOutput } from './documents.ts';

const PROGRAMS = programsOf('docs/reference/algorithm-modules.md');
const IMPORT = /from 'crosscore(?:\/(.+))?'/g;

/** The package's exports are these files, compiled. */
const sourceOf = (subpath = 'library/index') => join(PROJECT, 'src', `${subpath}.ts`);

const folder = mkdtempSync(join(tmpdir(), 'crosscore-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test.each([...PROGRAMS])('%s.mjs prints what the page says', async (name, code) => {
  const file = join(folder, `${name}.mjs`);
  const urlOf = (subpath?: string) => JSON.stringify(pathToFileURL(sourceOf(subpath)));
  const program = code.replace(IMPORT, (_, subpath) => `from ${urlOf(subpath)}`);
  writeFileSync(file, program);
  const { stdout } = await promisify(execFile)(process.execPath, [file]);
  expect(stdout.trim()).toBe(promisedOutput(code));
});

test('a program uses each kind of algorithm that choosing.md recommends', async () => {
  const rows = readFileSync(join(PROJECT, 'docs/choosing.md'), 'utf8').match(/^\| .*/gm)!;
  const advice = rows.map((row) => row.split(' | ')[1]).join();
  const code = [...PROGRAMS.values()].join();
  const imported = Array.from(code.matchAll(IMPORT), ([, subpath]) => sourceOf(subpath));
  const { subjects } = await discover();
  const used = subjects.filter(({ path, spec }) => imported.includes(path) || code.includes(`'${spec.name}'`));
  const recommended = subjects.filter(({ spec }) => advice.includes(`\`${spec.name}\``));

  const lacking = recommended.filter(({ spec }) => !used.some((other) => other.spec.kind === spec.kind));
  expect(recommended.map(({ spec }) => spec.name)).toContain('spsc-bytes');
  // It guards only the lab's own object, so the page recommends mutex() in its place.
  expect(lacking.map(({ spec }) => spec.name)).toEqual(['inside-futex']);
});
