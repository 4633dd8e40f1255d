/** The rows that a user asks about, and which cases can answer. */
import type { AnySubject, Params } from '../../contract.ts';
import type { Experiment, LabSpec } from '../spec.ts';

interface Requested {
  readonly subjects?: readonly string[] | null;
  readonly mine?: readonly string[] | undefined;
}

export function experimentOf(lab: LabSpec, { subjects, mine = [] }: Requested = {}): Experiment {
  if (lab.experiment) return lab.experiment;
  const added = mine.filter((name) => subjects?.includes(name) ?? true);
  return { added, named: [...new Set(subjects)].filter((name) => !added.includes(name)) };
}

export function askedRows({ added, named }: Experiment): string[] {
  return [...added, ...named];
}

interface Case {
  readonly threads: number;
  readonly params: Params;
  readonly placement: { readonly cpus: readonly (number | null)[] };
}

/** Cases with the same key do the same work, even if they stand in different sections. */
export function workloadKey({ kind, tunables = {} }: AnySubject, scenario: string, measured: Case): string {
  const params = Object.entries(measured.params).filter(([name]) => !(name in tunables));
  return JSON.stringify([kind, scenario, measured.threads, measured.placement.cpus, params.sort()]);
}
