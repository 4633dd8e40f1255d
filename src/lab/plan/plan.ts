/** From a lab's sections to the cells of one run, and what cannot be measured here. */

import type { Registry } from '../../kernel/registry.ts';
import { usablePlaces } from '../../machine/distance.ts';
import { memoryTarget } from '../../machine/memory/memory-policy.ts';
import { usualPin } from '../../machine/placement/pin.ts';
import { place } from '../../machine/placement.ts';
import type { CpuPlace, Topology } from '../../machine/types.ts';
import { crowdedId, crowdedTitle } from '../../results/format/crowded-section.ts';
import type { SectionPlan } from '../../results/format/schema.ts';
import { wordedSection } from '../../results/text/thread-wording.ts';
import { threadsOf } from '../../results/values/case-roles.ts';
import { type PlannedControl, planControl } from '../measure/round-trip.ts';
import { EFFORTS, type LabSpec, type SectionSpec } from '../spec.ts';
import type { Choice } from './choice.ts';
import { doublingSections } from './doubling-section.ts';
import { askedRows, experimentOf } from './experiment.ts';
import { withNamedThreads } from './named-threads.ts';
import { withOwn } from './own-registry.ts';
import { planCases } from './plan-cases.ts';
import {
  type NotMeasured,
  type PlannedCell,
  type Planning,
  planSection,
  type Refused,
  type SectionCells,
} from './plan-section.ts';
import { stagesOf } from './stages.ts';
import { opensWithCurve } from './thread-counts.ts';

export interface PlannedSection {
  /** Worded for this run. */
  readonly spec: SectionSpec;
  readonly cells: readonly PlannedCell[];
  readonly baseline: PlannedCell | null;
  /** For the result file. */
  readonly plan: SectionPlan;
}

export interface Plan {
  /** With the sections that `--threads` adds. */
  readonly lab: LabSpec;
  /** CPUs that the run may use. */
  readonly cpus: number;
  /** Where those CPUs are. */
  readonly places: readonly CpuPlace[];
  readonly sections: readonly PlannedSection[];
  /** Every cell once, in the order of the sections. */
  readonly cells: readonly PlannedCell[];
  /** Measured before each visit. */
  readonly control?: PlannedControl | undefined;
  readonly notMeasured: readonly NotMeasured[];
  readonly refused?: readonly Refused[];
  /** By the id of a section without cells. */
  readonly whyEmpty?: ReadonlyMap<string, NotMeasured | undefined>;
}

export type { Choice, NotMeasured, PlannedCell };

type Stages = ReturnType<typeof stagesOf>;

/** A section before its cells are shared with the others. */
interface Draft extends Omit<PlannedSection, 'baseline'> {
  readonly notes: readonly NotMeasured[];
  readonly refused: readonly Refused[];
}

/** @throws PlacementRefused when `choice.pin` or `choice.memory` names something that the machine does not have. */
export function planRun(declared: LabSpec, found: Registry, machine: Topology, choice: Choice): Plan {
  const registry = withOwn(declared, found);
  place(machine, choice.pin, 2); // what no machine or not this one has is refused here, before any cell is looked at
  const memory = choice.memory == null ? null : memoryTarget(machine, choice.memory);
  const stages = stagesOf(declared, machine, choice);
  const lab = opensWithCurve(stages.main.context)
    ? { ...declared, sections: declared.sections.map(besideCurve) }
    : declared;
  const planning = { lab, registry, choice, usualPin: usualPin(machine), memory };
  const doubling = doublingSections(lab, choice).flatMap((spec) => draftsOf(planning, spec, stages));
  const { bySection, refused } = draftsOfLab(planning, stages);
  const drafts = [...[...bySection.values()].flat(), ...doubling.filter(({ cells }) => cells.length > 0)];
  // Sections share cells: the first one describes them.
  const byId = Map.groupBy(
    drafts.flatMap(({ cells }) => cells),
    ({ id }) => id,
  );
  const sections = drafts.map(({ spec, plan, cells: own }): PlannedSection => {
    const cells = own.map((cell) => byId.get(cell.id)?.[0] ?? cell);
    const baseline = cells.find((cell) => spec.baseline?.(cell.subject.spec, cell.backend, cell.params, cell.site));
    return { spec, cells, baseline: baseline ?? firstNamed(spec, cells, choice), plan: withLabels(plan, own, cells) };
  });
  const notes = new Map(drafts.flatMap(({ notes }) => notes).map((note) => [`${note.what}: ${note.reason}`, note]));
  const { cpus, topology } = stages.main.context;
  return {
    lab: { ...lab, sections: [...bySection.keys()] },
    cpus,
    places: usablePlaces(topology),
    sections: sections.filter((section) => section.cells.length > 0),
    cells: [...byId.values()].map(([first]) => first),
    control: planControl(registry, topology),
    notMeasured: [...(lab.notMeasured ?? []), ...notes.values()],
    refused: [...drafts.flatMap((draft) => draft.refused), ...refused],
    whyEmpty: new Map(
      drafts.filter(({ cells }) => cells.length === 0).map(({ spec, notes }) => [spec.id, notes.at(-1)]),
    ),
  };
}

function besideCurve({ withCurve, ...section }: SectionSpec): SectionSpec {
  return { ...section, ...withCurve };
}

/** @param own - as the section planned them. @param shared - the same cases, as the first section that has them describes them. */
function withLabels(plan: SectionPlan, own: readonly PlannedCell[], shared: readonly PlannedCell[]): SectionPlan {
  const renamed = own.flatMap(({ id, label }, at) =>
    label === undefined || label === shared[at].label ? [] : [[id, { ...plan.cases[id], label }] as const],
  );
  return { ...plan, cases: { ...plan.cases, ...Object.fromEntries(renamed) } };
}

/** An algorithm that `--subjects` names and the preset lacks gets its sections from the shortest preset that has any. */
function draftsOfPreset(
  planning: Planning,
  sections: readonly SectionSpec[],
  stages: Stages,
): Map<SectionSpec, Draft[]> {
  const { choice } = planning;
  const bySection = new Map(sections.map((spec) => [spec, spec.onRequest ? [] : draftsOf(planning, spec, stages)]));
  for (const longer of [...EFFORTS.slice(EFFORTS.indexOf(choice.effort) + 1), 'on request']) {
    const missing = choice.subjects?.filter((row) => !hasCase([...bySection.values()].flat(), { row })) ?? [];
    if (missing.length === 0) break;
    for (const spec of sections.filter(({ onRequest, effort }) => (onRequest ? 'on request' : effort) === longer)) {
      const drafts = draftsOf(planning, { ...spec, effort: choice.effort }, stages);
      if (missing.some((row) => hasCase(drafts, { row }))) bySection.set(spec, drafts);
    }
  }
  return bySection;
}

/**
 * Adds sections to the preset until every named row has every named thread count that it can run with. Without named rows,
 * any row will do. `refused` has the reasons of the sections that were tried in vain.
 */
function draftsOfLab(planning: Planning, stages: Stages): { bySection: Map<SectionSpec, Draft[]>; refused: Refused[] } {
  const { lab, registry, choice } = planning;
  if (!choice.threads) return { bySection: draftsOfPreset(planning, lab.sections, stages), refused: [] };
  const { context } = stages.main;
  const rows = askedRows(experimentOf(lab, choice));
  const { sections, spares } = withNamedThreads(lab.sections, { registry, context, rows });
  const wanted = context.threads.flatMap((count) => [{ count }, ...rows.map((row) => ({ row, count }))]);
  const bySection = draftsOfPreset(planning, sections, stages);
  const refused: Refused[] = [];
  for (const spec of spares) {
    const missing = wanted.filter((point) => !hasCase([...bySection.values()].flat(), point));
    if (missing.length === 0) break;
    const drafts = draftsOf(planning, { ...spec, effort: choice.effort }, stages);
    if (missing.some((point) => hasCase(drafts, point))) bySection.set(spec, drafts);
    else refused.push(...drafts.flatMap((draft) => draft.refused));
  }
  return { bySection, refused };
}

function hasCase(drafts: readonly Draft[], { row, count }: { row?: string; count?: number }): boolean {
  return drafts
    .flatMap(({ cells }) => cells)
    .filter(({ subject }) => row === undefined || subject.spec.name === row)
    .some((cell) => count === undefined || threadsOf(cell) === count);
}

/** Where the machine is too large to oversubscribe, a section that studies it gets cells on two CPUs. */
function draftsOf(planning: Planning, spec: SectionSpec, { main, crowd }: Stages): Draft[] {
  const { cpus } = main.context;
  const draft = (own: SectionSpec, found: SectionCells, plan: SectionPlan, stageCpus: number): Draft => {
    const hasIdleCpus = found.cells.every(({ threads }) => threads < stageCpus);
    return { ...found, spec: { ...own, ...wordedSection(plan, { hasIdleCpus, isOnTwoCpus: true }) }, plan };
  };
  const onAll = planSection(planning, spec, main);
  const whole = draft(spec, onAll, planCases(planning.lab, spec, onAll, cpus), cpus);
  if (!spec.crowds || !crowd) return [{ ...whole, notes: notesOf(spec, onAll) }];
  const onTwo = planSection(planning, spec, crowd, crowd.context.cpus + 1);
  const plan = planCases(planning.lab, spec, onTwo, cpus);
  if (onAll.cells.length === 0) {
    const moved = draft(spec, onTwo, { ...plan, onTwoCpus: true }, crowd.context.cpus);
    return [{ ...moved, notes: [...onAll.notes, ...notesOf(spec, onTwo)] }];
  }
  const apart = crowdedSpec(spec);
  const { title, question } = apart;
  return [whole, draft(apart, onTwo, { ...plan, title, question, partOf: spec.id }, crowd.context.cpus)];
}

function notesOf({ title }: SectionSpec, { notes, whyEmpty }: SectionCells): readonly NotMeasured[] {
  return whyEmpty === undefined ? notes : [...notes, { what: title, reason: whyEmpty }];
}

/** Cells on two CPUs are no part of a curve over all CPUs, so they get a section of their own. */
function crowdedSpec({ x: _x, y: _y, ...spec }: SectionSpec): SectionSpec {
  return {
    ...spec,
    id: crowdedId(spec.id),
    title: crowdedTitle(spec.title),
    question: 'What changes with several threads per CPU?',
    views: ['strategies'],
  };
}

/** Where `--subjects` leaves out a section's baseline, the algorithms are compared with the first one that it names. */
function firstNamed(spec: SectionSpec, cells: readonly PlannedCell[], { subjects }: Choice): PlannedCell | null {
  const named = (subjects ?? [])
    .map((name) => cells.filter(({ subject }) => subject.spec.name === name))
    .filter(({ length }) => length > 0);
  // With several cases per backend, nothing says which one is the like-for-like baseline.
  const isPlain = named.every((own) => new Set(own.map(({ backend }) => backend)).size === own.length);
  if (!spec.baseline || named.length < 2 || !isPlain) return null;
  return named[0].find(({ backend }) => backend === 'js') ?? named[0][0];
}
