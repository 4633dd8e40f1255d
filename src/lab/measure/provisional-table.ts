/** A lab's first table while the run goes on. Only its own sections are analysed. */

import type { AnySubject } from '../../contract.ts';
import { crowdedId } from '../../results/format/crowded-section.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { functionViews } from '../../results/values/function-views.ts';
import { type LabTable, shownTable } from '../../results/values/overview-table.ts';
import { distancesOf, mainDistance } from '../../stats/distances.ts';
import { withUnrankedLast } from '../conclude/experiment/unranked-rows.ts';
import { Findings } from '../conclude/findings.ts';
import type { TableSpec } from '../conclude/overview.ts';
import { overviewTables } from '../conclude/overview-tables.ts';
import { declaredSections } from '../conclude/table-sections.ts';
import type { Plan, PlannedCell } from '../plan/plan.ts';
import { isControlled } from './blocks-by-distance.ts';
import { type CellRun, isMeasurable } from './visit.ts';

/** Updates are skipped if they would take more of the run's time. */
const MAX_SHARE = 0.01;

type RecordOf = (runs: readonly CellRun[]) => LabResult;

export class ProvisionalTable {
  /** The lab's tables with their cases, from the first one that this run may have. */
  readonly #candidates: { readonly spec: TableSpec; readonly cells: ReadonlySet<PlannedCell> }[];
  readonly #subjects: readonly AnySubject[];
  readonly #recordOf: RecordOf;
  readonly #plan: Plan;
  #shownTrials = 0;
  #dueMs = 0;

  constructor(plan: Plan, subjects: readonly AnySubject[], recordOf: RecordOf) {
    this.#candidates = (plan.lab.overview?.tables ?? []).map((spec) => ({ spec, cells: cellsOf(plan, spec) }));
    this.#plan = plan;
    this.#subjects = subjects;
    this.#recordOf = recordOf;
  }

  /** Returns the table if each of its cases has a new trial, and an update is due. */
  update(runs: readonly CellRun[]): LabTable | undefined {
    const candidate = this.#candidates.at(0);
    const beganMs = performance.now();
    if (candidate === undefined || beganMs < this.#dueMs) return undefined;
    const own = runs.filter(({ cell }) => candidate.cells.has(cell));
    const minTrials = Math.min(...own.filter(isMeasurable).map(({ trials }) => trials.length));
    if (minTrials <= this.#shownTrials) return undefined;

    const table = own.length > 0 ? this.#tableOf(candidate.spec, this.#atOneDistance(own, runs)) : undefined;
    if (table === undefined) {
      this.#candidates.shift();
      return this.update(runs);
    }
    // The first record also hashes the sources, which the run needs anyway.
    if (this.#shownTrials > 0) this.#dueMs = beganMs + (performance.now() - beganMs) / MAX_SHARE;
    this.#shownTrials = minTrials;
    return table;
  }

  /** The table's own trials are too few to show the distances between the CPUs, so those of all cases decide. */
  #atOneDistance(own: readonly CellRun[], all: readonly CellRun[]): readonly CellRun[] {
    const distances = distancesOf(all.flatMap(({ trials }) => trials));
    if (distances.size === 0) return own;
    const runsAt = (ns: number): CellRun[] =>
      own.map((run) =>
        isControlled(run, this.#plan)
          ? { ...run, trials: run.trials.filter((trial) => distances.get(trial) === ns) }
          : run,
      );
    const shown = runsAt(
      mainDistance([...new Set(distances.values())], (ns) => [runsAt(ns).flatMap(({ trials }) => trials).length]),
    );
    return shown.some(({ trials }) => trials.length > 0) ? shown : own;
  }

  #tableOf(spec: TableSpec, runs: readonly CellRun[]): LabTable | undefined {
    try {
      const record = this.#recordOf(runs);
      const view = functionViews(record).at(0)?.record;
      const table = { ...spec, name: view?.sections[0].title ?? spec.name };
      const found = new Findings(view ?? record, this.#subjects);
      const shown = overviewTables({ tables: [table] }, found).at(0);
      return shown && shownTable(found.record, withUnrankedLast(found, shown));
    } catch {
      return undefined; // a lab's bug must not cost the trials, and the final analysis reports it
    }
  }
}

/** Returns the cases of the sections that a table names, or all if it names none. */
function cellsOf(plan: Plan, spec: TableSpec): Set<PlannedCell> {
  const named = declaredSections(spec);
  if (named.length === 0) return new Set(plan.cells);
  const ids = new Set([...named, ...named.map(crowdedId)]);
  return new Set(plan.sections.filter((section) => ids.has(section.spec.id)).flatMap(({ cells }) => cells));
}
