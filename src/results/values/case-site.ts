import { requestedNode } from '../caveats/placement-doubts.ts';
import type { Cell, LabResult } from '../format/schema.ts';

/** Where a cell's threads and memory were. A list of CPUs stands for their NUMA nodes, as CPU numbers mean nothing on another machine. */
export function siteOf(cell: Cell, { machine }: LabResult): string {
  const { policy, cpus } = cell.placement;
  const nodes = cpus.map((cpu) => machine.topology.places?.find((place) => place.cpu === cpu)?.numa ?? 0);
  const where = /^\d/.test(policy) ? [...new Set(nodes)].sort((a, b) => a - b) : policy;
  return `${where} ${requestedNode(cell)}`;
}
