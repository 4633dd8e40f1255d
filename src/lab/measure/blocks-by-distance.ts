/** Keeps the measurements of a run apart by the distance between its CPUs, and finds the cases that need more blocks at one. */
import { isOneBand } from '../../stats/bands.ts';
import {
  distancesOf,
  hasEnoughBlocks,
  isCovered,
  isSameDistance,
  MAX_ROUND_TRIP_NS,
  mainDistance,
} from '../../stats/distances.ts';
import { median } from '../../stats/median.ts';
import type { Plan, PlannedCell } from '../plan/plan.ts';
import type { MeasuredTrial } from './measured.ts';
import { type CellRun, isMeasurable } from './visit.ts';

export function isControlled({ cell, startsWorkers }: CellRun, { control, cpus }: Plan): boolean {
  return !cell.scenario.driver?.isSimulation && isCovered(cell, startsWorkers ?? false, control?.cpus, cpus);
}

/** The controls that were measured between the slices of a group. */
export class SliceControls {
  readonly #timesNs: number[] = [];
  readonly #controlsBefore = new Map<MeasuredTrial, number>();

  addControl(ns: number | undefined): void {
    if (ns !== undefined) this.#timesNs.push(ns);
  }

  addSlice(slice: MeasuredTrial): void {
    this.#controlsBefore.set(slice, this.#timesNs.length);
  }

  /**
   * Returns the slices at one distance, with their control. That is the group's usual distance, if the case has a slice there.
   *
   * @param keepsAll - the control does not cover the case.
   */
  select<Slice extends MeasuredTrial>(
    slices: Slice[],
    keepsAll: boolean,
  ): { slices: Slice[]; controlNs: number | undefined } {
    const valid = this.#timesNs.filter(isUninterrupted);
    if (valid.length === 0) return { slices, controlNs: this.#timesNs.length > 0 ? median(this.#timesNs) : undefined };
    const controlsAt = (ns: number): number[] => valid.filter((other) => isSameDistance(ns, other));
    const slicesAt = (ns: number): Slice[] =>
      slices.filter((slice) => keepsAll || this.#around(slice).every((other) => isSameDistance(ns, other)));
    const ns = mainDistance(valid, (own) => [
      Math.sign(slicesAt(own).length),
      valid.filter((other) => isOneBand([own, other])).length,
    ]);
    const kept = slicesAt(ns);
    // If every slice is next to a move, the control lies between two distances, and the trial counts at neither.
    return kept.length > 0
      ? { slices: kept, controlNs: median(controlsAt(ns)) }
      : { slices, controlNs: median(this.#around(slices[0])) };
  }

  #around(slice: MeasuredTrial): number[] {
    const at = this.#controlsBefore.get(slice);
    const before = this.#timesNs.slice(0, at).findLast(isUninterrupted);
    const after = this.#timesNs.slice(at).find(isUninterrupted);
    return [before, after].filter((ns) => ns !== undefined);
  }
}

function isUninterrupted(controlNs: number): boolean {
  return controlNs <= MAX_ROUND_TRIP_NS;
}

/** Returns the cases that lack blocks at each distance. It is empty once any distance is complete. */
export function lackingCases(runs: readonly CellRun[], plan: Plan): Map<number, PlannedCell[]> {
  const distances = distancesOf(runs.flatMap(({ trials }) => trials));
  const repeatable = runs.filter((run) => isMeasurable(run) && !run.cell.singleShot && isControlled(run, plan));
  const lacking = new Map<number, PlannedCell[]>();
  for (const ns of new Set(distances.values())) {
    const isThere = (trial: MeasuredTrial): boolean => distances.get(trial) === ns;
    const cells = repeatable.flatMap(({ cell, trials }) =>
      hasEnoughBlocks(trials.filter(isThere), trials) ? [] : cell,
    );
    if (cells.length === 0) return new Map();
    lacking.set(ns, cells);
  }
  return lacking;
}
