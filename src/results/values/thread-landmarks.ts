/** The thread counts at which a curve may bend because of the machine. */
import { parseList } from '../../machine/parse-list.ts';
import type { Cell, LabResult } from '../format/schema.ts';

type Place = NonNullable<LabResult['machine']['topology']['places']>[number];

/** What the case's threads fill exactly, one on each core: `the fast cores`. Unpinned threads go by their number. */
export function landmarkOf({ threads, placement }: Cell, record: LabResult): string | undefined {
  const all = usablePlaces(record);
  const fills = (places: readonly Place[]): boolean =>
    coresIn(places) === threads && placement.cpus.every((id) => id === null || places.some(({ cpu }) => cpu === id));
  if (fills(all)) return all.length > threads ? 'all cores' : undefined;
  if (fills(placesByKind(record).at(-1) ?? [])) return 'the fast cores';
  return placement.pinned &&
    Map.groupBy(all, ({ numa }) => numa)
      .values()
      .some(fills)
    ? 'one NUMA node'
    : undefined;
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

function usablePlaces({ machine }: LabResult): Place[] {
  return (machine.topology.places ?? []).filter(({ allowed }) => allowed);
}

function coresIn(places: readonly Place[]): number {
  return new Set(places.map(({ core }) => core)).size;
}
