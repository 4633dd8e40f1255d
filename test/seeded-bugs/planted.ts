/** The seeded bugs of src/check/seeded-bugs as subjects that can be discovered. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';
import { type SeededBug, withBug } from '../../src/check/seeded-bug.ts';
import type { Kind } from '../../src/contract.ts';
import { discover } from '../../src/kernel/registry.ts';

export async function bugsOf(kind: Kind): Promise<readonly SeededBug[]> {
  const { default: bugs } = (await import(`../../src/check/seeded-bugs/${kind}.ts`)) as {
    default: readonly SeededBug[];
  };
  return bugs;
}

/** A folder with a broken subject for each bug, until the tests of the file have ended. Call it outside of tests. */
export async function plant(kinds: readonly Kind[]): Promise<string> {
  const { subjects } = await discover();
  const folder = mkdtempSync(join(tmpdir(), 'crosscore-'));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  for (const kind of kinds) {
    for (const bug of await bugsOf(kind)) {
      const found = subjects.find(({ spec }) => spec.kind === kind && spec.name === bug.of);
      if (!found)
        throw new Error(`Expected a subject of kind ${kind}, found none called '${bug.of}': correct '${bug.name}'.`);
      writeFileSync(join(folder, `${bug.name}.ts`), withBug(found.path, readFileSync(found.path, 'utf8'), bug));
    }
  }
  return folder;
}
