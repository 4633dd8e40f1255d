/** The shared memory of a visit: its regions, and their NUMA nodes. */

import { Arena } from '../../arena.ts';
import type { Params } from '../../contract.ts';
import type { FoundScenario, FoundSubject } from '../../kernel/registry.ts';
import { bindTo, keepFirstTouch } from '../../machine/memory/bind-memory.ts';
import { adviseNoHugePages } from '../../machine/memory/huge-pages.ts';
import type { MemoryTarget } from '../../machine/memory/memory-policy.ts';
import { isNumaBalanced } from '../../machine/memory/numa-balancing.ts';
import { systemPageBytes } from '../../machine/memory/page-size.ts';
import { whereIs } from '../../machine/pages.ts';
import { CannotMeasure } from './errors.ts';
import { MAX_CELL_BYTES, mostMoves, slotBytes } from './page-slots.ts';
import * as at from './protocol.ts';
import { type Region, TIMES_WORDS } from './task.ts';

export interface MemorySetup {
  readonly subject: FoundSubject;
  readonly scenario: FoundScenario;
  readonly params: Params;
  /** One entry per thread; null: not pinned. */
  readonly cpus: readonly (number | null)[];
  /** Each thread's NUMA node, if known, for NUMA-aware locks. */
  readonly nodes?: readonly (number | null)[];
  /** The NUMA nodes that the subject's words are bound to. Default: none. */
  readonly memory?: MemoryTarget | null;
  /** The CPU that first touches the subject's words, which places them unless they are bound. Default: rank 0's. */
  readonly memoryCpu?: number | undefined;
  /**
   * Untouched page slots for the subject's words, one per `move`, at most `mostMoves`; further moves reuse them.
   * Default: the cell cannot move.
   */
  readonly moves?: number;
}

export interface CellMemory {
  readonly arena: Arena;
  readonly control: Region;
  readonly instances: readonly Region[];
  /** By rank, like `own`. */
  readonly times: readonly Region[];
  readonly own: readonly Region[];
  /** The page slots, which successive moves use in turn. Each holds all instances. */
  readonly slots: { readonly offset: number; readonly count: number; readonly bytesEach: number };
}

/** @throws CannotMeasure if the memory is too large, or cannot be placed on the requested node. */
export function allocateCell(setup: MemorySetup, threads: number): CellMemory {
  const { subject, scenario, params } = setup;
  const instanceWords = scenario.spec.sizeWords(subject.spec, params);

  const moves = setup.moves ?? 0;
  const pageBytes = systemPageBytes() ?? 4096; // if unknown, memory cannot be placed anyway
  const slot = slotBytes(instanceWords, pageBytes);
  const most = mostMoves(slot * scenario.spec.instances);
  if (moves > most) throw new RangeError(`Expected at most ${most} moves, found ${moves}: open a new cell.`);
  const slotWords = (slot * scenario.spec.instances) / 4;
  const sizes = [
    at.CONTROL_WORDS,
    ...Array<number>(scenario.spec.instances).fill(instanceWords),
    ...Array<number>(threads).fill(TIMES_WORDS),
    ...Array<number>(threads).fill(at.OWN_WORDS),
    ...(moves > 0 ? [moves * slotWords + pageBytes / 4] : []),
  ];
  const arena = new Arena(sizes, pageBytes);
  const { byteLength } = arena.memory.buffer;
  if (byteLength > MAX_CELL_BYTES)
    throw new CannotMeasure(
      `It needs ${Math.ceil(byteLength / 2 ** 20)} MiB; the limit is ${MAX_CELL_BYTES / 2 ** 20} MiB.`,
    );
  // A huge page would put the words of all threads on the node of the first thread that touches it.
  if (moves > 0 || setup.memory || setup.memoryCpu !== undefined || new Set(setup.nodes).size > 1)
    adviseNoHugePages(arena.memory.buffer);
  if (setup.cpus[0] !== null && isNumaBalanced()) keepFirstTouch(new Uint8Array(arena.memory.buffer));
  const regions: Region[] = sizes.map((sizeWords, i) => ({ offset: arena.offsets[i], sizeWords }));
  const [control] = regions.splice(0, 1);
  const instances = regions.splice(0, scenario.spec.instances);
  const times = regions.splice(0, threads);
  const own = regions.splice(0, threads);
  bindInstances(setup, arena, [...instances, ...regions]); // only the page slots remain, if there are any
  const slotsFrom = Math.ceil((arena.offsets.at(-1) ?? 0) / pageBytes) * pageBytes;
  return {
    arena,
    control,
    instances,
    times,
    own,
    slots: { offset: slotsFrom, count: moves, bytesEach: slotWords * 4 },
  };
}

/** Where mbind is not available, the first touch on `memoryCpu` places the words instead. */
function bindInstances(setup: MemorySetup, arena: Arena, instances: readonly Region[]): void {
  const { memory, memoryCpu } = setup;
  if (!memory) return;
  for (const { offset, sizeWords } of instances) {
    const pages = new Uint8Array(arena.memory.buffer, offset, 4 * sizeWords); // regions share no page
    const { isBound, notes } = bindTo(pages, memory);
    if (!isBound && memoryCpu === undefined)
      throw new CannotMeasure(`No thread can place this memory by first touch, so it needs mbind. ${notes.join(' ')}`);
  }
}

/**
 * A peer or object has memory of its own, which the thread that created it has partly touched. Those pages migrate to where
 * an algorithm's words would be, and rank 0 touches the others. The visit's report tells whether that has worked.
 */
export function placePeerMemory({ memory, nodes }: MemorySetup, ranges: readonly Uint8Array[]): void {
  const node = nodes?.[0] ?? null;
  // Unbound pages could go to another node through balancing, or through a thread there that touches them first.
  const mayStray = isNumaBalanced() || new Set(nodes).size > 1;
  const needsBinding = node !== null && (mayStray || (whereIs(ranges).node ?? node) !== node);
  const target = memory ?? (needsBinding ? { node } : null);
  if (target) for (const range of ranges) bindTo(range, target);
}
