/** `crosscore/machine`: puts a program's threads and memory where the labs advise. See docs/reference/placement.md. */

import { moduleUrl } from './io/paths.mjs';
import { readQuota } from './library/cgroups/quota.ts';
import { typeError } from './library/memory/errors.ts';
import { quoted } from './library/memory/quoted.ts';
import type { Pinning } from './library/threads/pinning.ts';
import { threadAffinity } from './machine/affinity.ts';
import { bindTo } from './machine/memory/bind-memory.ts';
import { hasUsableMemory, INTERLEAVE, type MemoryTarget } from './machine/memory/memory-policy.ts';
import { sharedRanges } from './machine/memory/shared-ranges.ts';
import { requireNode } from './machine/memory.ts';
import { isOnNode, touch, whereIs } from './machine/pages.ts';
import { isCpuList, isPairPolicy, place, requirePolicy } from './machine/placement.ts';
import { liveRead } from './machine/read.ts';
import { type PinnedThread, pinThread as pinOwnThread } from './machine/threads/pin-thread.ts';
import { readTopology } from './machine/topology.ts';
import type { Topology } from './machine/types.ts';

export type { Cpu, NumaNode } from './machine/types.ts';
export type { PinnedThread, Pinning, Topology };

export interface MemoryPlacement {
  /** Whether the kernel reports every page where it was asked for. */
  readonly placed: boolean;
  /** Why not, or `null`. */
  readonly reason: string | null;
}

let known: Topology | undefined;

/** The CPUs with their cores, caches, kinds and NUMA nodes. It is read once, so pinning does not change which are `allowed`. */
export function topology(): Topology {
  known ??= readTopology();
  return known;
}

/**
 * Chooses CPUs by a policy of `--pin`, for the option `pin` of a team or a pool. Where the system cannot pin, the result has
 * no CPUs and a `reason`.
 *
 * @param policy - such as `'cores'`, `'scatter'`, `'kind:P'`, `'node:1'` or `'0-3'`.
 * @param threads - default: one for each CPU that the policy allows. `'quota'`: as many of these as the CPU quota has time for.
 * @throws if the policy is unknown, or this machine lacks what it names.
 */
export function chooseCpus(policy: string = 'cores', threads?: number | 'quota'): Pinning {
  if (typeof policy !== 'string')
    throw typeError(`Expected a policy such as 'cores' or '0-3', found ${quoted(policy)}.`);
  requirePolicy(policy);
  const module = moduleUrl(new URL('./machine/threads/pin-thread.ts', import.meta.url)).href;
  if (policy === 'none') return { cpus: [], reason: null, module };
  const machine = topology();
  const affinity = threadAffinity();
  if (typeof affinity === 'string') return { cpus: [], reason: affinity, module };
  if (machine.trust === 'unknown' && !isCpuList(policy))
    return { cpus: [], reason: 'This system does not report which CPUs share a core.', module };
  const isGiven = threads !== undefined && threads !== 'quota';
  const count = isGiven ? threads : isPairPolicy(policy) ? 2 : machine.cpus.length;
  const cpus = place(machine, policy, count).cpus.filter((cpu) => cpu !== null);
  if (isGiven) return { cpus, reason: null, module };
  const all = [...new Set(cpus)];
  // Threads beyond a quota would use it up early in each period, and then all be throttled.
  const quota = threads === 'quota' ? readQuota(liveRead) : null;
  return { cpus: quota === null ? all : all.slice(0, Math.max(1, Math.floor(quota))), reason: null, module };
}

/** Pins the calling thread to a CPU. On Linux, the threads and processes that it starts afterwards inherit that one CPU. */
export function pinThread(cpu: number): PinnedThread {
  topology(); // while all CPUs are still allowed
  return pinOwnThread(cpu);
}

/**
 * Moves shared memory to a NUMA node, with its contents, and keeps it there. Whole pages move. Linux only.
 *
 * @param memory - a `SharedArrayBuffer`, a view of one, or an object that has some, such as a ring or a team's data.
 * @param node - its number, or `'interleave'` for all nodes in turn.
 * @throws if there is no shared memory in it, or no such node.
 */
export function placeMemory(memory: object, node: number | 'interleave'): MemoryPlacement {
  const ranges = rangesOf(memory);
  const target = targetOf(node);
  const notes = ranges.flatMap((range) => bindTo(range, target).notes);
  for (const range of ranges) touch(range);
  const found = whereIs(ranges);
  if (found.pages === 0 || isOnNode(found, target.node)) return { placed: true, reason: null };
  return { placed: false, reason: notes[0] ?? found.reason ?? 'The kernel has not moved all of the pages.' };
}

/** The NUMA node of the pages that have been written to. `null`: there are none, or the system does not tell. */
export function nodeOf(memory: object): number | 'several' | null {
  return whereIs(rangesOf(memory)).node;
}

function rangesOf(memory: object): Uint8Array[] {
  const ranges = sharedRanges(memory);
  if (ranges.length > 0) return ranges;
  throw typeError('Expected a SharedArrayBuffer, a view of one, or an object that has some, found no shared memory.');
}

function targetOf(node: number | 'interleave'): MemoryTarget {
  const { numa } = topology();
  if (node === INTERLEAVE) {
    const nodes = numa.filter(hasUsableMemory).map(({ id }) => id);
    return nodes.length > 1 ? { node: 'several', nodes } : { node: nodes[0] ?? 0 };
  }
  if (!Number.isInteger(node))
    throw typeError(`Expected the number of a NUMA node or 'interleave', found ${quoted(node)}.`);
  requireNode(numa, node);
  return { node };
}
