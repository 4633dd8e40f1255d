/** What the command line names and the plan lacks, each with its reason. */

import type { AnySubject, Params } from '../../contract.ts';
import { listed } from '../../io/counted.ts';
import type { Registry } from '../../kernel/registry.ts';
import { threadsOf } from '../../results/values/case-roles.ts';
import { type Choice, DEFAULT_CAPACITY } from '../plan/choice.ts';
import { askedRows, experimentOf, workloadKey } from '../plan/experiment.ts';
import type { NotMeasured, Plan, PlannedCell } from '../plan/plan.ts';
import { ONLY_JAVASCRIPT } from '../plan/plan-section.ts';
import { siteName } from '../plan/spots.ts';
import { ascending } from '../plan/thread-counts.ts';
import type { LabSpec, SectionSpec } from '../spec.ts';
import { subjectsOf, subjectsWith } from './parameters.ts';
import { isAt, pointsOf, sweptNames, type Values } from './values.ts';
import type { Workload } from './workload-lab.ts';

const NO_CASE = 'the section has no case with this thread count';

interface PlannedRequest {
  /** With all its sections, unlike `plan.lab`. */
  readonly declared: LabSpec;
  /** With the lab's own subjects. */
  readonly registry: Registry;
  readonly choice: Choice;
  readonly workload: Workload | undefined;
  readonly plan: Plan;
}

export function omissionsOf(request: PlannedRequest): NotMeasured[] {
  const { plan, workload } = request;
  const subjects = omittedSubjects(request);
  const sections = workload ? plan.lab.sections.flatMap((spec) => omittedIn(spec, request, workload.values)) : [];
  if (plan.cells.length === 0) return subjects.length > 0 ? subjects : sections;
  return [
    ...subjects,
    ...sections,
    ...omittedThreads(request),
    ...ignoredValues(request),
    ...omittedComparisons(request),
  ];
}

function omittedSubjects(request: PlannedRequest): NotMeasured[] {
  const { registry, choice, plan } = request;
  const asked = askedRows(experimentOf(plan.lab, choice));
  const measured = new Set(plan.cells.map(({ subject }) => subject.spec.name));
  return registry.subjects
    .filter(({ spec }) => asked.includes(spec.name) && !measured.has(spec.name))
    .map(({ spec }) => ({ what: spec.name, reason: whyOmitted(spec, request) }));
}

/** Names the user's rows that cannot be compared with each other. */
function omittedComparisons({ choice, plan }: PlannedRequest): NotMeasured[] {
  const workloads = new Map<string, Set<string>>();
  for (const { spec, cells } of plan.sections)
    for (const cell of cells) {
      const { subject, scenario, backend } = cell;
      const own = workloads.get(subject.spec.name) ?? new Set();
      own.add(`${backend} ${spec.id}`).add(`${backend} ${workloadKey(subject.spec, scenario.spec.name, cell)}`);
      workloads.set(subject.spec.name, own);
    }
  const asked = askedRows(experimentOf(plan.lab, choice));
  const rows = [...workloads].filter(([name]) => asked.includes(name));
  return rows.flatMap(([name, own], at) => {
    const apart = rows.slice(at + 1).flatMap(([other, theirs]) => (own.isDisjointFrom(theirs) ? other : []));
    if (apart.length === 0) return [];
    return { what: `the comparison of ${name} with ${listed(apart)}`, reason: 'they share no section in this run' };
  });
}

function whyOmitted(subject: AnySubject, request: PlannedRequest): string {
  const { declared, registry, choice, plan } = request;
  if (subject.backends?.every((backend) => !choice.backends.includes(backend)))
    return choice.isSimulated ? ONLY_JAVASCRIPT : `it needs --backend ${subject.backends.join()}`;
  const refusal = plan.refused?.find((one) => one.subject === subject.name);
  if (refusal) return refusal.reason;
  const sections = plan.lab.sections.filter((spec) => !spec.onRequest && subjectsOf(spec, registry).includes(subject));
  if (sections.length > 0) return whyNoCase(sections[0], request);
  const others = declared.sections.filter((spec) =>
    subjectsWith([subject.name], spec, registry, false).includes(subject),
  );
  return others.length > 0
    ? `it needs another section, such as --section ${others[0].id}`
    : 'no section of this lab measures it';
}

function whyNoCase(section: SectionSpec, request: PlannedRequest): string {
  const { choice, plan } = request;
  const note = plan.whyEmpty?.get(section.id);
  if (note?.lacks || note?.reason === ONLY_JAVASCRIPT || choice.threads === null)
    return note?.reason ?? 'left out by this preset';
  return `${NO_CASE}${threadsHint([section], request)}`;
}

function threadsHint(sections: readonly SectionSpec[], { registry, choice, workload }: PlannedRequest): string {
  const canSet = sections.some(({ kind, scenario }) => 'threads' in registry.scenario(kind, scenario).spec.params);
  return canSet && !workload?.values.size ? `; use --param threads=${choice.threads}` : '';
}

/** The section as a whole, or the gaps in its curves. */
function omittedIn(section: SectionSpec, request: PlannedRequest, values: Values): NotMeasured[] {
  const { plan } = request;
  const name = `section ${section.id.replace(/-custom$/, '')}`;
  const cells = plan.sections
    .filter((one) => (one.plan.partOf ?? one.spec.id) === section.id)
    .flatMap((one) => one.cells);
  const refused = plan.refused?.filter((one) => one.section === section.id) ?? [];
  if (cells.length === 0) return [{ what: name, reason: refused[0]?.reason ?? whyNoCase(section, request) }];
  const where = plan.lab.sections.length > 1 ? ` in ${name}` : '';
  const curves = Map.groupBy(
    cells,
    ({ subject, site }) => subject.spec.name + (section.sites ? ` (${siteName(site)})` : ''),
  );
  return [...curves].flatMap(([curve, own]) => {
    const [{ subject, site }] = own;
    const reasons = refused.filter(
      (one) => one.subject === subject.spec.name && siteName(one.site ?? site) === siteName(site),
    );
    const gaps = pointsOf(values).filter((point) => !own.some(isAt(point)));
    const byReason = Map.groupBy(gaps, (point) => reasons.find(isAt(point))?.reason ?? NO_CASE);
    return [...byReason].map(([reason, points]) => ({
      what: `${curve} with ${pointsText(points, values)}${where}`,
      reason,
    }));
  });
}

/** `consumers=2,4` where one parameter says it all, otherwise each point. */
function pointsText(points: readonly Params[], values: Values): string {
  const names = sweptNames(values);
  for (const name of names) {
    const own = new Set(points.map((point) => point[name]));
    if (pointsOf(values).filter((point) => own.has(point[name])).length === points.length)
      return `${name}=${[...own].join()}`;
  }
  return points.map((point) => names.map((name) => `${name}=${point[name]}`).join(' ')).join(', ');
}

/** The counts that each named row lacks or, without such rows, the whole run. */
function omittedThreads(request: PlannedRequest): NotMeasured[] {
  const { choice, workload, plan } = request;
  const asked = askedRows(experimentOf(plan.lab, choice));
  const byRow = Map.groupBy(plan.cells, ({ subject }) => (asked.length > 0 ? subject.spec.name : null));
  return [...byRow].flatMap(([row, cells]) => {
    if (row !== null && !asked.includes(row)) return [];
    const used = ascending(cells.map(threadsOf));
    const covered = [...used, ...(workload?.values.get('threads') ?? [])]; // gaps in a sweep have their own notes
    const missing = choice.threads?.filter((count) => !covered.includes(count)) ?? [];
    const refused = plan.refused?.filter(({ subject }) => row === null || subject === row);
    const fixed =
      row === null
        ? `this run has cases only with threads=${used}${threadsHint(plan.lab.sections, request)}`
        : `its workloads in this run allow only threads=${used}`;
    const byReason = Map.groupBy(
      missing,
      (count) => refused?.find(({ threads }) => threads === count)?.reason ?? fixed,
    );
    const whose = row === null ? '' : `${row} with `;
    return [...byReason].map(([reason, counts]) => ({ what: `${whose}--threads ${counts.join()}`, reason }));
  });
}

/** Values that reach no case. */
function ignoredValues({ choice: { capacitySlots }, workload, plan: { cells } }: PlannedRequest): NotMeasured[] {
  const takes = ({ scenario, subject }: PlannedCell, name: string): boolean =>
    name === 'threads' || name in scenario.spec.params || name in (subject.spec.tunables ?? {});
  const ignored = [...(workload?.values.keys() ?? [])]
    .filter((name) => !cells.some((cell) => takes(cell, name)))
    .map((name) => ({ what: `--param ${name}`, reason: 'none of the measured algorithms has it' }));
  if (capacitySlots === DEFAULT_CAPACITY || cells.some(({ params }) => params.capacitySlots === capacitySlots))
    return ignored;
  return [...ignored, { what: `--capacity ${capacitySlots}`, reason: 'no section of this run takes it' }];
}
