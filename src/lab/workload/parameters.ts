/** What `--param` can set in a lab: the parameters of its scenarios, and the tunables of its algorithms. */
import type { AnySubject, Params } from '../../contract.ts';
import type { FoundScenario, Registry } from '../../kernel/registry.ts';
import { MAX_THREADS } from '../plan/thread-counts.ts';
import type { LabSpec, SectionSpec } from '../spec.ts';

export interface Parameter {
  readonly name: string;
  readonly what: string;
  readonly default: number;
  readonly min: number;
  readonly max: number;
  /** It follows from the others. */
  readonly isDerived?: boolean;
  /** The algorithms that it tunes; absent: it belongs to the workload. */
  readonly subjects?: readonly string[];
}

/** Threads read their parameters from 32-bit words. */
const MAX_VALUE = 2 ** 31 - 1;

type Scenario = FoundScenario['spec'];

/** Those that some run of the section measures. */
export function subjectsOf(section: SectionSpec, registry: Registry): AnySubject[] {
  return subjectsWith([], section, registry, false);
}

/**
 * The same, and those of `names` that the section can take besides. No control is added, as it could be recommended.
 * @param hasValues - `--param` replaces the section's conclusions, so that any kernel may join.
 */
export function subjectsWith(
  names: readonly string[],
  section: SectionSpec,
  registry: Registry,
  hasValues: boolean,
): AnySubject[] {
  const all: readonly { readonly spec: AnySubject }[] = registry.ofKind(section.kind);
  const isAdded = ({ name, control, backends }: AnySubject): boolean =>
    names.includes(name) &&
    control === undefined &&
    (section.workload !== undefined || (hasValues && (backends?.includes('wasm') ?? true)));
  return all.map(({ spec }) => spec).filter((subject) => section.subjects(subject) !== false || isAdded(subject));
}

/** @param params - the others have their defaults. */
export function threadCount(scenario: Scenario, params: Params): number {
  const defaults = Object.fromEntries(Object.entries(scenario.params).map(([name, param]) => [name, param.default]));
  return scenario.roles({ ...defaults, ...params }).length;
}

/** The parameters that set the number of threads, such as `producers`. */
export function threadParams(scenario: Scenario): string[] {
  const addsThreads = (name: string): boolean =>
    threadCount(scenario, { [name]: scenario.params[name].default + 1 }) > threadCount(scenario, {});
  return Object.keys(scenario.params).filter((name) => name === 'threads' || addsThreads(name));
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
  const { spec } = registry.scenario(section.kind, section.scenario);
  const counts = threadParams(spec);
  for (const [name, param] of Object.entries(spec.params)) {
    const { what, min = name === 'threads' ? 1 : 0, max = counts.includes(name) ? MAX_THREADS : MAX_VALUE } = param;
    parameters.set(name, { name, what, default: param.default, min, max, isDerived: param.derive !== undefined });
  }
  const tunables = subjectsWith(chosen ?? [], section, registry, true).flatMap(({ name: subject, tunables = {} }) =>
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
