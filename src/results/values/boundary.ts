/** The largest boundary of the machine that a case's cache lines must cross. */
import type { Cell, LabResult } from '../format/schema.ts';
import { placesByCpu } from './cpu-order.ts';

/** The largest comes first. */
export const BOUNDARIES = ['package', 'numa', 'l3'] as const;
export type Boundary = (typeof BOUNDARIES)[number];

/** Returns the boundary between a case's threads, or `undefined` if they did not stay on known CPUs. */
export function boundaryOf({ placement }: Cell, { machine }: LabResult): Boundary | 'none' | undefined {
  const known = placesByCpu(machine.topology.places ?? []);
  const places = placement.cpus.flatMap((cpu) => known.get(cpu ?? -1) ?? []);
  if (!placement.verified || places.length < placement.cpus.length) return undefined;
  return BOUNDARIES.find((level) => places.some((place) => place[level] !== places[0][level])) ?? 'none';
}

/** Returns whether two cases do the same work on as many cores, but across different boundaries. */
export function differOnlyInDistance(cell: Cell, other: Cell, record: LabResult): boolean {
  const isSameWork =
    cell.subject === other.subject &&
    cell.scenario === other.scenario &&
    cell.backend === other.backend &&
    Object.entries(cell.params).every(([name, value]) => other.params[name] === value);
  if (!isSameWork || coreCount(cell, record) !== coreCount(other, record)) return false;
  const boundaries = [boundaryOf(cell, record), boundaryOf(other, record)];
  return !boundaries.includes(undefined) && boundaries[0] !== boundaries[1];
}

function coreCount({ placement }: Cell, { machine }: LabResult): number {
  const known = placesByCpu(machine.topology.places ?? []);
  return new Set(placement.cpus.map((cpu) => known.get(cpu ?? -1)?.core)).size;
}
