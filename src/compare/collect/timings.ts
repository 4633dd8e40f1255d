/** The times of a machine that may be ranked or averaged. */
import { isControl, isRankable } from '../../results/caveats/ranking-rule.ts';
import type { Cell, LabResult } from '../../results/format/schema.ts';
import { acrossRuns } from '../../results/values/case-value.ts';
import { nsPerOp } from '../../results/values/value.ts';
import { type Case, keyOf } from '../cases.ts';
import { type Work, workOf } from '../workloads.ts';
import type { CellFigures } from './figures.ts';
import { withoutSamples } from './shared-case.ts';

export interface Timing {
  readonly lab: string;
  readonly cell: Cell;
  readonly work: Work;
  readonly isControl: boolean;
  /** The id of its section, by the key of each of its cases. */
  readonly sections: Map<string, string>;
  /** Nanoseconds per operation, by run id. */
  readonly runs: Map<string, number>;
}

export class Timings {
  readonly #byCell = new Map<string, Timing>();
  /** Saturated, not modelled or wrong in any run. */
  readonly #excluded = new Set<string>();

  add({ cell, key, home, plan, median, failure }: Case & CellFigures, record: LabResult): void {
    const lab = record.lab.name;
    const id = lab + keyOf(cell);
    if (failure === null ? !isRankable(cell, record) : !cell.checks.invariantsHeld) this.#excluded.add(id);
    if (!median || cell.outcomes || cell.simulatedNetwork || plan.singleShot) return;
    const timing = this.#byCell.get(id) ?? {
      lab,
      cell: withoutSamples(cell),
      work: workOf({ cell, record }),
      isControl: isControl(cell, record),
      sections: new Map(),
      runs: new Map(),
    };
    timing.sections.set(key, home.id);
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
