/** Holds runs back until the other runs of their machine are read, so that those at its usual distance between the CPUs count. */
import type { LabResult } from '../../results/format/schema.ts';
import { reportedRoundTrips } from '../../results/values/trials-at-distance.ts';
import { runsAt } from '../shared/runs/common-distance.ts';
import { labLabel } from '../shared/runs/lab-label.ts';
import { type HandedRun, StudentRows, studentMachineKey } from './student-rows.ts';
import type { Origin } from './students.ts';

/** Thousands of whole runs would not fit in memory. */
const MAX_RUNS = 100;

interface PlacedRun extends HandedRun {
  /** Among the rows of its student and machine. */
  readonly row: number;
  /** The run as it is merged with the others of its machine; `null` if it is at another distance. */
  readonly merged: LabResult | null;
}

export class RunBatch {
  readonly #runs: HandedRun[] = [];
  readonly #rows = new StudentRows();
  /** A machine's lab keeps the distance of an earlier batch. */
  readonly #chosenNs = new Map<string, number | undefined>();

  add(record: LabResult, origin: Origin): void {
    this.#runs.push({ record, origin });
  }

  get isFull(): boolean {
    return this.#runs.length >= MAX_RUNS;
  }

  /** Removes all runs. */
  take(): PlacedRun[] {
    const labs = Map.groupBy(this.#rows.assign(this.#runs.splice(0)), ({ record, origin, row }) =>
      JSON.stringify([studentMachineKey(origin.student, record.machine), row, labLabel(record)]),
    );
    return [...labs].flatMap(([key, runs]) => {
      const records = runs.map(({ record }) => record);
      const ns = this.#chosenNs.get(key) ?? reportedRoundTrips(records).at(0);
      this.#chosenNs.set(key, ns);
      const merged = new Map(runsAt(records, ns).map((run) => [run.runId, run]));
      return runs.map((run) => ({ ...run, merged: merged.get(run.record.runId) ?? null }));
    });
  }
}
