/** The lab's first table: the time of each way to coordinate, near and far, and the ratio of the two. */
import { COST, type Filter, type Findings, type Part, pick, type SummaryRow, type TableSpec } from '../../src/lab.ts';
import { BARRIER_DISTANCE_ERROR, isSimulated } from '../../src/results/caveats/model-error.ts';
import { memoryDoubt } from '../../src/results/caveats/placement-doubts.ts';
import { BOUNDARIES, type Boundary, boundaryOf } from '../../src/results/values/boundary.ts';
import { walksOf } from './nodes.ts';

/** A way to coordinate, which is a row of the table. */
export interface Way {
  readonly name: string;
  readonly section: string;
  readonly subject: string;
  /** What is timed, as the subject of a sentence. */
  readonly operation: string;
  /** A sentence that accompanies its simulated ratio. */
  readonly modelError?: string;
}

export const COUNTER: Way = {
  name: 'independent work',
  section: 'distance-counter',
  subject: 'striped',
  operation: 'An addition to a sharded counter',
};
export const CACHED_STREAM: Way = {
  name: 'stream, cached indices',
  section: 'distance-stream',
  subject: 'spsc-cached',
  operation: 'An item in a stream with cached indices',
};
export const UNCACHED_STREAM: Way = {
  name: 'stream, uncached',
  section: 'distance-stream',
  subject: 'spsc-padded',
  operation: 'An item in a stream with uncached indices',
};
export const ROUND_TRIP: Way = {
  name: 'round trip',
  section: 'distance-round-trip',
  subject: 'spsc-cached',
  operation: 'A round trip',
};
export const BARRIER: Way = {
  name: 'barrier',
  section: 'distance-barrier',
  subject: 'dissemination',
  operation: 'A barrier crossing',
  modelError: `The model overstates the barrier’s ratio, by ${BARRIER_DISTANCE_ERROR}x for two threads on a Zen 3 EPYC`,
};
export const FIFO_LOCK: Way = {
  name: 'FIFO lock',
  section: 'distance-lock',
  subject: 'mcs',
  operation: 'An acquisition of a FIFO lock',
};
export const NUMA_LOCK: Way = {
  name: 'NUMA-aware lock',
  section: 'distance-lock',
  subject: 'hmcs',
  operation: 'An acquisition of a NUMA-aware lock',
};

const WAYS = [COUNTER, CACHED_STREAM, UNCACHED_STREAM, ROUND_TRIP, BARRIER, FIFO_LOCK, NUMA_LOCK];

export const BOUNDARY_NAMES: Readonly<Record<Boundary, string>> = { package: 'socket', numa: 'node', l3: 'L3 cache' };

export const NEAR: Filter = { where: (row, found) => sideOf(found, row) === 'near' };
export const FAR: Filter = { where: (row, found) => sideOf(found, row) === 'far' };
const RATIO: Part = { ...FAR, name: 'ratio', than: NEAR, quantity: COST, isMain: true };

export const DISTANCE: TableSpec = {
  id: 'distances',
  name: 'Near and far',
  section: ['latency', ...new Set(WAYS.map(({ section }) => section))],
  prefersWasm: true,
  rows,
  // A run fills only the far column of its own boundary.
  columns: [{ ...NEAR, name: 'near' }, ...BOUNDARIES.map(farColumn), RATIO],
  valuesAre: 'time per operation',
  meaning: 'Near threads share an L3 cache; otherwise, half of them have moved away.',
  note: (found) =>
    WAYS.flatMap((way) => modelErrorOf(found, way) ?? [])
      .map((sentence) => `${sentence}.`)
      .join(' ') || undefined,
  reportNote(found) {
    const group = pick(found, { section: [BARRIER.section, FIFO_LOCK.section] });
    return group && group.cell.threads > 2 ? `Barriers and locks have ${group.cell.threads} threads.` : undefined;
  },
};

export function modelErrorOf(found: Findings, { section, subject, modelError }: Way): string | undefined {
  return pick(found, { section, subject })?.cell.simulated ? modelError : undefined;
}

function farColumn(boundary: Boundary): Part {
  return {
    name: `other ${BOUNDARY_NAMES[boundary]}`,
    where: (row, found) => sideOf(found, row) === 'far' && farBoundary(found) === boundary,
  };
}

/** Returns the boundary that the far cases cross, or `undefined` if the run has none. */
export function farBoundary({ record }: Findings): Boundary | undefined {
  const sections = record.sections.filter(({ id }) => WAYS.some(({ section }) => section === id));
  const cells = record.cells.filter(({ id }) => sections.some((section) => section.cells.includes(id)));
  return BOUNDARIES.find((boundary) => cells.some((cell) => boundaryOf(cell, record) === boundary));
}

function rows(found: Findings): Part[] {
  if (farBoundary(found) === undefined) return [];
  const [independent, ...others] = WAYS.map(({ name, section, subject }) => ({
    name,
    section,
    subject,
    detail: subject,
  }));
  return [independent, ...memoryRow(found), ...others];
}

function memoryRow(found: Findings): Part[] {
  const loads = nearAndFarLoads(found);
  // Remote memory is farther away than another L3 cache, which the column would then name.
  if (loads.length === 0 || farBoundary(found) === 'l3') return [];
  const isVerified = loads.every(({ cell }) => memoryDoubt(cell, found.record) === null);
  const mark = isVerified ? '' : ' (unverified)';
  return [{ name: `memory load${isSimulated(found.record) ? ' (model input)' : mark}`, section: 'latency' }];
}

/** Returns the first node's loads from its own memory and from that of the farthest node with CPUs, or neither. */
function nearAndFarLoads(found: Findings): SummaryRow[] {
  const { numa } = found.record.machine.topology;
  const walks = walksOf(found, 'latency', 'chase');
  const home = Math.min(...walks.map(({ cpuNode }) => cpuNode));
  const fromHome = walks.filter(({ cpuNode }) => cpuNode === home);
  const others = numa.filter(({ id, cpus }) => id !== home && cpus !== '').map(({ id }) => id);
  const near = fromHome.find(({ memoryNode }) => memoryNode === home);
  const far = fromHome.findLast(({ memoryNode }) => others.includes(memoryNode));
  return near && far ? [near.row, far.row] : [];
}

function sideOf(found: Findings, row: SummaryRow): 'near' | 'far' | undefined {
  if (row.cell.kind === 'walk') {
    const [near, far] = nearAndFarLoads(found);
    if (row === near) return 'near';
    return row === far ? 'far' : undefined;
  }
  const boundary = boundaryOf(row.cell, found.record);
  return boundary && (boundary === 'none' ? 'near' : 'far');
}
