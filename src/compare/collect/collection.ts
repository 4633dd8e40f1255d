/** Many runs by machine: keeps the figures of each cell, not the records, so that thousands fit in memory. */
import { createHash } from 'node:crypto';
import type { Ratio } from '../../results/compare-cells.ts';
import { cellLine } from '../../results/csv.ts';
import type { Cell, LabResult, Section } from '../../results/format/schema.ts';
import { machineKey } from '../../results/machine-key.ts';
import { reorderedOf, type SeenOutcome } from '../../results/outcomes.ts';
import { labelMarks } from '../../results/placement-doubts.ts';
import { figuresOf } from './figures.ts';
import { type Traits, traitsOf } from './traits.ts';

/** Machines of one profile. */
export interface Kind {
  readonly machine: LabResult['machine'];
  readonly machines: Set<Machine>;
}

export interface Machine {
  readonly name: string;
  readonly kind: Kind;
  /** By lab, of its last run. */
  readonly traits: Map<string, Traits>;
}

/** A cell, as several machines have measured it. */
export interface Row {
  /** Of the first machine, without its trials. */
  readonly cell: Cell;
  /** A figure for each run: the ratio to the baseline, or the median where there is none. */
  readonly figures: Map<Machine, Ratio[]>;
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
  readonly section: Section;
  /** `null`: the figures are absolute. */
  readonly baseline: Cell | null;
  readonly rows: Map<string, Row>;
  readonly observations: Map<string, Observation>;
}

interface Run {
  readonly path: string;
  readonly digest: string;
}

export interface Duplicate {
  readonly path: string;
  /** The file that counts. */
  readonly first: string;
  /** Do both hold the same figures? */
  readonly isEqual: boolean;
}

export class Collection {
  readonly kinds = new Map<string, Kind>();
  readonly machines = new Map<string, Machine>();
  readonly comparisons = new Map<string, Comparison>();
  readonly runs = new Map<string, Run>();
  readonly duplicates: Duplicate[] = [];
  readonly unfinished: string[] = [];
  /** Runs without a figure that other machines could have, such as those of a baseline alone. */
  readonly empty: string[] = [];
  /** Cells whose result was wrong, with the run's file. */
  readonly incorrect: { readonly path: string; readonly cell: string; readonly why: string }[] = [];

  /**
   * Takes the figures of a run, unless it is there already.
   *
   * @returns the run's lines of the table, under `CELL_HEADER`; empty for a duplicate.
   */
  add(record: LabResult, path: string): string {
    const cells = new Map(record.cells.map((cell) => [cell.id, cell]));
    const sections = record.sections.map((section) => {
      const baseline = cells.get(section.baseline ?? '') ?? null;
      const chosen = section.cells.flatMap((id) => cells.get(id) ?? []);
      return { section, baseline, chosen, rows: chosen.map((cell) => figuresOf(cell, baseline)) };
    });
    const lines = sections.flatMap((one) => one.rows.map((row) => cellLine(row, one, record))).join('');
    const digest = createHash('sha256').update(lines).digest('base64');
    const first = this.runs.get(record.runId);
    if (first) {
      this.duplicates.push({ path, first: first.path, isEqual: digest === first.digest });
      return '';
    }
    this.runs.set(record.runId, { path, digest });
    if (!record.complete) this.unfinished.push(path);
    for (const { id, checks } of record.cells)
      if (!checks.invariantsHeld) this.incorrect.push({ path, cell: id, why: checks.details[0] ?? 'a check failed' });
    const machine = this.#machineOf(record);
    machine.traits.set(record.lab.name, traitsOf(record));
    let isEmpty = true;
    for (const { section, baseline, chosen, rows } of sections) {
      const comparison = this.#comparisonOf(record.lab.name, section, baseline, rows[0]?.cell.metric.unit);
      for (const row of rows) {
        const { cell, median, low, high } = row;
        const absolute = median === null ? null : { estimate: median, low, high };
        const figure = baseline === null ? absolute : row.ratio;
        const reordered = reorderedOf(cell);
        if (reordered !== null) observe(comparison, cell, machine, reordered);
        else if (figure !== null && figure.estimate > 0 && cell.outcomes === undefined) {
          const create = () => ({ cell: withoutTrials(cell), figures: new Map(), marks: new Set<string>() });
          const { figures, marks } = known(comparison.rows, rowKey(cell), create);
          known(figures, machine, () => []).push(figure);
          for (const mark of labelMarks(cell, chosen, record)) marks.add(mark);
        } else continue;
        isEmpty = false;
      }
    }
    if (isEmpty) this.empty.push(path);
    return lines;
  }

  #machineOf({ machine, runId }: LabResult): Machine {
    const { label, id, profile, cpu } = machine;
    const own = machineKey(machine);
    const kind = known(this.kinds, profile, () => ({ machine, machines: new Set<Machine>() }));
    // Machines cloned from one image have one id, and labels tell them apart. Without either, each run stands alone.
    const key = label === null ? (own ?? runId) : `${id} ${profile} ${label}`;
    const name = label ?? id ?? (own && cpu.model) ?? `run ${runId}`;
    const one = known(this.machines, key, () => ({ name, kind, traits: new Map() }));
    kind.machines.add(one);
    return one;
  }

  #comparisonOf(lab: string, section: Section, baseline: Cell | null, unit: string | undefined): Comparison {
    const key = JSON.stringify([lab, section.id, unit, baseline && rowKey(baseline)]);
    return known(this.comparisons, key, () => ({
      lab,
      section,
      baseline: baseline && withoutTrials(baseline),
      rows: new Map(),
      observations: new Map(),
    }));
  }
}

function observe({ observations }: Comparison, cell: Cell, machine: Machine, seen: SeenOutcome): void {
  const create = () => ({ cell: withoutTrials(cell), reordered: new Map() });
  const { reordered } = known(observations, rowKey(cell), create);
  const { times, total } = reordered.get(machine) ?? { times: 0, total: 0 };
  reordered.set(machine, { ...seen, times: times + seen.times, total: total + seen.total });
}

/** Equal for cells that can be compared across machines: placement names the place, which each machine has of its own. */
function rowKey({ scenario, subject, backend, label, threads, params }: Cell): string {
  const sorted = Object.entries(params).sort(([a], [b]) => (a < b ? -1 : 1));
  return JSON.stringify([scenario, subject, backend, label, threads, sorted]);
}

function withoutTrials(cell: Cell): Cell {
  const { pairs, latency, extra, ...rest } = cell;
  return { ...rest, trials: [] };
}

function known<Key, Value>(map: Map<Key, Value>, key: Key, create: () => Value): Value {
  const value = map.get(key) ?? create();
  map.set(key, value);
  return value;
}
