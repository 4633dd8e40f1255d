/** The algorithms in src/, without the peers and baselines of bench/. */
import { join } from 'node:path';
import type { AnySubject, Kind } from '../../../src/contract.ts';
import { PROJECT, pathWithin } from '../../../src/io/paths.mjs';
import { discover, type FoundSubject } from '../../../src/kernel/registry.ts';

const registry = await discover();

function isInSource({ path }: FoundSubject): boolean {
  return pathWithin(join(PROJECT, 'src'), path) !== null;
}

export function algorithms<K extends Kind>(kind: K): FoundSubject<Extract<AnySubject, { kind: K }>>[] {
  return registry.ofKind(kind).filter(isInSource);
}

export function algorithm(name: string): FoundSubject {
  const subject = registry.subjects.filter(isInSource).find(({ spec }) => spec.name === name);
  if (subject === undefined) throw new Error(`There is no algorithm ${name} in src/.`);
  return subject;
}
