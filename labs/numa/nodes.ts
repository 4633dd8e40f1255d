/** The rows of a run by node: on which one the threads were, and on which one the memory. */

import type { Backend, LockSpec, WalkSpec } from '../../src/contract.ts';
import type { Bounds } from '../../src/lab/conclude/claims.ts';
import { contrast } from '../../src/lab/conclude/contrast.ts';
import type { Findings, Pair } from '../../src/lab/conclude/findings.ts';
import { COST } from '../../src/lab/conclude/quantities.ts';
import { distanceIn, lacksPinning } from '../../src/lab/plan/placement-needs.ts';
import { isMisplaced } from '../../src/results/caveats/placement-doubts.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { DISTANCE_NAMES } from '../../src/results/text/cpu-distance.ts';
import { placesByCpu } from '../../src/results/values/cpu-order.ts';
import type { SummaryRow } from '../../src/results/values/summary.ts';
import { LINES_PER_MB, MIN_TIMES_L3 } from './sites.ts';

export interface Walk {
  readonly row: SummaryRow;
  readonly cpuNode: number;
  readonly memoryNode: number;
  /** As the machine reports it: 10 is local; `null` where it does not. */
  readonly distance: number | null;
}

/** Remote memory in terms of the local one, for the same CPUs and threads. The cells with the most threads must keep the bounds. */
export function remoteOverLocal(found: Findings, section: string, does: WalkSpec['does'], bounds?: Bounds): Figure[] {
  const walks = walksOf(found, section, does);
  const most = Math.max(...walks.map(({ row }) => row.cell.threads));
  return walks
    .filter(({ cpuNode, memoryNode }) => cpuNode !== memoryNode)
    .flatMap((remote) => {
      const { threads } = remote.row.cell;
      const local = walks.find(
        (one) => one.row.cell.threads === threads && one.cpuNode === remote.cpuNode && one.memoryNode === one.cpuNode,
      );
      return local ? figureOf(found, remote, local, threads === most ? bounds : undefined) : [];
    });
}

/** Each memory in terms of those of the next shorter distance, seen from every node. */
export function fartherOverNearer(found: Findings): Figure[] {
  const walks = walksOf(found, 'latency', 'chase').filter(({ distance }) => distance !== null);
  return [...Map.groupBy(walks, ({ cpuNode }) => cpuNode).values()].flatMap((seen) => {
    const byDistance = [...Map.groupBy(seen, ({ distance }) => distance ?? 0)].sort(([a], [b]) => a - b);
    return byDistance
      .slice(1)
      .flatMap(([, farther], at) =>
        byDistance[at][1].flatMap((near) => farther.flatMap((far) => figureOf(found, far, near, { above: 1 }))),
      );
  });
}

/** Handoffs between two cores on so many nodes, fastest first. */
export function handoffsOn(found: Findings, nodes: number): SummaryRow[] {
  return locksOn(found, 'handover', nodes).filter(
    ({ cell }) => distanceIn(found, cell) !== DISTANCE_NAMES['smt-siblings'],
  );
}

/** Each lock's handoff between two nodes with that between two cores of one. */
function handoffPairs(found: Findings): Pair[] {
  const within = handoffsOn(found, 1);
  return handoffsOn(found, 2).flatMap((across): Pair[] => {
    const near = within.find(({ cell }) => cell.subject === across.cell.subject);
    return near ? [[across, near]] : [];
  });
}

export function handoffBetweenNodes(found: Findings): Figure[] {
  const required = { above: 1 + found.floor };
  return handoffPairs(found)
    .filter(([{ cell }]) => distanceIn(found, cell) === DISTANCE_NAMES['other-package'])
    .flatMap(([across, near]) => found.figure(across, near, { required }, COST));
}

/** Of the lock that is fastest between nodes. */
export function handoffContrast(found: Findings): Figure[] {
  const [pair] = handoffPairs(found);
  return pair ? contrast(found, ...pair) : [];
}

/** Where threads of two nodes contend: each NUMA-aware lock over the best plain queue, the fastest first. */
export function numaLocksOverQueue(found: Findings, also?: Partial<Figure>): Figure[] {
  const [queue] = locksOn(found, 'contended', 2, 'queue');
  return queue ? locksOn(found, 'contended', 2, 'numa').flatMap((row) => found.figure(row, queue, also)) : [];
}

/** The walks of a run without pinning, whose nodes are unknown: fewest threads first. */
export function unplaced(found: Findings, section: string, does: WalkSpec['does']): SummaryRow[] {
  return found
    .rows<WalkSpec>(section, backendOf(found), (walk, row) => walk.does === does && !isCached(found, row))
    .filter(({ cell }) => cell.placement.policy === 'none')
    .sort((a, b) => a.cell.threads - b.cell.threads);
}

export function lacksNodes(found: Findings): string | undefined {
  return found.record.machine.topology.numa.length < 2 ? '2 NUMA nodes' : lacksPinning(found);
}

export function lacksSockets(found: Findings): string | undefined {
  return lacksNodes(found) ?? ((found.record.machine.topology.packages ?? 1) < 2 ? '2 sockets' : undefined);
}

/** A lock can stay on a node only if another thread waits there, and that pays only across a slow link. */
export function lacksRivalSockets(found: Findings): string | undefined {
  const places = placesByCpu(found.record.machine.topology.places ?? []);
  const [row] = locksOn(found, 'contended', 2);
  const sockets = new Set(row?.cell.placement.cpus.map((cpu) => places.get(cpu ?? -1)?.package));
  if (lacksSockets(found) || !row) return lacksSockets(found);
  if (sockets.size < 2) return 'neighbouring NUMA nodes on different sockets';
  return row.cell.threads < 4 ? 'two threads on each node' : undefined;
}

/** Whether the section's walks reached memory at all, and that of the requested nodes. */
export function lacksMemory(found: Findings, section: string): string | undefined {
  const { numa } = found.record.machine.topology;
  if (lacksNodes(found)) return lacksNodes(found);
  if (numa.filter(({ memMB }) => memMB !== 0).length < 2) return '2 NUMA nodes with memory';
  if (found.rows(section, backendOf(found)).some(({ cell }) => isMisplaced(cell)))
    return 'memory that stays on the requested node';
  const rows = found.rows('latency', backendOf(found));
  return rows.length > 0 && rows.every((row) => isCached(found, row)) ? 'a region of twice the L3 cache' : undefined;
}

/** A figure about memory whose place the OS does not confirm refutes nothing. */
function figureOf(found: Findings, walk: Walk, than: Walk, bounds?: Bounds): Figure[] {
  const label = `memory of node ${walk.memoryNode} / node ${than.memoryNode}, from node ${walk.cpuNode}`;
  const isSure = walk.row.cell.placement.memVerified && than.row.cell.placement.memVerified;
  return found
    .figure(walk.row, than.row, { label, ...(bounds && { required: bounds }) }, COST)
    .map((figure) => (isSure ? figure : { ...figure, high: null }));
}

/** Rows of walks through memory of which both nodes are known, and as requested: fewest threads first, then local memory, then by distance. */
export function walksOf(found: Findings, section: string, does: WalkSpec['does']): Walk[] {
  const { numa, distances } = found.record.machine.topology;
  const ids = numa.map(({ id }) => id);
  return found
    .rows<WalkSpec>(section, backendOf(found), (walk, row) => walk.does === does && !isCached(found, row))
    .filter(({ cell }) => !isMisplaced(cell))
    .flatMap((row): Walk[] => {
      const [cpuNode, ...others] = nodesOf(found, row);
      const memoryNode = ids.length === 1 ? ids[0] : row.cell.placement.memNode;
      if (cpuNode === undefined || others.length > 0 || memoryNode === null) return [];
      const distance = distances[ids.indexOf(cpuNode)]?.[ids.indexOf(memoryNode)] ?? null;
      return [{ row, cpuNode, memoryNode, distance }];
    })
    .sort(
      (a, b) =>
        a.row.cell.threads - b.row.cell.threads ||
        Number(a.memoryNode !== a.cpuNode) - Number(b.memoryNode !== b.cpuNode) ||
        (a.distance ?? 0) - (b.distance ?? 0),
    );
}

/** Rows of locks whose threads are on so many nodes, best first. */
export function locksOn(found: Findings, section: string, nodes: number, family?: string): SummaryRow[] {
  return found.rows<LockSpec>(
    section,
    backendOf(found),
    (lock, row) => new Set(nodesOf(found, row)).size === nodes && (family === undefined || lock.family === family),
  );
}

/** WebAssembly, unless the run left it out. */
export function backendOf({ record }: Findings): Backend {
  return record.cells.some(({ backend }) => backend === 'wasm') ? 'wasm' : 'js';
}

/** The nodes of the row's threads; none where a thread was not pinned, or its CPU's node is not known. */
function nodesOf({ record }: Findings, { cell }: SummaryRow): number[] {
  const { numa, places = [] } = record.machine.topology;
  if (numa.length === 1) return [numa[0].id];
  const known = placesByCpu(places);
  const nodes = cell.placement.cpus.map((cpu) => known.get(cpu ?? -1)?.numa);
  return nodes.some((node) => node == null) ? [] : [...new Set(nodes.filter((node) => node != null))];
}

/** Whether an L3 cache keeps much of what its threads walk through: the one with the fewest of them. */
function isCached(found: Findings, row: SummaryRow): boolean {
  const { l3MB = null, places } = found.record.machine.topology;
  const l3Of = new Map(places?.map(({ cpu, l3 }) => [cpu, l3]));
  const sharing = Map.groupBy(row.cell.placement.cpus, (cpu) => (cpu === null ? undefined : l3Of.get(cpu)));
  const threads = Math.min(...[...sharing.values()].map(({ length }) => length));
  const { lines, linesEach } = row.cell.params;
  const regions = (found.subject(row) as WalkSpec).does === 'copy' ? 2 : 1;
  return l3MB !== null && (threads * regions * (lines ?? linesEach)) / LINES_PER_MB < MIN_TIMES_L3 * l3MB;
}
