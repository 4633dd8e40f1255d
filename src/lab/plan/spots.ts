/** Where the cells of a section run: one spot for each site that this machine has, and why the others are missing. */

import { hasUsableMemory, type MemoryTarget } from '../../machine/memory/memory-policy.ts';
import { touchingCpu } from '../../machine/memory.ts';
import { formatList } from '../../machine/parse-list.ts';
import { type Placement, PlacementRefused, place } from '../../machine/placement.ts';
import type { Topology } from '../../machine/types.ts';
import type { SectionSpec, Site } from '../spec.ts';

/** Memory that is bound to NUMA nodes. */
type MemoryHome = MemoryTarget & {
  /** A CPU of the node, whose first touch places the memory where mbind is not available; absent: there is no such fallback. */
  readonly cpu?: number | undefined;
};

export interface Spot {
  readonly site: Site;
  readonly placement: Placement;
  /** NUMA node of each rank's CPU; `null`: not known, or not pinned. */
  readonly nodes: readonly (number | null)[];
  /** Half of the threads run on a second socket, which the policy alone would not reach. */
  readonly isSplit?: boolean;
  /** Where the subject's words are; `null`: where the first thread touches them. */
  readonly memory: MemoryHome | null;
  /** The pairs of CPUs that the cell visits with its two threads; `null`: it stays where it is. */
  readonly tour: readonly (readonly [number, number])[] | null;
}

export interface Spots {
  readonly spots: readonly Spot[];
  /** `what` is the site; `null` where the section compares none. */
  readonly refused: readonly { readonly what: string | null; readonly site?: Site; readonly reason: string }[];
}

/** The policy's name in results of cells that visit all pairs of CPUs. */
const PAIRS = 'pairs';

/**
 * Two sites that come to the same CPUs and memory are one: the first.
 *
 * @param usual - the memory of sites that name none: `--memory`.
 */
export function spotsOf(
  spec: SectionSpec,
  topology: Topology,
  sites: readonly Site[],
  threads: number,
  usual: MemoryTarget | null = null,
): Spots {
  if (spec.tours) return touring(spec, topology, usual);
  const taken = new Map<string, Site>();
  const spots: Spot[] = [];
  const refused: { what: string | null; site: Site; reason: string }[] = [];
  const nodeOf = new Map(topology.cpus.map((cpu) => [cpu.id, cpu.numa ?? null]));
  for (const site of sites) {
    try {
      const placement = place(topology, site.policy, threads);
      const memory = site.memoryNode === undefined ? usual : homeOf(topology, site.policy, site.memoryNode);
      if (site.ownCpus && placement.oversubscribed)
        throw new PlacementRefused(`${placement.sentence} Each thread needs a CPU of its own here.`);
      const key = `${placement.cpus.join()} ${memory?.node}`;
      const first = taken.get(key);
      if (first && siteName(first) === siteName(site)) continue; // measured under this very name
      if (first) throw new PlacementRefused(`On this machine it comes to the same as ${siteName(first)}.`);
      taken.set(key, site);
      const nodes = placement.cpus.map((id) => (id === null ? null : (nodeOf.get(id) ?? null)));
      spots.push({ site, placement, nodes, memory, tour: null });
    } catch (error) {
      if (!(error instanceof PlacementRefused)) throw error;
      refused.push({ what: spec.sites ? `${spec.title}, ${siteName(site)}` : null, site, reason: error.reason });
    }
  }
  return { spots, refused };
}

function homeOf(topology: Topology, policy: string, node: number): MemoryHome {
  if (policy === 'none')
    throw new PlacementRefused(`Memory of node ${node} needs pinned threads`, 'choose another placement.');
  const found = topology.numa.find((one) => one.id === node && hasUsableMemory(one));
  if (!found && topology.numa.length === 1)
    throw new PlacementRefused(`This machine has one NUMA node, number ${topology.numa[0].id}.`);
  if (!found) {
    const nodes = formatList(topology.numa.filter(hasUsableMemory).map((one) => one.id));
    throw new PlacementRefused(`Expected a NUMA node with allowed memory (${nodes}), found ${node}`, 'choose another.');
  }
  return { node, cpu: touchingCpu(topology, node) ?? undefined };
}

/** Every pair of usable CPUs, the lower number first. */
function touring({ title }: SectionSpec, topology: Topology, memory: MemoryTarget | null): Spots {
  const none = (reason: string) => ({ spots: [], refused: [{ what: title, reason }] });
  if (topology.trust === 'unknown')
    return none('This system does not tell its CPUs apart, so threads cannot be put on them.');
  const ids = topology.cpus.filter((cpu) => cpu.allowed).map((cpu) => cpu.id);
  const tour = ids.flatMap((a, i) => ids.slice(i + 1).map((b) => [a, b] as const));
  if (tour.length === 0) return none('Expected two usable CPUs, found fewer: allow another.');
  const sentence = tour.length === 1 ? 'The one pair of CPUs.' : `Each of the ${tour.length} pairs of CPUs in turn.`;
  const placement = { policy: PAIRS, cpus: [null, null], sentence, oversubscribed: false };
  return { spots: [{ site: { policy: PAIRS }, placement, nodes: [null, null], memory, tour }], refused: [] };
}

/** What readers call a site. */
export function siteName({ policy, name, memoryNode }: Site): string {
  const cpus = /^\d+$/.test(policy) ? 'CPU ' : /^\d/.test(policy) ? 'CPUs ' : '';
  const where = name ?? `${cpus}${policy}`;
  return memoryNode === undefined ? where : `${where} with memory of node ${memoryNode}`;
}
