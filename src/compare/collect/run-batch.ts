/** Holds runs back until the other runs of their machine are read, so that all are merged at one distance between its CPUs. */
import type { AnyRun, LabResult } from '../../results/format/schema.ts';
import { atDistance, labsAtOneDistance, reportedRoundTripNs } from '../../results/values/trials-at-distance.ts';
import type { Origin } from './origin.ts';
import { identitiesAmong, sourceOf } from './same-machine.ts';

/** Thousands of whole runs would not fit in memory. */
const MAX_RUNS = 100;

interface HandedRun {
  readonly record: LabResult;
  readonly origin: Origin;
}

interface PlacedRun extends HandedRun {
  /** The run at the distance of its machine, where it may have no trials. */
  readonly merged: LabResult;
}

export class RunBatch {
  readonly #runs: HandedRun[] = [];
  /** A machine's lab keeps the distance of an earlier batch. */
  readonly #chosenNs = new Map<string, number | undefined>();

  add(record: AnyRun, origin: Origin): void {
    this.#runs.push({ record, origin });
  }

  get isFull(): boolean {
    return this.#runs.length >= MAX_RUNS;
  }

  /** Removes all runs, and returns them in their order. */
  take(): PlacedRun[] {
    const runs = this.#runs
      .splice(0)
      .map((run) => ({ ...run, merged: run.record, source: sourceOf(run.record, run.origin) }));
    const identityOf = identitiesAmong(runs.map(({ source }) => source));
    for (const [machine, own] of Map.groupBy(runs, ({ source }) => identityOf(source)))
      for (const [at, record] of labsAtOneDistance(own.map((run) => run.record)).entries()) {
        const key = machine + record.lab.name;
        const ns = this.#chosenNs.get(key) ?? reportedRoundTripNs(record);
        this.#chosenNs.set(key, ns);
        own[at].merged = ns === undefined ? record : atDistance(record, ns);
      }
    return runs;
  }
}
