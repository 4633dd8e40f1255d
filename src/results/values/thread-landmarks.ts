/** The thread counts at which a curve may bend because of the machine. */
import { parseList } from '../../machine/parse-list.ts';
import type { Cell, LabResult } from '../format/schema.ts';

type Place = NonNullable<LabResult['machine']['topology']['places']>[number];

interface Landmark {
  readonly name: string;
  /** Completes "From 8 to 16 threads, which". */
  readonly beyond: string;
}

const LANDMARKS = {
  cores: { name: 'all cores', beyond: 'adds the SMT siblings' },
  fastCores: { name: 'the fast cores', beyond: 'adds slow cores' },
  package: { name: 'one socket', beyond: 'adds another socket' },
  numa: { name: 'one NUMA node', beyond: 'adds another NUMA node' },
  l3: { name: 'one L3 cache', beyond: 'adds another L3 cache' },
  unpinnedCores: { name: 'one per core', beyond: 'is more threads than cores' },
  unpinnedFastCores: { name: 'one per fast core', beyond: 'is more threads than fast cores' },
} as const satisfies Record<string, Landmark>;

/** What the case's threads fill exactly, one on each core: `the fast cores`. Of unpinned threads, only the number is known. */
export function landmarkOf(cell: Cell, record: LabResult): string | undefined {
  return findLandmark(cell, record)?.name;
}

/** Says what a curve's next step adds, if the case's threads fill a part of the machine. */
export function beyondLandmark(cell: Cell, record: LabResult): string | undefined {
  return findLandmark(cell, record)?.beyond;
}

function findLandmark({ threads, placement }: Cell, record: LabResult): Landmark | undefined {
  const all = usablePlaces(record);
  const { pinned, cpus } = placement;
  const fills = (places: readonly Place[]): boolean =>
    coresIn(places) === threads && (!pinned || coresIn(places.filter(({ cpu }) => cpus.includes(cpu))) === threads);
  const fillsOne = (level: 'package' | 'numa' | 'l3'): boolean =>
    pinned && [...Map.groupBy(all, (place) => place[level]).values()].some(fills);

  if (all.length <= threads) return undefined;
  if (fills(all)) return pinned ? LANDMARKS.cores : LANDMARKS.unpinnedCores;
  if (fills(placesByKind(record).at(-1) ?? [])) return pinned ? LANDMARKS.fastCores : LANDMARKS.unpinnedFastCores;
  const level = (['package', 'numa', 'l3'] as const).find(fillsOne);
  return level && LANDMARKS[level];
}

/** Like `landmarkOf`, but it also names the end of a whole curve. */
export function curveBoundaryOf(cell: Cell, record: LabResult): string | undefined {
  if (cell.threads !== usablePlaces(record).length) return landmarkOf(cell, record);
  return cell.placement.pinned ? 'all CPUs' : 'one per CPU';
}

/** Whether the threads ran on one kind of core. A scheduler is expected to fill the fast cores first. */
export function isOnOneKind({ threads, placement }: Cell, record: LabResult): boolean {
  const kinds = placesByKind(record);
  if (kinds.length < 2) return true;
  if (!placement.pinned) return threads <= coresIn(kinds[kinds.length - 1]);
  return kinds.filter((places) => places.some(({ cpu }) => placement.cpus.includes(cpu))).length < 2;
}

/** The fastest kind comes last. */
function placesByKind(record: LabResult): Place[][] {
  return record.machine.cpu.kinds
    .map(({ cpus }) => new Set(parseList(cpus)))
    .map((cpus) => usablePlaces(record).filter(({ cpu }) => cpus.has(cpu)))
    .filter(({ length }) => length > 0);
}

function usablePlaces({ machine, request }: LabResult): Place[] {
  return (request?.places ?? machine.topology.places ?? []).filter(({ allowed }) => allowed);
}

function coresIn(places: readonly Place[]): number {
  return new Set(places.map(({ core }) => core)).size;
}
