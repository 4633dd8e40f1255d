/** The algorithms in src/ and the fixtures, without the peers and baselines of bench/. */
import { join } from 'node:path';
import type { AnySubject, Kind } from '../../../src/contract.ts';
import { PROJECT, pathWithin } from '../../../src/io/paths.mjs';
import { discover, type FoundSubject } from '../../../src/kernel/registry.ts';

/** These are correct but unlike any built-in algorithm, so they fail a test that presumes too much. */
const FIXTURES = join(import.meta.dirname, '../fixtures');

const registry = await discover([FIXTURES]);

function isUnderTest({ path }: FoundSubject): boolean {
  return [join(PROJECT, 'src'), FIXTURES].some((folder) => pathWithin(folder, path) !== null);
}

export function algorithms<K extends Kind>(kind: K): FoundSubject<Extract<AnySubject, { kind: K }>>[] {
  return registry.ofKind(kind).filter(isUnderTest);
}

export function algorithm(name: string): FoundSubject {
  const subject = registry.subjects.filter(isUnderTest).find(({ spec }) => spec.name === name);
  if (subject === undefined) throw new Error(`There is no algorithm ${name} in src/.`);
  return subject;
}
