/** What `--param` can set in a lab: the parameters of its scenarios, and the tunables of its algorithms. */
import type { AnySubject } from '../../contract.ts';
import type { Registry } from '../../kernel/registry.ts';
import type { LabSpec, SectionSpec } from '../spec.ts';

export interface Parameter {
  readonly name: string;
  readonly what: string;
  readonly default: number;
  readonly min: number;
  readonly max: number;
  /** The algorithms that it tunes; absent: it belongs to the workload. */
  readonly subjects?: readonly string[];
}

/** Threads read their parameters from 32-bit words. */
const MAX_VALUE = 2 ** 31 - 1;

/** Those that some run of the section measures. */
export function subjectsOf(section: SectionSpec, registry: Registry): AnySubject[] {
  const all: readonly { readonly spec: AnySubject }[] = registry.ofKind(section.kind);
  return all.map(({ spec }) => spec).filter((subject) => section.subjects(subject) !== false);
}

/**
 * By name. A tunable of several algorithms has the range that all of them accept.
 * @param registry - with the lab's own subjects and scenarios.
 * @param chosen - of `--subjects`: if some of them have a tunable, only they limit its range.
 */
export function parametersOf(
  section: SectionSpec,
  registry: Registry,
  chosen: readonly string[] | null = null,
): Map<string, Parameter> {
  const parameters = new Map<string, Parameter>();
  const { params } = registry.scenario(section.kind, section.scenario).spec;
  for (const [name, { what, default: usual, min = 0, max = MAX_VALUE }] of Object.entries(params))
    parameters.set(name, { name, what, default: usual, min, max });
  const tunables = subjectsOf(section, registry).flatMap(({ name: subject, tunables = {} }) =>
    Object.entries(tunables).map(([name, tunable]) => ({ name, subject, tunable })),
  );
  for (const [name, same] of Map.groupBy(tunables, ({ name }) => name)) {
    if (parameters.has(name)) continue;
    const named = same.filter(({ subject }) => chosen?.includes(subject));
    const limiting = named.length > 0 ? named : same;
    const { what, default: usual } = limiting[0].tunable;
    const min = Math.max(...limiting.map(({ tunable }) => tunable.min));
    const max = Math.min(...limiting.map(({ tunable }) => tunable.max));
    parameters.set(name, { name, what, default: usual, min, max, subjects: same.map(({ subject }) => subject) });
  }
  return parameters;
}

/** In the order in which `--param` tries them: those that are meant for a user's workload first. */
export function sectionsForWorkload({ sections }: LabSpec): SectionSpec[] {
  return sections.toSorted((a, b) => Number(b.workload !== undefined) - Number(a.workload !== undefined));
}
