/** What `--memory` means: on which NUMA nodes the shared memory of a benchmark case lies. */
import { PlacementRefused } from '../placement/placement-refused.ts';
import type { NumaNode, Topology } from '../types.ts';

/** One node, or page by page round-robin over several. */
export type MemoryTarget = { readonly node: number } | { readonly node: 'several'; readonly nodes: readonly number[] };

export const INTERLEAVE = 'interleave';

/** Whether the process can allocate there. */
export function hasUsableMemory({ memAllowed, memMB }: NumaNode): boolean {
  return memAllowed && memMB !== 0;
}

/**
 * @param policy - `node:1` for any NUMA node, or `interleave` for all that have usable memory.
 * @throws PlacementRefused if the policy is malformed or the machine cannot provide it.
 */
export function memoryTarget({ numa }: Topology, policy: string): MemoryTarget {
  const [, number] = /^node:(\d+)$/.exec(policy) ?? [];
  if (number === undefined && policy !== INTERLEAVE)
    throw new PlacementRefused(
      `Expected a memory policy, found "${policy}"`,
      `use node:N, such as node:0, or ${INTERLEAVE}.`,
    );
  const nodes = numa.filter(hasUsableMemory).map(({ id }) => id);
  if (nodes.length === 0)
    throw new PlacementRefused(
      `Expected NUMA nodes for ${policy}, but this system reports none`,
      'leave --memory out.',
    );
  if (number === undefined) {
    if (nodes.length > 1) return { node: 'several', nodes };
    throw new PlacementRefused(
      `Expected at least two NUMA nodes with usable memory for ${INTERLEAVE}, found only node ${nodes[0]}`,
      'leave --memory out.',
    );
  }
  const node = numa.find(({ id }) => id === Number(number));
  if (node && hasUsableMemory(node)) return { node: node.id };
  const fault = !node ? 'does not exist' : node.memMB === 0 ? 'has no memory' : 'this process may not use';
  throw new PlacementRefused(
    `Expected a NUMA node with usable memory, found "${policy}", which ${fault}`,
    `use ${nodes.map((id) => `node:${id}`).join(' or ')}.`,
  );
}
