import { Worker } from 'node:worker_threads';
import type { PinOutcome } from './affinity.ts';
import { bindMemory } from './memory/bind-memory.ts';
import { adviseHugePages, adviseNoHugePages } from './memory/huge-pages.ts';
import { type MemoryCalls, memoryCalls } from './memory/memory-calls.ts';
import { isOnNode, whereIs } from './pages.ts';
import { formatList } from './parse-list.ts';
import { warmThreadPool } from './threads/warm-thread-pool.ts';
import { readTopology } from './topology.ts';
import type { NumaNode, Topology } from './types.ts';

const WASM_PAGE_BYTES = 65_536;
/** The address space of 32-bit WebAssembly: 4 GiB. */
const MOST_BYTES = 2 ** 32;

const TOUCH_WORKER = new URL('./memory/touch-worker.mjs', import.meta.url);

export interface AllocateOptions {
  /**
   * The kernel's number of the NUMA node. Default: none; the memory stays untouched, and the threads that use it place
   * it.
   */
  readonly node?: number | undefined;
  /** Default: read from this machine now. */
  readonly topology?: Topology | undefined;
  /** Ask for huge pages. Default: small ones, so that data 4 KiB apart can be on different nodes. */
  readonly huge?: boolean | undefined;
}

export interface PlacedMemory {
  /** Shared and of fixed size. */
  readonly memory: WebAssembly.Memory;
  /** All bytes are 0. */
  readonly buffer: SharedArrayBuffer;
  /** The requested node, or `null`. */
  readonly node: number | null;
  /**
   * `mbind`: the kernel was asked for the node. `first-touch`: a thread on the node wrote to each page first.
   * `untouched`: neither.
   */
  readonly method: 'mbind' | 'first-touch' | 'untouched';
  /**
   * The kernel reports that every page is on the requested node or, if none was requested, that no page has been
   * written to.
   */
  readonly verified: boolean;
  /** Which steps failed, even if the memory is in the right place in the end; `null`: none. */
  readonly reason: string | null;
}

/**
 * Allocates shared memory on a NUMA node: mbind requests the node, then a short-lived thread pinned to one of the
 * node's CPUs touches the pages. If mbind is forbidden, as in many containers, the touch alone places them, and
 * `reason` says so. A node without CPUs (CXL, HBM) needs mbind. If neither works, the memory stays untouched. The
 * outcome is verified by move_pages. The calling thread touches nothing; it must not be pinned.
 *
 * A node with little free memory is only preferred: pages that do not fit go to another node, and `verified` is false.
 *
 * @param bytes - 1 to 4294967296 (4 GiB), rounded up to whole pages of 65,536 bytes.
 * @throws RangeError "Expected a NUMA node of this machine (0-1), found 7: …"; also for a node without memory or whose
 * memory the process may not use, and for `bytes`.
 * @example const { buffer, verified, reason } = await allocate(1 << 20, { node: 1 });
 */
export async function allocate(
  bytes: number,
  { node, topology, huge = false }: AllocateOptions = {},
  calls: MemoryCalls | string = memoryCalls(),
): Promise<PlacedMemory> {
  if (!Number.isInteger(bytes) || bytes < 1 || bytes > MOST_BYTES)
    throw new RangeError(
      `Expected a whole number of bytes from 1 to ${MOST_BYTES}, found ${bytes}: allocate several buffers if you need more.`,
    );
  const machine = node === undefined ? undefined : (topology ?? readTopology());
  if (node !== undefined && machine !== undefined) requireNode(machine.numa, node);
  const pages = Math.ceil(bytes / WASM_PAGE_BYTES);
  const memory = new WebAssembly.Memory({ initial: pages, maximum: pages, shared: true });
  const buffer = memory.buffer as ArrayBufferLike as SharedArrayBuffer;
  const notes: (string | null)[] = [];
  if (typeof calls === 'string') notes.push(calls);
  else notes.push(huge ? adviseHugePages(buffer, calls) : adviseNoHugePages(buffer, calls));
  const method = node === undefined ? 'untouched' : await place(buffer, node, machine!, calls, notes);

  const found = whereIs(new Uint8Array(buffer), calls);
  const missing = method === 'untouched' ? found.touched !== 0 : !isOnNode(found, node!);
  if (found.verified && missing)
    notes.push(
      method === 'untouched'
        ? `${found.touched} of ${found.pages} pages have been written to.`
        : `Asked for node ${node}; ${found.touched} of ${found.pages} pages have been written to and are on ${found.node === 'several' ? 'several nodes' : `node ${found.node}`}.`,
    );
  notes.push(found.reason);
  return {
    memory,
    buffer,
    node: node ?? null,
    method,
    verified: found.verified && !missing && (node === undefined || method !== 'untouched'),
    reason: [...new Set(notes.filter((note) => note !== null))].join(' ') || null,
  };
}

/**
 * The CPU that touches memory for a node: the last allowed one, since the first CPUs of a machine serve most
 * interrupts, and an isolated one only if there is no other. `null`: the node has no CPU that this process may use.
 */
export function touchingCpu({ cpus }: Topology, node: number): number | null {
  const usable = cpus.filter((cpu) => cpu.allowed && cpu.numa === node);
  return (usable.findLast((cpu) => !cpu.isolated) ?? usable.at(-1))?.id ?? null;
}

export function requireNode(nodes: readonly NumaNode[], node: number): void {
  if (nodes.length === 0) return; // unknown on this system: the outcome will say so
  const list = (some: readonly NumaNode[]) => formatList(some.map(({ id }) => id)) || 'none';
  const found = nodes.find(({ id }) => id === node);
  if (found === undefined)
    throw new RangeError(
      `Expected a NUMA node of this machine (${list(nodes)}), found ${node}: choose one of them, or none.`,
    );
  if (!found.memAllowed)
    throw new RangeError(
      `Expected a NUMA node whose memory this process may use (${list(nodes.filter((one) => one.memAllowed))}), found ${node}: choose another, or widen the cpuset.`,
    );
  if (found.memMB === 0)
    throw new RangeError(
      `Expected a NUMA node with memory (${list(nodes.filter(({ memMB }) => memMB !== 0))}), found ${node}: choose another.`,
    );
}

/** Places untouched memory as a whole; adds what failed to `notes`. */
async function place(
  buffer: SharedArrayBuffer,
  node: number,
  topology: Topology,
  calls: MemoryCalls | string,
  notes: (string | null)[],
): Promise<PlacedMemory['method']> {
  const { isBound: bound, notes: obstacles } = bindMemory(new Uint8Array(buffer), node, calls);
  notes.push(...obstacles);
  const cpu = touchingCpu(topology, node);
  if (!bound && cpu === null) {
    notes.push(
      topology.numa.length === 0
        ? 'This system does not report which CPUs belong to which NUMA node, so no thread touched the memory.'
        : `Node ${node} has no CPU that this process may use, so no thread there could touch the memory.`,
    );
    return 'untouched';
  }
  await warmThreadPool();
  const pinning = await touchOn(buffer, cpu, !bound);
  if (bound) return 'mbind';
  notes.push(pinning?.reason ?? null);
  if (!pinning?.pinned) return 'untouched';
  notes.push(`A thread on CPU ${cpu} touched the memory first instead.`);
  return 'first-touch';
}

/** A thread on `cpu` (`null`: anywhere) touches the memory; with `mustBeThere` only if pinning succeeded. */
function touchOn(buffer: SharedArrayBuffer, cpu: number | null, mustBeThere: boolean): Promise<PinOutcome | null> {
  return new Promise((resolve, reject) => {
    // No execArgv: Node's own type stripping is enough for this worker.
    const worker = new Worker(TOUCH_WORKER, { workerData: { buffer, cpu, mustBeThere }, execArgv: [] });
    let outcome: PinOutcome | null = null;
    worker.once('message', (posted) => {
      outcome = posted;
    });
    worker.once('error', reject);
    worker.once('exit', () => resolve(outcome)); // after its exit, so that no pinned thread is left behind
  });
}
