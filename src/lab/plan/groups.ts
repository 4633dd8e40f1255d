/** Which benchmark cases are measured together, and which of them in alternating slices. */
import type { Random } from '../../stats/random.ts';
import { needsFreshWorkers, workerNames } from '../harness/isolation.ts';
import { isObject } from '../subject-predicates.ts';
import type { Plan, PlannedCell } from './plan.ts';
import { MAX_GROUPED_MIB } from './settings.ts';

/** Cases that are open at the same time. */
export interface Group {
  readonly cells: readonly PlannedCell[];
  /** Each trial is the sum of short slices. Otherwise the cases run their trials one right after the other. */
  readonly isSliced: boolean;
  /** Which extra block it belongs to, from 1; absent: the block of all cases. */
  readonly extraBlock?: number;
}

/** V8 reserves up to 10 GiB of addresses for the memory of each case. */
const MAX_CASES = 48;

/**
 * The groups of each set of sections that share cases. Every case is in one group.
 *
 * @param maxWorkers - in a group of several cases; `null`: every case is alone, and none is sliced.
 */
export function groupsOf({ sections }: Pick<Plan, 'sections'>, maxWorkers: number | null): Group[][] {
  const long = new Set(sections.filter(({ spec }) => spec.longTrials).flatMap(({ cells }) => cells));
  const isAlone = ({ tour, megabytes }: PlannedCell) =>
    maxWorkers === null || tour !== null || megabytes > MAX_GROUPED_MIB;
  return connected(sections.map(({ cells }) => cells)).map((cells) => {
    const grouped = Map.groupBy(
      cells.filter((cell) => !isAlone(cell)),
      (cell) => !long.has(cell) && isSliceable(cell),
    );
    return [
      ...[...grouped].flatMap(([maySlice, alike]) => {
        const parts = split(alike, maxWorkers ?? 0);
        const isSliced = maySlice && parts.length < alike.length; // slices gain nothing if every case is alone
        return parts.map((part) => ({ cells: part, isSliced }));
      }),
      ...cells.filter(isAlone).map((cell) => ({ cells: [cell], isSliced: false })),
    ];
  });
}

/** The groups of so many extra blocks, which have only the cases that ask for them. */
export function extraGroups(groups: readonly (readonly Group[])[], blocks: number): Group[][] {
  const own = groups
    .flat()
    .map(({ cells, isSliced }) => ({ cells: cells.filter(({ hasExtraBlocks }) => hasExtraBlocks), isSliced }))
    .filter(({ cells }) => cells.length > 0);
  return Array.from({ length: blocks }, (_, at) => own.map((group) => ({ ...group, extraBlock: at + 1 })));
}

/** A random order in which the groups that are compared with each other stay adjacent. Those of `first` lead. */
export function blockOrder(groups: readonly (readonly Group[])[], random: Random, first?: PlannedCell): Group[] {
  const leading = groups.find((related) => related.some(({ cells }) => first && cells.includes(first)));
  const order = random.shuffled(groups).sort((a, b) => Number(b === leading) - Number(a === leading));
  return order.flatMap((related) => random.shuffled(related));
}

/** Where the scheduler decides who runs, or where, a trial must span many of its time slices. */
function isSliceable({ scenario, placement, threads }: PlannedCell): boolean {
  const isScheduled = placement.oversubscribed || (threads > 1 && placement.cpus.includes(null));
  return scenario.spec.sliceable === true && !isScheduled;
}

/** Merges the lists that have a case in common. */
function connected(lists: readonly (readonly PlannedCell[])[]): PlannedCell[][] {
  let merged: PlannedCell[][] = [];
  for (const list of lists) {
    const touched = merged.filter((cells) => cells.some((cell) => list.includes(cell)));
    merged = [...merged.filter((cells) => !touched.includes(cells)), [...new Set([...touched.flat(), ...list])]];
  }
  return merged;
}

/** Most comparisons are between equal thread counts and backends, so such cases stay together. */
function split(cells: readonly PlannedCell[], maxWorkers: number): PlannedCell[][] {
  const parts: PlannedCell[][] = [];
  const sorted = cells.toSorted((a, b) => a.threads - b.threads || a.backend.localeCompare(b.backend));
  for (const cell of sorted) {
    const last = parts.at(-1);
    if (last && last.length < MAX_CASES && workersOf([...last, cell]) <= maxWorkers) last.push(cell);
    else parts.push([cell]);
  }
  return parts;
}

/** The names of the kept workers that these cases run on. */
export function keptWorkersOf(cells: readonly PlannedCell[]): Set<string> {
  const kept = cells.filter(({ subject, megabytes }) => !needsFreshWorkers(subject, megabytes));
  return new Set(
    kept.flatMap(({ subject, placement, tour }) => workerNames(subject, tour?.[0] ?? placement.cpus, tour !== null)),
  );
}

/** The memory of a module instance in a kept worker, as a share of a worker's. An object loads the whole library. */
const INSTANCE_WORKERS = { object: 0.3, other: 0.03 };

/** What these cases take when they are open together, in workers. */
export function workersOf(cells: readonly PlannedCell[]): number {
  const own = cells.map(({ subject, megabytes, threads, params }) =>
    needsFreshWorkers(subject, megabytes)
      ? Math.max(threads, params.threads ?? 1) // a scenario with one role may start a pool itself
      : threads * INSTANCE_WORKERS[isObject(subject.spec) ? 'object' : 'other'],
  );
  return own.reduce((sum, workers) => sum + workers, keptWorkersOf(cells).size);
}
