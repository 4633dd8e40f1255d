/** This machine, described as a machine with two nodes. */

import { systemPageBytes } from '../../../../src/machine/memory/page-size.ts';
import { liveRead } from '../../../../src/machine/read.ts';
import { cacheLineBytes } from '../../../../src/machine/topology/cache-line.ts';
import type { Topology } from '../../../../src/machine/types.ts';
import type { Machine } from './solution.ts';

export interface Host {
  /** One CPU per core, and a core per thread. */
  readonly machine: Machine;
  /** The system's number of each of these CPUs. */
  readonly cpuIds: readonly number[];
  /** The system's numbers of the two nodes. `null`: there is only one, and each half of its cores stands for a node. */
  readonly nodeIds: readonly number[] | null;
}

const MAX_TEAM_SIZE = 4;

/** `null`: there are fewer than two cores. */
export function hostOf(topology: Topology): Host | null {
  const allowed = topology.cpus.filter((cpu) => cpu.allowed);
  const cores = [...Map.groupBy(allowed, ({ core }) => core).values()].map(([first]) => first);
  if (cores.length < 2) return null;
  const byNode = [...Map.groupBy(cores, ({ numa }) => numa).values()];
  const half = cores.length >> 1;
  const groups = byNode.length > 1 ? byNode.slice(0, 2) : [cores.slice(0, half), cores.slice(half)];
  const teamSize = Math.min(MAX_TEAM_SIZE, ...groups.map(({ length }) => length));
  const used = groups.flatMap((group) => group.slice(0, teamSize));
  return {
    machine: {
      lineWords: (cacheLineBytes(liveRead, topology) ?? 64) / 4,
      pageWords: (systemPageBytes() ?? 4096) / 4,
      cpus: used.map((_, core) => ({ node: core < teamSize ? 0 : 1, core })),
    },
    cpuIds: used.map(({ id }) => id),
    nodeIds: byNode.length > 1 ? groups.map(([{ numa = 0 }]) => numa) : null,
  };
}
