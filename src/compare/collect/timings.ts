/** The times of a machine that may be ranked or averaged. */

import { CPUS_MOVED, exclusionOf, isControl, isRankable } from '../../results/caveats/ranking-rule.ts';
import type { Cell, LabResult } from '../../results/format/schema.ts';
import { screenFindings } from '../../results/text/finding-text.ts';
import { type BasicCostId, basicCostsOf, similarCost } from '../../results/values/basic-costs.ts';
import { acrossRuns } from '../../results/values/case-value.ts';
import { SCENARIO_LAB } from '../../results/values/function-views.ts';
import { nsPerOp } from '../../results/values/value.ts';
import { type Case, isOversubscribed, keyOf } from '../shared/cases/cases.ts';
import { recommendedCells } from '../shared/cases/lab-means.ts';
import { placementLabel, type Suitability, suitabilityOf } from '../shared/cases/main-case.ts';
import { sweepKey } from '../shared/cases/thread-sweeps.ts';
import { type Work, workOf } from '../shared/cases/workloads.ts';
import { labLabel } from '../shared/runs/lab-label.ts';
import type { CellFigures } from './figures.ts';
import { withoutSamples } from './shared-case.ts';
import { codeOf } from './unusual-code.ts';

export interface Timing {
  readonly lab: string;
  readonly cell: Cell;
  readonly work: Work;
  readonly isControl: boolean;
  readonly basicCosts: readonly BasicCostId[];
  /** How much such work varies between runs, if it is like a basic cost. */
  readonly runVariation: number | undefined;
  readonly suitability: Suitability;
  /** Its lab recommends nothing, and one of its findings is about this case. */
  readonly isCited: boolean;
  readonly placementLabel: string | undefined;
  /** The keys of the sweeps over thread counts that it is a point of; none if it is oversubscribed. */
  readonly sweeps: Set<string>;
  /** Those of its runs. */
  readonly codes: Set<string>;
  /** Nanoseconds per operation, by run id. */
  readonly runs: Map<string, number>;
}

export class Timings {
  readonly #byCell = new Map<string, Timing>();
  /** Saturated, not modelled or wrong in any run. */
  readonly #excluded = new Set<string>();

  add(row: Case & CellFigures, record: LabResult): void {
    const { cell, plan, median, failure } = row;
    const lab = labLabel(record);
    const id = lab + keyOf(cell);
    // The empty function beside a user's scenarios is no result of their lab.
    if (record.lab.name === SCENARIO_LAB && isControl(cell, record)) return;
    // Other runs of the machine may have the case at the compared distance.
    if (exclusionOf(cell, record)?.word === CPUS_MOVED) return;
    if (failure === null ? !isRankable(cell, record) : !cell.checks.invariantsHeld) this.#excluded.add(id);
    if (!median || cell.outcomes || cell.simulatedNetwork || plan.singleShot) return;
    const { choice } = record.overview;
    const findings = screenFindings(record.overview);
    const timing = this.#byCell.get(id) ?? {
      lab,
      cell: withoutSamples(cell),
      work: workOf({ cell, record }),
      isControl: isControl(cell, record),
      basicCosts: basicCostsOf(cell, record),
      runVariation: similarCost(cell, record)?.runVariation,
      suitability: suitabilityOf({ cell, record }, recommendedCells(record)),
      isCited: choice === undefined && findings.some(({ figure }) => figure.cells.includes(cell.id)),
      placementLabel: placementLabel(cell, lab),
      sweeps: new Set(),
      codes: new Set(),
      runs: new Map(),
    };
    if (!isOversubscribed(cell, record)) timing.sweeps.add(lab + sweepKey({ ...row, record }));
    const code = codeOf([cell], record);
    if (code !== null) timing.codes.add(code);
    // As in `compare`, the first section of a cell counts.
    if (!timing.runs.has(record.runId)) timing.runs.set(record.runId, nsPerOp(cell, median));
    this.#byCell.set(id, timing);
  }

  rankable(): Timing[] {
    return [...this.#byCell].flatMap(([id, timing]) => (this.#excluded.has(id) ? [] : timing));
  }
}

export function timeNs({ runs }: Timing): number {
  return acrossRuns([...runs.values()].map((estimate) => ({ estimate, low: null, high: null }))).estimate;
}
