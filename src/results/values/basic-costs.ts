/** The costs that describe a machine, whatever the algorithm. Files of every release have them in the same sections. */

import { isMisplaced, requestedNode } from '../caveats/placement-doubts.ts';
import { isRankable } from '../caveats/ranking-rule.ts';
import type { Cell, LabResult } from '../format/schema.ts';
import { DISTANCES, distanceOf } from '../text/cpu-distance.ts';
import { threadsOf } from './case-roles.ts';
import { summarize } from './summary.ts';
import { cpusOf } from './usable-cpus.ts';

export const BASIC_COST_IDS = ['computing', 'atomic', 'handoff', 'far-handoff', 'wake-up', 'memory'] as const;
export type BasicCostId = (typeof BASIC_COST_IDS)[number];

export interface BasicCost {
  /** What one time is of. */
  readonly name: string;
  /** As in “faster at …”. */
  readonly activity: string;
  /** What the case does. */
  readonly method: string;
  readonly lab: string;
  readonly section: string;
  readonly subject: string;
  /** All built-in simulated machines have the same value. */
  readonly isModelConstant: boolean;
  /** Most of its time is spent on cache-line transfers between cores. */
  readonly dependsOnTransfers: boolean;
  /**
   * The standard deviation of the time's logarithm between undisturbed runs on equal hardware. Its source is in
   * docs/reference/comparisons.md, "Assumed confidence intervals".
   */
  readonly runVariation: number;
}

export const BASIC_COSTS: Readonly<Record<BasicCostId, BasicCost>> = {
  computing: {
    name: 'Mandelbrot row',
    activity: 'computing on one CPU',
    method: 'one row of a Mandelbrot image, on one thread',
    lab: 'speedup',
    section: 'picture',
    subject: 'sequential',
    isModelConstant: true,
    dependsOnTransfers: false,
    runVariation: 0.05,
  },
  atomic: {
    name: 'atomic operation',
    activity: 'atomic operations',
    method: 'a compare-and-swap on a local cache line',
    lab: 'latency',
    section: 'own',
    subject: 'compare-exchange',
    isModelConstant: true,
    dependsOnTransfers: false,
    runVariation: 0.15,
  },
  handoff: {
    name: 'cache-line handoff',
    activity: 'cache-line handoffs',
    method: 'one way between two cores, by compare-and-swap',
    lab: 'latency',
    section: 'methods',
    subject: 'cas-one-line',
    isModelConstant: false,
    dependsOnTransfers: true,
    runVariation: 0.4,
  },
  'far-handoff': {
    name: 'farthest handoff',
    activity: 'handoffs between the farthest cores',
    method: 'one way between the farthest cores',
    lab: 'latency',
    section: 'distance',
    subject: 'cas-one-line',
    isModelConstant: false,
    dependsOnTransfers: true,
    runVariation: 0.4,
  },
  'wake-up': {
    name: 'wake-up round trip',
    activity: 'wake-ups',
    method: 'a round trip between two parked threads',
    lab: 'latency',
    section: 'asleep',
    subject: 'park',
    isModelConstant: true,
    dependsOnTransfers: false,
    runVariation: 0.15,
  },
  memory: {
    name: 'memory load',
    activity: 'memory loads',
    method: 'a random load from local main memory',
    lab: 'numa',
    section: 'latency',
    subject: 'pointer-chase',
    isModelConstant: false,
    dependsOnTransfers: false,
    runVariation: 0.2,
  },
};

export const BASIC_COSTS_TITLE = 'Basic costs';

/** Returns the case of a run that measures this cost. If all cores are equally far apart, both handoffs have the same one. */
export function basicCell(id: BasicCostId, record: LabResult): Cell | undefined {
  const candidates = candidatesFor(id, record);
  if (id !== 'far-handoff') return candidates.at(0);
  return [...candidatesFor('handoff', record), ...candidates].find((cell) => spansLargestDistance(cell, record));
}

/** A case in JavaScript would also measure V8's function calls. */
function candidatesFor(id: BasicCostId, record: LabResult): Cell[] {
  const { lab, section, subject } = BASIC_COSTS[id];
  if (record.lab.name !== lab) return [];
  const cellIds = record.sections.find((one) => one.id === section)?.cells ?? [];
  return record.cells
    .filter((cell) => cellIds.includes(cell.id) && cell.subject === subject && cell.backend === 'wasm')
    .filter((cell) => threadsOf(cell) <= cpusOf(cell, record) && hasLocalMemory(cell, record));
}

/** Returns the costs that a case measures. Only the first needs a row, unless another machine tells them apart. */
export function basicCostsOf(cell: Cell, record: LabResult): BasicCostId[] {
  return BASIC_COST_IDS.filter((id) => basicCell(id, record) === cell);
}

/** Returns the cost whose kind of work a case does, with any algorithm, on any CPUs, and with a CPU for each thread. */
export function similarCost(cell: Cell, record: LabResult): BasicCost | undefined {
  if (threadsOf(cell) > cpusOf(cell, record)) return undefined;
  const similar = BASIC_COST_IDS.find((id) => doesWorkOf(id, cell, record));
  return similar && BASIC_COSTS[similar];
}

/** Whether this case computes the same rows as the basic cost does, with any number of threads. */
export function isComputing(cell: Cell, record: LabResult): boolean {
  return doesWorkOf('computing', cell, record);
}

function doesWorkOf(id: BasicCostId, { kind, scenario, backend }: Cell, record: LabResult): boolean {
  const basic = basicCell(id, record);
  return kind === basic?.kind && scenario === basic.scenario && backend === basic.backend;
}

/** Returns the costs that the runs of one suite measured, in nanoseconds. */
export function basicCostsIn(runs: readonly LabResult[]): (BasicCost & { readonly ns: number })[] {
  return BASIC_COST_IDS.flatMap((id) =>
    runs.flatMap((record) => {
      const cell = basicCell(id, record);
      if (cell === undefined || !isRankable(cell, record) || basicCostsOf(cell, record)[0] !== id) return [];
      const rows = summarize(record).flatMap((section) => section.rows);
      const ns = rows.find((row) => row.cell.id === cell.id)?.perOpNs;
      return ns ? { ...BASIC_COSTS[id], ns } : [];
    }),
  );
}

function hasLocalMemory(cell: Cell, { machine }: LabResult): boolean {
  const node = requestedNode(cell);
  if (node === null || machine.topology.numa.length < 2) return true;
  const place = machine.topology.places?.find(({ cpu }) => cpu === cell.placement.cpus[0]);
  return node === place?.numa && !isMisplaced(cell);
}

/** Whether no CPU of the machine is farther from the case's first CPU than its second one is. */
function spansLargestDistance({ placement }: Cell, { machine }: LabResult): boolean {
  const { places = [] } = machine.topology;
  const [first, second] = placement.cpus.map((id) => places.find(({ cpu }) => cpu === id));
  const distance = placement.pinned ? distanceOf(first, second) : null;
  if (distance === null) return false;
  const larger = new Set<string | null>(DISTANCES.slice(DISTANCES.indexOf(distance) + 1));
  return !places.some((place) => larger.has(distanceOf(first, place)));
}
