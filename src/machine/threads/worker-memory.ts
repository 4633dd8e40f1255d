/** How many worker threads a lab may keep at the same time. */
import { availableParallelism, totalmem } from 'node:os';
import { liveRead, type Read } from '../read.ts';

/** The resident memory of a parked worker with its isolate. */
export const WORKER_MIB = 11;

/** The mean heap at which the kept workers of a run are replaced. */
export const KEPT_HEAP_MIB = 96;

/** A lab needs this much beside its kept heaps. */
const RUN_BYTES = 2 ** 29;
/** Kept heaps up to this size may take more than their usual share of a small memory. */
const SMALL_HEAPS_BYTES = 2 ** 30;

/** V8 maps each page of a heap separately. The other mappings are for stacks, code and the growth of one visit. */
const HEAP_MAPPING_BYTES = 2 ** 18;
const MAPPINGS_SHARE = 0.5;

/** V8 reserves so many addresses for each WebAssembly memory. */
const MEMORY_ADDRESS_BYTES = 10 * 2 ** 30;
const MAX_KEPT_MEMORIES = 512;

/** The file descriptors of a worker's event loop. */
const WORKER_FILES = 4;

/** Leaves room below the usual limits on the threads of a container. */
const MAX_PARKED_WORKERS = 256;
/** A larger machine needs more to slice the cases that use all its CPUs. */
const PARKED_WORKERS_PER_CPU = 4;

/** The share of each resource that the workers of one case, or of one group of cases, may take. */
const SHARE = 0.25;

/** The most workers that a lab gives one case unless `--threads` asks for more. */
export function maxCaseWorkers(memoryBytes: number = usableBytes(), read: Read = liveRead): number {
  const byMemory = memoryBytes / 2 ** 20 / WORKER_MIB;
  return Math.floor(SHARE * Math.min(byMemory, limitOf(read, 'open files') / WORKER_FILES, limitOf(read, 'processes')));
}

/** A case that needs more workers is measured alone. 0 under `ulimit -v`: each case and worker reserves many addresses. */
export function maxParkedWorkers(
  memoryBytes: number = usableBytes(),
  read: Read = liveRead,
  cpus: number = availableParallelism(),
): number {
  if (limitOf(read, 'address space') < Infinity) return 0;
  return Math.min(Math.max(MAX_PARKED_WORKERS, PARKED_WORKERS_PER_CPU * cpus), maxCaseWorkers(memoryBytes, read));
}

/**
 * Of all kept workers together. Linux limits the mappings of a process, and V8 aborts if it gets no more.
 *
 * @param runs - the processes of a series, which share the memory.
 */
export function maxKeptHeapBytes(memoryBytes: number = usableBytes(), read: Read = liveRead, runs: number = 1): number {
  // A heap may double before it is next checked.
  const affordableBytes = (memoryBytes / runs - RUN_BYTES) / 2;
  const byMemory = Math.max((SHARE * memoryBytes) / 2, Math.min(SMALL_HEAPS_BYTES, affordableBytes));
  const used = (read('/proc/self/maps') ?? '').split('\n').length;
  const spare = Number(read('/proc/sys/vm/max_map_count') ?? Infinity) - used;
  return Math.min(byMemory, MAPPINGS_SHARE * spare * HEAP_MAPPING_BYTES);
}

/** How many cases' memories may stay reserved. The stack is at the top of the address space, which has 39 bits on some Arm boards. */
export function maxKeptMemories(read: Read = liveRead): number {
  const top = /^(\w+)-.*\[stack]$/m.exec(read('/proc/self/maps') ?? '')?.[1];
  const bytes = Math.min(limitOf(read, 'address space'), top ? Number.parseInt(top, 16) : Infinity);
  return Math.min(MAX_KEPT_MEMORIES, Math.floor((SHARE * bytes) / MEMORY_ADDRESS_BYTES));
}

function limitOf(read: Read, name: string): number {
  return Number(new RegExp(`^Max ${name} +(\\d+)`, 'm').exec(read('/proc/self/limits') ?? '')?.[1] ?? Infinity);
}

/** Not the free memory, so that all runs on a machine form the same groups. */
export function usableBytes(): number {
  return Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY);
}
