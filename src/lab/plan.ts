/** From a lab's sections to the cells of one run: which subject, backend and parameters, and what cannot be measured here. */
import type { AnySubject, Backend, Params } from '../contract.ts';
import type { FoundScenario, FoundSubject, Registry } from '../kernel/registry.ts';
import { isSelection, restrict, usualPin } from '../machine/pin.ts';
import { place } from '../machine/placement.ts';
import type { Topology } from '../machine/types.ts';
import { type PlannedControl, planControl } from './round-trip.ts';
import { EFFORTS, type Effort, type LabSpec, type MeasuredFrom, type SectionSpec, type SweepContext } from './spec.ts';
import { type Spot, spotsOf } from './spots.ts';

export interface PlannedCell extends Spot {
  readonly id: string;
  readonly subject: FoundSubject;
  readonly scenario: FoundScenario;
  readonly backend: Backend;
  readonly params: Params;
  readonly threads: number;
  /** Size of the subject's words. */
  readonly megabytes: number;
  readonly label?: string;
}

export interface PlannedSection {
  readonly spec: SectionSpec;
  readonly cells: readonly PlannedCell[];
  readonly baseline: PlannedCell | null;
}

export interface Plan {
  readonly lab: LabSpec;
  /** CPUs that the run may use. */
  readonly cpus: number;
  readonly sections: readonly PlannedSection[];
  /** Every cell once, in the order of the sections. */
  readonly cells: readonly PlannedCell[];
  /** Measured before each visit. */
  readonly control?: PlannedControl | undefined;
  readonly notMeasured: readonly NotMeasured[];
}

export interface NotMeasured {
  readonly what: string;
  readonly reason: string;
  /** The machine lacks what it takes. */
  readonly lacks?: true;
}

/** What the command line narrows down. */
export interface Choice {
  readonly effort: Effort;
  readonly subjects: readonly string[] | null;
  /** Measured besides the others, in runs of any effort. */
  readonly mine?: readonly string[];
  readonly backends: readonly Backend[];
  /** The machine has chosen the backends, not the command line. */
  readonly isSimulated?: boolean;
  readonly threads: readonly number[] | null;
  readonly pin: string;
  readonly capacitySlots: number;
  /** Size of the largest L3 cache in MiB; `null` or absent: none, or not told. */
  readonly l3MB?: number | null;
}

/** @throws PlacementRefused when `choice.pin` names something that the machine does not have. */
export function planRun(lab: LabSpec, registry: Registry, machine: Topology, choice: Choice): Plan {
  place(machine, choice.pin, 2); // what no machine or not this one has is refused here, before any cell is looked at
  const topology = restrict(machine, choice.pin);
  const cpus = topology.cpus.filter((cpu) => cpu.allowed).length;
  const context: SweepContext = {
    effort: choice.effort,
    threads: choice.threads ?? lab.threads(cpus),
    cpus,
    capacitySlots: choice.capacitySlots,
    l3MB: choice.l3MB ?? null,
    topology,
  };
  /** Whatever the command line names is measured in runs of any effort. */
  const measures = (from: MeasuredFrom, isNamed = false) =>
    typeof from === 'boolean' ? from : isNamed || EFFORTS.indexOf(from) <= EFFORTS.indexOf(choice.effort);
  const cells = new Map<string, PlannedCell>();
  const reasons = new Map<string, NotMeasured>();
  const note = (what: string, reason: string, lacks = false) =>
    reasons.set(`${what}: ${reason}`, { what, reason, ...(lacks && { lacks }) });

  const sections = lab.sections.map((spec): PlannedSection => {
    const planned: PlannedCell[] = [];
    const isDue = measures(spec.effort ?? true);
    let fits = false;
    let missing = false;
    let hasBackend = false;
    if (spec.sites && choice.pin !== usualPin(machine) && !isSelection(choice.pin))
      note(
        `${spec.title}, ${choice.pin}`,
        'This section compares places of its own; --pin takes a list of CPUs or a kind of core here.',
      );
    const sites = spec.sites?.(context) ?? [{ policy: choice.pin }];
    for (const subject of registry.ofKind(spec.kind) as FoundSubject[]) {
      if (!measures(spec.subjects(subject.spec), choice.subjects !== null || choice.mine?.includes(subject.spec.name)))
        continue;
      if (choice.subjects && !choice.subjects.includes(subject.spec.name)) continue;
      const scenario = registry.scenario(spec.kind, spec.scenarioFor?.(subject.spec) ?? spec.scenario);
      const sweep = spec.sweep?.(context, subject.spec) ?? [{}];
      fits ||= sweep.length > 0;
      const own = subject.spec.backends ?? ['js', 'wasm'];
      const backends = choice.backends.filter(
        (backend) =>
          own.includes(backend) &&
          measures(spec.backends?.[backend] ?? true, choice.backends.length < 2 || own.length < 2),
      );
      hasBackend ||= backends.length > 0;
      if (!isDue) continue;
      const refusals = new Set<string>();
      const before = planned.length;
      for (const asked of sweep) {
        const params = withDefaults(scenario, subject.spec, { capacitySlots: choice.capacitySlots, ...asked });
        const refusal = scenario.spec.refuses(subject.spec, params);
        if (refusal) {
          refusals.add(refusal);
          continue;
        }
        const threads = scenario.spec.roles(params).length;
        if (backends.length === 0) continue;
        const { spots, refused } = spotsOf(spec, topology, sites, threads);
        for (const { what, reason } of refused) {
          if (what === null) refusals.add(reason);
          else note(what, reason, true);
          missing ||= what !== null;
        }
        for (const spot of spots) {
          for (const backend of backends) {
            const id = cellId(lab, subject.spec, backend, threads, spot, params, scenario);
            const cell = cells.get(id) ?? {
              id,
              subject,
              scenario,
              backend,
              params,
              threads,
              megabytes: (scenario.spec.instances * scenario.spec.sizeWords(subject.spec, params)) / 2 ** 18,
              ...spot,
              ...(spec.label ? { label: spec.label(params, subject.spec, spot.site) } : {}),
            };
            cells.set(id, cell);
            planned.push(cell);
          }
        }
      }
      // A sweep may suit each subject in part; a subject that nothing in it suits is worth a word.
      if (planned.length === before)
        for (const refusal of refusals) note(`${subject.spec.name}: ${spec.title}`, refusal);
    }
    if (choice.isSimulated && fits && !hasBackend) note(spec.title, ONLY_JAVASCRIPT);
    else if (planned.length === 0 && !missing) note(spec.title, emptyReason(choice, fits && !isDue));
    const baseline =
      planned.find((cell) => spec.baseline?.(cell.subject.spec, cell.backend, cell.params, cell.site)) ?? null;
    return { spec, cells: planned, baseline };
  });
  return {
    lab,
    cpus,
    sections: sections.filter((section) => section.cells.length > 0),
    cells: [...cells.values()],
    control: planControl(registry, topology),
    notMeasured: [...reasons.values()],
  };
}

const ONLY_JAVASCRIPT = 'cannot be simulated, since it runs only in JavaScript';

/** Only what would change the answer is named. */
function emptyReason({ effort, subjects, backends, isSimulated, threads }: Choice, isTooShort: boolean): string {
  if (isTooShort) return effort === 'quick' ? 'left out by --quick' : 'only --thorough measures it';
  const narrowed = [
    ...(effort === 'quick' && !subjects ? ['--quick'] : []),
    ...(subjects ? ['--subjects'] : []),
    ...(backends.length < 2 && !isSimulated ? ['--backend'] : []),
    ...(threads ? ['--threads'] : []),
  ];
  return narrowed.length > 0 ? `left out by ${narrowed.join(' or ')}` : 'nothing here fits it';
}

/** Every parameter of the scenario and every tunable of the subject has a value; others are left out. */
function withDefaults(scenario: FoundScenario, subject: AnySubject, asked: Params): Params {
  const params: Record<string, number> = {};
  for (const [name, param] of Object.entries(scenario.spec.params)) params[name] = asked[name] ?? param.default;
  for (const [name, tunable] of Object.entries(subject.tunables ?? {})) params[name] = asked[name] ?? tunable.default;
  return params;
}

/** Parts that differ between the cells of a run and must agree between runs that are compared. */
function cellId(
  lab: LabSpec,
  subject: AnySubject,
  backend: Backend,
  threads: number,
  { placement, memory }: Spot,
  params: Params,
  scenario: FoundScenario,
): string {
  const said = Object.entries(params)
    .filter(([name, value]) => value !== (scenario.spec.params[name] ?? subject.tunables?.[name])?.default)
    .map(([name, value]) => `${name}=${value}`)
    .sort()
    .join(',');
  return [
    lab.name,
    `${scenario.spec.kind}.${scenario.spec.name}`,
    subject.name,
    backend,
    threads,
    memory === null ? placement.policy : `${placement.policy}@node${memory.node}`,
    said,
  ]
    .filter((part) => part !== '')
    .join('/');
}
