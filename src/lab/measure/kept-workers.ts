/** The pool that serves a run. V8 never collects a module instance, so the pool is replaced now and then. */
import {
  KEPT_HEAP_MIB,
  maxKeptHeapBytes,
  maxKeptMemories,
  maxParkedWorkers,
} from '../../machine/threads/worker-memory.ts';
import type { MeasuredCell } from '../harness/cell.ts';
import { WorkerPool } from '../harness/worker-pool.ts';
import { keptWorkersOf } from '../plan/groups.ts';
import type { PlannedCell } from '../plan/plan.ts';

export interface PoolLimits {
  readonly workers: number;
  /** An instance may hold on to the shared memory of its visit. */
  readonly visits: number;
  readonly heapBytes: number;
}

export class KeptWorkers {
  pool = new WorkerPool();
  /** The visits that stay open for another block. */
  readonly parked = new Map<PlannedCell, MeasuredCell>();
  readonly #limits: PoolLimits;

  constructor(
    limits: PoolLimits = { workers: maxParkedWorkers(), visits: maxKeptMemories(), heapBytes: maxKeptHeapBytes() },
  ) {
    this.#limits = limits;
  }

  /** Makes room for these cases. Only parked visits may be open. */
  async prepare(cells: readonly PlannedCell[]): Promise<void> {
    const { isDestroyed, names } = this.pool;
    const workers = new Set([...names, ...keptWorkersOf(cells)]).size;
    const hasTooMany = workers > names.length && workers > this.#limits.workers;
    if (isDestroyed || hasTooMany || this.#usage(cells.length) > 1) await this.#renew();
  }

  /** A renewal now wastes no warm-up, so a pool that is half full gets one. */
  async endVisits(): Promise<void> {
    for (const open of this.parked.values()) if (!this.pool.isDestroyed) await open.close();
    this.parked.clear();
    if (this.#usage(0) > 0.5) await this.#renew();
  }

  /** The share of the tightest limit, after so many more visits. */
  #usage(moreVisits: number): number {
    const { names, visits, heapBytes } = this.pool;
    const maxHeapBytes = Math.min(this.#limits.heapBytes, names.length * KEPT_HEAP_MIB * 2 ** 20);
    return names.length === 0 ? 0 : Math.max((visits + moreVisits) / this.#limits.visits, heapBytes / maxHeapBytes);
  }

  async #renew(): Promise<void> {
    this.parked.clear();
    await this.pool.destroy();
    this.pool = new WorkerPool();
  }
}
