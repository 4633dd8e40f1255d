/** The library's objects, such as `mutex()`, as subjects: bench/objects. Only the labs that ask for them find them. */
import { join } from 'node:path';
import type { Kind } from '../contract.ts';
import { type FoundSubject, kernelFiles, PROJECT, subjectAt } from '../kernel/registry.ts';
import type { LabSpec } from './spec.ts';

/** For a lab's `own`. An object without options comes before its variants, so it is the first that a predicate finds. */
export async function objectsOf(...kinds: readonly Kind[]): Promise<NonNullable<LabSpec['own']>> {
  const all = await Promise.all((await kernelFiles(join(PROJECT, 'bench/objects'))).map(subjectAt));
  const subjects = all.filter(({ spec }) => kinds.includes(spec.kind));
  return { subjects: subjects.sort((a, b) => (a.spec.name < b.spec.name ? -1 : 1)), scenarios: [] };
}

/** The ways to pass messages that are no rings of integers, which `objectsOf` and `discover` leave out. */
export function messageSubjects(): Promise<FoundSubject[]> {
  const files = ['objects/_channel.ts', 'objects/_channel-type.ts', 'peers/_post-message-transfer.ts'];
  return Promise.all(files.map((file) => subjectAt(join(PROJECT, 'bench', file))));
}
