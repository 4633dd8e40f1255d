/** Whether a cell ran where its name says: its threads on their CPUs, its memory on the requested NUMA node. */
import type { Cell, LabResult } from '../format/schema.ts';

const PINNING_MARK = 'pinning unverified';

/** `null`: none. */
export function requestedNode({ placement }: Cell): number | 'several' | null {
  return placement.memInterleaved ? 'several' : (placement.memRequested ?? null);
}

/** Whether the kernel reported some of the memory on another node than the requested one, or interleaved memory all on one. */
export function isMisplaced(cell: Cell): boolean {
  const requested = requestedNode(cell);
  const { memNode, memVerified } = cell.placement;
  if (requested === 'several') return !memVerified && memNode !== null;
  return requested !== null && memNode !== requested;
}

/** Why the memory may not be on the requested node, as a clause; `null`: it is, or no node was requested. */
export function memoryDoubt(cell: Cell, { machine }: Pick<LabResult, 'machine'>): string | null {
  const { memNode, memVerified, memReason } = cell.placement;
  const requested = requestedNode(cell);
  if (requested === null || memVerified || cell.simulated || machine.topology.numa.length < 2) return null;
  if (!isMisplaced(cell)) return memReason ?? 'the kernel did not report the node';
  if (requested === 'several') return `requested interleaving, found only node ${memNode}`;
  return `requested node ${requested}, found ${memNode === null ? 'several nodes' : `node ${memNode}`}`;
}

/** Why the threads may not have run on their CPUs; `null`: they did, or they were not to be pinned. */
export function pinningDoubt({ placement: { policy, verified, reason } }: Cell): string | null {
  return policy !== 'none' && !verified ? (reason ?? `policy ${policy}`) : null;
}

/** `pinning unverified`, `memory unverified`, `memory misplaced`: what applies to the cell. */
export function placementMarks(cell: Cell, record: Pick<LabResult, 'machine'>): string[] {
  return [
    ...(pinningDoubt(cell) === null ? [] : [PINNING_MARK]),
    ...(memoryDoubt(cell, record) === null ? [] : [isMisplaced(cell) ? 'memory misplaced' : 'memory unverified']),
  ];
}

/**
 * The marks that a row's label needs to be true. Pinning is left to the run's warning where the label cannot name a
 * placement: the lab did not write it, and all rows of the section share one.
 *
 * @param rows - the cells of its section.
 */
export function labelMarks(cell: Cell, rows: readonly Cell[], record: Pick<LabResult, 'machine'>): string[] {
  const mayNamePlacement = cell.label !== undefined || rows.some((other) => differInPlacement(cell, other));
  return placementMarks(cell, record).filter((mark) => mayNamePlacement || mark !== PINNING_MARK);
}

/** Whether two cells are at different placements, of which one was not verified. */
export function comparesUnverified(one: Cell, other: Cell): boolean {
  const isUnverified = (cell: Cell): boolean =>
    !cell.simulated && (pinningDoubt(cell) !== null || (requestedNode(cell) !== null && !cell.placement.memVerified));
  return differInPlacement(one, other) && [one, other].some(isUnverified);
}

function differInPlacement(one: Cell, other: Cell): boolean {
  return one.placement.policy !== other.placement.policy || requestedNode(one) !== requestedNode(other);
}
