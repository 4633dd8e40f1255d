/** A lab narrowed by `--section`, and with the user's values from `--param` in place of its own. */
import type { AnySubject, Params } from '../../contract.ts';
import type { Registry } from '../../kernel/registry.ts';
import { paramText, paramWords } from '../../results/text/param-text.ts';
import { MIN_CURVE_POINTS } from '../../results/values/series.ts';
import type { Candidates } from '../conclude/advise.ts';
import { crossoverOf, trendOf, winnersOf } from '../conclude/sweep-takeaways.ts';
import { fastestOf } from '../conclude/takeaways.ts';
import type { Choice } from '../plan/choice.ts';
import type { LabSpec, SectionSpec, SweepContext } from '../spec.ts';
import { parametersOf, subjectsOf } from './parameters.ts';

/** Values by parameter, ascending. At most two parameters have several. */
export type Values = ReadonlyMap<string, readonly number[]>;

export interface Workload {
  /** Ids; each section has all parameters of `values`. */
  readonly sections: readonly string[];
  readonly values: Values;
}

/** A longer sweep gets advice for its ends only. */
const MAX_ADVISED_POINTS = 4;

/** @param registry - with the lab's own subjects and scenarios. */
export function withWorkload(
  lab: LabSpec,
  registry: Registry,
  { sections: ids, values }: Workload,
  choice: Choice,
): LabSpec {
  const chosen = lab.sections.filter(({ id }) => ids.includes(id)).map(({ effort: _, ...section }) => section);
  if (values.size === 0) return { ...lab, sections: chosen };
  return {
    ...lab,
    // A value that the user chose is the same on every machine.
    sizedToMachine: (lab.sizedToMachine ?? []).filter((name) => !values.has(name)),
    sections: chosen.map((section) => withValues(section, registry, values, choice)),
  };
}

function withValues(section: SectionSpec, registry: Registry, values: Values, choice: Choice): SectionSpec {
  const {
    x: _x,
    y: _y,
    law: _law,
    fitsInverseLaw: _fit,
    claims: _claims,
    baseline: _baseline,
    crowds,
    ...kept
  } = section;
  const [x, y] = [...values].filter(([, list]) => list.length > 1).map(([name]) => name);
  const parameters = parametersOf(section, registry);
  const tuned = [...values.keys()].flatMap((name) => parameters.get(name)?.subjects ?? []);
  const candidates = candidatesOf(section);
  const isBaseline = (subject: AnySubject): boolean => [candidates.over].flat().some((fits) => fits(subject));
  const isCompared = (subject: AnySubject): boolean => isBaseline(subject) && section.subjects(subject) !== false;
  const measurable = subjectsOf(section, registry).filter(
    ({ name, backends }) =>
      (backends?.some((one) => choice.backends.includes(one)) ?? true) && (choice.subjects?.includes(name) ?? true),
  );
  const baseline = [candidates.over].flat().find((fits) => measurable.some(fits));
  const fixed = [...values].filter(([, list]) => list.length === 1).map(([name, [value]]) => paramText(name, value));
  return {
    ...kept,
    ...(crowds && section.x !== 'threads' && { crowds }),
    ...(x !== undefined && { x }),
    ...(y !== undefined && { y }),
    id: `${section.id}-custom`,
    title: ['Your workload', fixed.join(', ')].filter(Boolean).join(': '),
    question: section.workload?.takeaways ? section.question : questionOf(x, y),
    subjects: (subject) =>
      tuned.length > 0 ? tuned.includes(subject.name) || isCompared(subject) : section.subjects(subject),
    sweep: (context, subject) =>
      typicalSets(section, registry, values, context, subject).flatMap((set) =>
        pointsOf(values).map((point) => ({ ...set, ...point })),
      ),
    extraParams: [...values.keys()].filter((name) => name === x || name === y),
    // Across a sweep, a ratio to one case would compare different workloads.
    ...(x === undefined && baseline && { baseline }),
    views: section.workload?.views ?? viewsOf(section, values, x, y),
    ...conclusionsOf(section, values, x, y),
  };
}

function questionOf(x: string | undefined, y: string | undefined): string {
  if (x === undefined) return 'Which is fastest with these parameters?';
  if (y === undefined) return `What changes with the ${paramWords(x)}?`;
  return `Which is fastest for each ${paramWords(x)} and ${paramWords(y)}?`;
}

function viewsOf(section: SectionSpec, values: Values, x: string | undefined, y: string | undefined): string[] {
  if (x === undefined) return section.x === undefined ? [...(section.views ?? [])] : ['strategies'];
  if (y !== undefined) return ['winner-map'];
  return (values.get(x)?.length ?? 0) < MIN_CURVE_POINTS ? ['cases'] : ['sweep'];
}

/** Every combination of the values. */
export function pointsOf(values: Values): Params[] {
  let points: Params[] = [{}];
  for (const [name, list] of values) points = points.flatMap((point) => list.map((one) => ({ ...point, [name]: one })));
  return points;
}

/** The section's own parameter sets, without the sweeps that the user did not ask for. */
function typicalSets(
  section: SectionSpec,
  registry: Registry,
  values: Values,
  context: SweepContext,
  subject: AnySubject,
): readonly Params[] {
  const { spec } = registry.scenario(section.kind, section.scenarioFor?.(subject) ?? section.scenario);
  const defaults = Object.fromEntries(Object.entries(spec.params).map(([name, param]) => [name, param.default]));
  let sets = (section.sweep?.(context, subject) ?? [{}]).map((set) => ({ ...set, ...section.workload?.typical }));
  const threadsOf = (set: Params): number => spec.roles({ ...defaults, ...set }).length;
  const counts = sets.map(threadsOf).sort((a, b) => a - b);
  const threads = counts.findLast((count) => count <= context.cpus) ?? counts[0];
  sets = sets.filter((set) => threadsOf(set) === threads);
  for (const axis of [section.x, section.y]) {
    if (axis === undefined || values.has(axis)) continue;
    const own = [...new Set(sets.map((set) => set[axis]))].sort((a, b) => a - b);
    sets = sets.filter((set) => set[axis] === own[own.length >> 1]);
  }
  return sets;
}

function candidatesOf({ workload, advice = [], baseline }: SectionSpec): Candidates {
  const isBaseline = (subject: AnySubject): boolean =>
    (['js', 'wasm'] as const).some((backend) => baseline?.(subject, backend, {}, { policy: 'cores' }));
  return {
    over: workload?.over ?? advice[0]?.over ?? isBaseline,
    subjects: workload?.subjects ?? advice[0]?.subjects ?? ((subject) => subject.control === undefined),
  };
}

/** The lab's own conclusions speak of its own workload, so all are replaced. */
function conclusionsOf(
  section: SectionSpec,
  values: Values,
  x: string | undefined,
  y: string | undefined,
): Pick<SectionSpec, 'takeaways' | 'answers' | 'advice'> {
  const own = section.workload?.takeaways;
  if (own) return { takeaways: own, answers: [{ ...own[0], question: section.question }], advice: [] };
  const candidates = candidatesOf(section);
  const rows = { ...candidates, section: `${section.id}-custom` };
  const points = pointsOf(values);
  const advised = points.length > MAX_ADVISED_POINTS ? [points[0], points[points.length - 1]] : points;
  const advice = advised.map((point) => ({
    ...section.advice?.[0],
    ...candidates,
    threads: undefined,
    params: Object.fromEntries(Object.entries(point).filter(([name]) => name === x || name === y)),
    when: `with ${Object.entries(point)
      .map(([name, value]) => paramText(name, value))
      .join(', ')}`,
  }));
  // A section that recommends nothing, such as one of single instructions, has no code to print.
  const advises = section.advice !== undefined || section.workload !== undefined;
  const takeaways =
    x === undefined ? [fastestOf(rows)] : y === undefined ? [crossoverOf(rows), trendOf(rows)] : [winnersOf(rows)];
  const headlines = x === undefined && advises ? [] : takeaways;
  return {
    takeaways,
    answers: headlines.map((one) => ({ ...one, question: questionOf(x, y) })),
    advice: advises ? advice : [],
  };
}
