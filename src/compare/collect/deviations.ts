/** How far each machine's time in a column of the summary is from those of similar machines. */
import { BASIC_COSTS } from '../../results/values/basic-costs.ts';
import { median } from '../../stats/median.ts';
import { BETWEEN_RUNS } from '../shared/cases/run-variation.ts';
import type { Machine } from './collection.ts';
import type { Column } from './columns.ts';
import { fencesOf } from './fences.ts';

/** The median of two machines does not tell which of them is unusual. */
const MIN_PEERS = 3;
const MIN_STANDARD_DEVIATIONS = 3;
/** Among too few machines for fences, a time must differ from every other one by this factor. */
const MIN_GAP = 4;

export interface Deviation {
  readonly machine: Machine;
  readonly column: Column;
  /** The machine's time over the median of its peers. */
  readonly ratio: number;
  readonly peers: readonly Machine[];
  /** Neither the spread of the peers nor the variation between runs explains it. */
  readonly isExtreme: boolean;
}

/** A machine's peers are those of its kind or, if these are too few, all real or all simulated ones. */
export function deviationsIn(column: Column): Deviation[] {
  const bySimulation = Map.groupBy(column.times, ([{ isSimulated }]) => isSimulated);
  const groups = [...bySimulation.values()].flatMap((all) => [all, ...Map.groupBy(all, ([{ kind }]) => kind).values()]);
  const deviations = groups.flatMap((group) =>
    group.length < MIN_PEERS ? [] : deviationsAmong(new Map(group), column),
  );
  // The deviation within a kind comes later, and so replaces the other one.
  return [...new Map(deviations.map((deviation) => [deviation.machine, deviation])).values()];
}

function deviationsAmong(times: Column['times'], column: Column): Deviation[] {
  const peers = [...times.keys()];
  const medianNs = median([...times.values()]);
  const fences = fencesOf([...times.values()]);
  const variation = column.cost
    ? BASIC_COSTS[column.cost].runVariation
    : Math.max(column.runVariation ?? 0, Math.hypot(BETWEEN_RUNS.shared, BETWEEN_RUNS.own));
  const standsAlone = (ns: number): boolean =>
    [...times.values()].filter((other) => Math.max(ns / other, other / ns) < MIN_GAP).length === 1;
  return [...times].map(([machine, ns]) => {
    const ratio = ns / medianNs;
    const isOutside = fences === null ? standsAlone(ns) : ns < fences.lower || ns > fences.upper;
    const exceedsNoise = Math.abs(Math.log(ratio)) > MIN_STANDARD_DEVIATIONS * variation;
    return { machine, column, ratio, peers, isExtreme: isOutside && exceedsNoise };
  });
}
