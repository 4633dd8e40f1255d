/** Many runs by machine: keeps the figures of each cell, and only a sample of the records, so that thousands fit in memory. */

import { createHash } from 'node:crypto';
import { isBusy } from '../../results/caveats/disturbance.ts';
import { hasBuiltInCosts, isSimulated } from '../../results/caveats/model-error.ts';
import { labelMarks } from '../../results/caveats/placement-doubts.ts';
import { exclusionOf, isRankable } from '../../results/caveats/ranking-rule.ts';
import { CELL_HEADER, cellLine } from '../../results/format/csv.ts';
import { processorKey } from '../../results/format/machine-key.ts';
import { methodOf } from '../../results/format/method.ts';
import type { Cell, LabResult, Section, SectionPlan } from '../../results/format/schema.ts';
import { virtualRoundTrips } from '../../results/text/distance-text.ts';
import { type CpuUse, wordedSection } from '../../results/text/thread-wording.ts';
import type { Ratio } from '../../results/values/compare-cells.ts';
import { SCENARIO_LAB } from '../../results/values/function-views.ts';
import { reorderedOf, type SeenOutcome } from '../../results/values/outcomes.ts';
import { resamplingOf } from '../../results/values/resampling.ts';
import { sourceOf } from '../../results/values/shown-figure.ts';
import { reportedRoundTripNs } from '../../results/values/trials-at-distance.ts';
import { withValues } from '../files/run-csv.ts';
import { type Case, casesOf, cpuUseOf, type Occurrence } from '../shared/cases/cases.ts';
import { functionSplitter } from '../shared/runs/function-cases.ts';
import { labLabel } from '../shared/runs/lab-label.ts';
import { POWER_LIMITS } from '../shared/runs/power-limits.ts';
import { FailedCases } from './failed-cases.ts';
import { type CellFigures, figuresOf } from './figures.ts';
import { kindNames, machineNames } from './names.ts';
import { SharedCase } from './shared-case.ts';
import { studentMachineKey } from './student-rows.ts';
import type { Origin } from './students.ts';
import { Timings } from './timings.ts';
import { type Traits, traitsOf } from './traits.ts';
import { codeOf } from './unusual-code.ts';

/** The columns of `cells.csv`, then where the run came from, its round trip, and whether the case was simulated. */
export const COLLECTION_HEADER = withValues(CELL_HEADER, ['student', 'file', 'round_trip_ns', 'source']);

/** A lab's findings need whole records, so they rest on at most so many. */
const MAX_RECORDS_PER_LAB = 200;

/** Machines of one profile. */
export interface Kind {
  /** Set by `nameMachines`. */
  name: string;
  readonly machine: LabResult['machine'];
  readonly machines: Set<Machine>;
}

/** A row of the collection: the runs of one student on one machine. */
export interface Machine {
  /** Set by `nameMachines`. */
  name: string;
  readonly machine: LabResult['machine'];
  readonly student: string;
  /** Those of its runs. */
  readonly labels: Set<string>;
  /** The ids of the runs that count. */
  readonly runIds: Set<string>;
  /** Those with a run that counts. */
  readonly files: Set<string>;
  readonly kind: Kind;
  /** By lab, of its last run. */
  readonly traits: Map<string, Traits>;
  readonly timings: Timings;
  readonly records: LabResult[];
  /** If it is a virtual machine: the core-to-core round trip at which each of its runs reports. */
  readonly roundTripsNs: number[];
  /** Those of the runs that are left out, because most runs of their lab had another distance between the CPUs. */
  readonly otherRoundTripsNs: number[];
  /** In any of its runs. */
  isBusy: boolean;
  /** What else to know about any of its runs: `battery`, `Rosetta`, `shared run`, `outlier`. */
  readonly marks: Set<string>;
  readonly isSimulated: boolean;
  readonly hasBuiltInCosts: boolean;
}

/** A case, as several machines have measured it. */
export interface Row {
  readonly shared: SharedCase;
  /** A figure for each run. */
  readonly figures: Map<Machine, Ratio[]>;
  /** The codes of each machine's runs; for a speedup, together with that of the baseline. */
  readonly codes: Map<Machine, Set<string>>;
  /** Doubts about its placement in any run. */
  readonly marks: Set<string>;
}

/** A cell that counts what happens, instead of how fast. */
export interface Observation {
  readonly cell: Cell;
  /** What no interleaving explains, over all runs of a machine. */
  readonly reordered: Map<Machine, SeenOutcome>;
}

/** A section of a lab, of all machines that have the same baseline. */
export interface Comparison {
  readonly lab: string;
  /** Worded for all machines so far. */
  section: Section;
  /** The first machine's. */
  readonly plan: SectionPlan;
  use: CpuUse;
  readonly baseline: SharedCase | null;
  /** Speedups over the baseline. */
  readonly ratios: Map<string, Row>;
  /** In the unit of the metric. */
  readonly medians: Map<string, Row>;
  readonly observations: Map<string, Observation>;
}

/** A run as one student has handed it in. */
export interface Copy extends Origin {
  readonly digest: string;
}

/** A further copy from the same student. */
export interface Duplicate {
  readonly path: string;
  /** The file that counts. */
  readonly first: string;
  /** Do both hold the same figures? */
  readonly isEqual: boolean;
}

export interface Added {
  /** The run's lines under `COLLECTION_HEADER`; empty for a duplicate. */
  readonly csv: string;
  /** Why the run adds nothing to the page; `null`: it does. */
  readonly why: string | null;
}

export class Collection {
  readonly kinds = new Map<string, Kind>();
  readonly machines = new Map<string, Machine>();
  readonly comparisons = new Map<string, Comparison>();
  /** The labs that are files of scenarios, each with the question that its file exports. */
  readonly scenarioLabs = new Map<string, string | undefined>();
  /** By the keys of `scenarioLabs`. */
  readonly failedCases = new Map<string, FailedCases>();
  /** By run id. */
  readonly runs = new Map<string, Copy[]>();
  readonly duplicates: Duplicate[] = [];
  readonly methods = new Set<string>();
  /** The sections with values that have no dot, by the reason. */
  readonly excluded = new Map<string, Set<string>>();
  readonly unfinished = new Set<string>();
  /** Runs without a figure, such as those in which every cell failed. */
  readonly empty: string[] = [];
  /** Cells whose result was wrong, with the run's file. */
  readonly incorrect: { readonly path: string; readonly cell: string; readonly why: string }[] = [];
  readonly #recordsByLab = new Map<string, number>();

  /**
   * Takes the figures of a run, unless its student has handed it in already.
   *
   * @param reported - the run as its own report shows it, which is what the CSV file gets.
   * @param record - the run as it is merged with the others of its machine; `null` if it is at another distance.
   * @param row - tells apart the rows of one student and machine.
   */
  add(reported: LabResult, origin: Origin, record: LabResult | null = reported, row: number = 0): Added {
    const { path, file, student } = origin;
    const ownSections = sectionsOf(reported, ({ section }) => section);
    const lines = ownSections.flatMap((one) => one.rows.map((figures) => cellLine(figures, one, reported)));
    const digest = createHash('sha256').update(lines.join('')).digest('base64');
    const copies = known(this.runs, reported.runId, () => []);
    const first = copies.find((copy) => copy.student === student);
    if (first) {
      this.duplicates.push({ path, first: first.path, isEqual: digest === first.digest });
      return { csv: '', why: `The same run as ${first.file}.` };
    }
    copies.push({ ...origin, digest });
    if (!reported.complete) this.unfinished.add(path);
    for (const { id, checks } of reported.cells)
      if (!checks.invariantsHeld) this.incorrect.push({ path, cell: id, why: checks.details[0] ?? 'a check failed' });
    if (reported.lab.name === SCENARIO_LAB) this.#addScenarioLab(reported, ownSections);
    const machine = this.#machineOf(reported, origin, row);
    if (reported.machine.label !== null) machine.labels.add(reported.machine.label);
    const roundTripNs = reportedRoundTripNs(reported);
    const sources = ownSections.flatMap(({ rows }) => rows.map(({ cell }) => sourceOf([cell])));
    const csv = lines.map((line, at) => withValues(line, [student, file, roundTripNs, sources[at]])).join('');
    if (record === null) {
      machine.otherRoundTripsNs.push(Number(roundTripNs));
      return { csv, why: null };
    }
    machine.runIds.add(record.runId);
    machine.files.add(file);
    machine.traits.set(labLabel(record), traitsOf(record));
    machine.roundTripsNs.push(...virtualRoundTrips([record]));
    machine.isBusy ||= isBusy(record);
    for (const { name, appliesTo } of POWER_LIMITS) if (appliesTo(record)) machine.marks.add(name);
    if (record.environment.rosetta) machine.marks.add('Rosetta');
    const sections = record === reported ? ownSections : sectionsOf(record, ({ section }) => section);
    for (const figures of sections.flatMap(({ rows }) => rows)) machine.timings.add(figures, record);
    const method = methodOf(record);
    if (method !== null) this.methods.add(method);
    const compared = functionSplitter([record])(record);
    const earlier = this.#recordsByLab.get(labLabel(record)) ?? 0;
    this.#recordsByLab.set(labLabel(record), earlier + 1);
    if (earlier < MAX_RECORDS_PER_LAB) machine.records.push(compared);
    const hasParts = compared !== record || casesOf(record).some(({ section, home }) => section !== home);
    const pooled = hasParts ? sectionsOf(compared, ({ home }) => home) : sections;
    const hasFigure = pooled.map((section) => this.#addSection(section, compared, machine)).includes(true);
    // A run at another distance than its machine's is valid, and a note names that distance.
    const isEmpty = !hasFigure && record === reported;
    if (isEmpty) this.empty.push(path);
    return { csv, why: isEmpty ? 'Nothing to compare.' : null };
  }

  /** Returns the copies of each run that several students have handed in. */
  sharedRuns(): Copy[][] {
    return [...this.runs.values()].filter(({ length }) => length > 1);
  }

  /** Gives each machine a distinct name and its marks. Call it after the last run. */
  nameMachines(): void {
    const machines = [...this.machines.values()];
    for (const [at, name] of machineNames(machines).entries()) machines[at].name = name;
    for (const machine of machines)
      if (machine.runIds.values().some((id) => Number(this.runs.get(id)?.length) > 1)) machine.marks.add('shared run');
    const kinds = [...this.kinds.values()];
    for (const [at, name] of kindNames(kinds).entries()) kinds[at].name = name;
  }

  #addScenarioLab(record: LabResult, sections: readonly MeasuredSection[]): void {
    const lab = labLabel(record);
    this.scenarioLabs.set(lab, this.scenarioLabs.get(lab) ?? record.lab.heading?.question);
    const failed = known(this.failedCases, lab, () => new FailedCases());
    for (const { section, rows } of sections) failed.add(rows, section, record.runId);
  }

  /** @returns whether the section has a figure. */
  #addSection({ section, baseline, rows }: MeasuredSection, record: LabResult, machine: Machine): boolean {
    const comparison = this.#comparisonOf(record, section, baseline, rows[0].cell.metric.unit);
    const cells = rows.map(({ cell }) => cell);
    comparison.use = cpuUseOf(
      cells.map((cell) => ({ cell, record })),
      comparison.use,
    );
    comparison.section = { ...comparison.section, ...wordedSection(comparison.plan, comparison.use) };
    let hasFigure = false;
    for (const row of rows) {
      const { cell, median, low, high, ratio } = row;
      const reordered = reorderedOf(cell);
      if (cell.selection?.blocks === 'none') continue;
      const exclusion = median === null ? null : exclusionOf(cell, record);
      if (reordered !== null) observe(comparison, row, machine, reordered);
      else if (exclusion) known(this.excluded, exclusion.reason, () => new Set()).add(section.title);
      else if (median !== null && median > 0 && cell.outcomes === undefined) {
        const marks = labelMarks(cell, cells, record);
        addFigure(comparison.medians, { ...row, record }, machine, { estimate: median, low, high }, marks, [cell]);
        if (ratio !== null && ratio.estimate > 0 && baseline && isRankable(baseline.cell, record))
          addFigure(comparison.ratios, { ...row, record }, machine, ratio, marks, [cell, baseline.cell]);
      } else continue;
      hasFigure = true;
    }
    return hasFigure;
  }

  #machineOf(record: LabResult, origin: Origin, row: number): Machine {
    const { machine } = record;
    const { student } = origin;
    const kind = known(this.kinds, `${machine.profile} ${processorKey(machine.cpu)}`, () => ({
      name: '',
      machine,
      machines: new Set<Machine>(),
    }));
    const create = () => ({
      name: '',
      machine,
      student,
      labels: new Set<string>(),
      runIds: new Set<string>(),
      files: new Set<string>(),
      kind,
      traits: new Map(),
      timings: new Timings(),
      records: [],
      roundTripsNs: [],
      otherRoundTripsNs: [],
      isBusy: false,
      marks: new Set<string>(),
      isSimulated: isSimulated(record),
      hasBuiltInCosts: hasBuiltInCosts(record),
    });
    const one = known(this.machines, `${studentMachineKey(student, machine)} ${row}`, create);
    kind.machines.add(one);
    return one;
  }

  #comparisonOf(record: LabResult, section: Section, baseline: Case | null, unit: string): Comparison {
    const lab = labLabel(record);
    const comparison = known(this.comparisons, JSON.stringify([lab, section.id, unit, baseline?.key]), () => ({
      lab,
      section,
      plan: section.plan,
      use: cpuUseOf([]),
      baseline: baseline && new SharedCase(baseline),
      ratios: new Map(),
      medians: new Map(),
      observations: new Map(),
    }));
    if (baseline) comparison.baseline?.add({ ...baseline, record });
    return comparison;
  }
}

interface MeasuredSection {
  readonly section: Section;
  readonly baseline: Case | null;
  /** At least one. */
  readonly rows: readonly (Case & CellFigures)[];
}

function sectionsOf(record: LabResult, sectionOf: (one: Case) => Section): MeasuredSection[] {
  const all = casesOf(record);
  return [...Map.groupBy(all, sectionOf)].map(([section, cases]) => {
    const baseline = [...cases, ...all].find(({ cell }) => cell.id === section.baseline) ?? null;
    return {
      section,
      baseline,
      rows: cases.map((one) => ({ ...one, ...figuresOf(one.cell, baseline?.cell ?? null, resamplingOf(record)) })),
    };
  });
}

/** @param measured - the cells that the figure rests on. */
function addFigure(
  rows: Map<string, Row>,
  one: Case & Occurrence,
  machine: Machine,
  figure: Ratio,
  marks: readonly string[],
  measured: readonly Cell[],
): void {
  const row = known(rows, one.key, () => ({
    shared: new SharedCase(one),
    figures: new Map(),
    codes: new Map(),
    marks: new Set<string>(),
  }));
  row.shared.add(one);
  known(row.figures, machine, () => []).push(figure);
  const code = codeOf(measured, one.record);
  if (code !== null) known(row.codes, machine, () => new Set<string>()).add(code);
  for (const mark of marks) row.marks.add(mark);
}

function observe({ observations }: Comparison, one: Case, machine: Machine, seen: SeenOutcome): void {
  const { reordered } = known(observations, one.key, () => ({ cell: new SharedCase(one).cell, reordered: new Map() }));
  const before = reordered.get(machine);
  reordered.set(machine, before ? sumOf(before, seen) : seen);
}

function sumOf(a: SeenOutcome, b: SeenOutcome): SeenOutcome {
  return { ...b, times: a.times + b.times, total: a.total + b.total };
}

function known<Key, Value>(map: Map<Key, Value>, key: Key, create: () => Value): Value {
  const value = map.get(key) ?? create();
  map.set(key, value);
  return value;
}
