/** The visits that stay open between blocks, and the run's pool. V8 never collects a module instance, so the pool is replaced now and then. */
import { liveRead } from '../../machine/read.ts';
import {
  KEPT_HEAP_MIB,
  maxKeptHeapBytes,
  maxKeptMemories,
  maxParkedWorkers,
  usableBytes,
  WORKER_MIB,
} from '../../machine/threads/worker-memory.ts';
import { sum } from '../../stats/sum.ts';
import type { MeasuredCell } from '../harness/cell.ts';
import { needsFreshWorkers } from '../harness/isolation.ts';
import { WorkerPool } from '../harness/worker-pool.ts';
import { keptWorkersOf, workersOf } from '../plan/groups.ts';
import type { PlannedCell } from '../plan/plan.ts';

export interface PoolLimits {
  readonly workers: number;
  /** An instance may hold on to the shared memory of its visit. */
  readonly visits: number;
  readonly heapBytes: number;
}

export class KeptWorkers {
  pool = new WorkerPool();
  readonly parked = new Map<PlannedCell, MeasuredCell>();
  #runs = 1;
  #limits: PoolLimits;
  /** The memory that each visit used after its first trial. */
  readonly #firstBytes = new WeakMap<MeasuredCell, number>();

  constructor(
    limits: PoolLimits = { workers: maxParkedWorkers(), visits: maxKeptMemories(), heapBytes: maxKeptHeapBytes() },
  ) {
    this.#limits = limits;
  }

  /** The runs of a series share the limits on the visits that they keep. */
  set runs(runs: number) {
    if (runs === this.#runs) return;
    this.#runs = runs;
    const heapBytes = Math.min(this.#limits.heapBytes, maxKeptHeapBytes(usableBytes(), liveRead, runs));
    this.#limits = { ...this.#limits, heapBytes };
  }

  get runs(): number {
    return this.#runs;
  }

  /** Keeps a visit open and returns true, unless there is no room, it leaks, or its own workers could disturb other cases. */
  async park(cell: PlannedCell, open: MeasuredCell): Promise<boolean> {
    const { usedBytes = 0, hasChildren = false } = open.footprint ?? {};
    const firstBytes = this.#firstBytes.get(open) ?? usedBytes;
    this.#firstBytes.set(open, firstBytes);
    const isLeaking = usedBytes - firstBytes > open.threads * KEPT_HEAP_MIB * 2 ** 20;
    this.parked.set(cell, open);
    const mayDisturb = hasChildren && !cell.scenario.spec.hasIdleWorkers;
    if (mayDisturb || isLeaking || (hasOwnWorkers(cell) && this.runs * this.#load([]) > 1))
      await this.close((one) => one === cell);
    return this.parked.has(cell);
  }

  /** Makes room for these cases. Only parked visits may be open. */
  async prepare(cells: readonly PlannedCell[]): Promise<void> {
    const { isDestroyed, names } = this.pool;
    const workers = new Set([...names, ...keptWorkersOf(cells)]).size;
    const hasTooMany = workers > names.length && workers > this.#limits.workers;
    const opening = cells.filter((cell) => !this.parked.has(cell));
    if (isDestroyed || hasTooMany || this.#usage(opening.length) > 1) await this.#renew();
    await this.close((cell) => hasOwnWorkers(cell) && !cells.includes(cell) && this.#load(opening) > 1);
  }

  /** Closes the parked visits that are over, the latest first, because its next turn is furthest away. */
  async close(isOver: (cell: PlannedCell) => boolean): Promise<void> {
    for (const [cell, open] of [...this.parked].reverse())
      if (isOver(cell) && this.parked.delete(cell) && (hasOwnWorkers(cell) || !this.pool.isDestroyed))
        await open.close();
  }

  /** Call it between blocks. A renewal wastes few warm-ups when most visits have ended, so a half-full pool then gets one. */
  async endVisits(isOver: (cell: PlannedCell) => boolean): Promise<void> {
    const before = this.parked.size;
    await this.close(isOver);
    if (2 * this.parked.size <= before && this.#usage(0) > 0.5) await this.#renew();
  }

  /** Returns the share of the tightest limit that the pool, the parked visits with own workers, and these cases take. */
  #load(opening: readonly PlannedCell[]): number {
    const own = [...this.parked].filter(([cell]) => hasOwnWorkers(cell));
    const cells = [...own.map(([cell]) => cell), ...opening];
    const bytes = sum(own.map(([, { footprint }]) => (footprint ? footprint.sharedBytes + footprint.usedBytes : 0)));
    const workers = this.pool.names.length + workersOf(cells) + bytes / (WORKER_MIB * 2 ** 20);
    const { workers: maxWorkers, visits, heapBytes } = this.#limits;
    return Math.max(
      workers / maxWorkers,
      (this.pool.visits + cells.length) / visits,
      (this.pool.heapBytes + bytes) / heapBytes,
    );
  }

  /** The pool's share of the tightest limit, after so many more visits. */
  #usage(moreVisits: number): number {
    const { names, visits, heapBytes } = this.pool;
    const maxHeapBytes = Math.min(this.#limits.heapBytes, names.length * KEPT_HEAP_MIB * 2 ** 20);
    return names.length === 0 ? 0 : Math.max((visits + moreVisits) / this.#limits.visits, heapBytes / maxHeapBytes);
  }

  async #renew(): Promise<void> {
    await this.pool.destroy();
    await this.close((cell) => !hasOwnWorkers(cell));
    this.pool = new WorkerPool();
  }
}

function hasOwnWorkers({ subject, megabytes }: PlannedCell): boolean {
  return needsFreshWorkers(subject, megabytes);
}
