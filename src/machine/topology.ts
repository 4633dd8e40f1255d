import { cpus as osCpus } from 'node:os';
import { readHypervisor } from './environment/virtual.ts';
import { liveRead, type Read } from './read.ts';
import { readAllowed } from './topology/allowed.ts';
import { readCpuSets } from './topology/cpu-sets.ts';
import { orDoubt } from './topology/doubts.ts';
import { readKinds } from './topology/kinds.ts';
import { LAYOUT_FILES } from './topology/layout.ts';
import { nodeOfCpus, readNodes } from './topology/nodes.ts';
import { readSharing } from './topology/sharing.ts';
import { SourceRefused } from './topology/source-refused.ts';
import type { Cpu, Topology, Trust } from './types.ts';

const ONLINE = '/sys/devices/system/cpu/online';

/** The doubt about every virtual machine; any other one is about missing or inconsistent data. */
export const VIRTUAL_DOUBT =
  'This is a virtual machine: two CPUs may be siblings on one core, or migrate between cores.';

const UNNUMBERED_DOUBT =
  'macOS reports how many cores of each kind there are, but not their CPU numbers, and cannot pin threads. The numbers here only count the CPUs.';

/** If CPUs go online or offline while the sets are read, everything is read again, at most this many times. */
const READINGS = 4;

/**
 * The machine's CPUs, what they share, NUMA nodes and kinds of cores, with a level of trust and the doubts behind it.
 * Every set is first intersected with the online CPUs, then with the allowed ones.
 * @param source what `read` reads. `sysfs`: this machine; if its system reports no topology, it falls back to `os.cpus()`, trust `unknown`.
 * @throws SourceRefused if a recorded or synthetic machine has no CPU.
 */
export function readTopology(read: Read = liveRead, source: 'sysfs' | 'case' | 'synthetic' = 'sysfs'): Topology {
  for (let reading = 1; ; reading++) {
    const online = read(ONLINE);
    // Old kernels leave trailing NUL bytes.
    const topology = readOnce((path) => (path === ONLINE ? online : read(path))?.replaceAll('\0', ''), source);
    if (read(ONLINE) === online) return topology;
    if (reading < READINGS) continue;
    const doubt = `CPUs went online or offline during each of ${READINGS} attempts to read the topology: it may be wrong.`;
    const trust = topology.trust === 'bare' ? 'partial' : topology.trust;
    return { ...topology, trust, doubts: [doubt, ...topology.doubts] };
  }
}

function readOnce(read: Read, source: 'sysfs' | 'case' | 'synthetic'): Topology {
  const doubts: string[] = [];
  const conflicts: string[] = [];
  const sets = readCpuSets(read, doubts, conflicts);
  if (sets.online.length === 0) {
    if (source === 'sysfs') return topologyFromOs(read);
    throw new SourceRefused('That machine has no CPUs under /sys/devices/system/cpu. Check its files.');
  }
  const kinds = readKinds(read, sets.online, doubts);
  const sharing = readSharing(read, sets.online, kinds, doubts, conflicts);
  const told = read(LAYOUT_FILES.source);
  const numa = told === 'sysctl' ? [] : readNodes(read, sets.online, sets.mems, doubts, conflicts);
  const nodeOf = nodeOfCpus(numa);
  const kindOf = new Map(kinds.flatMap(({ cpus }, kind) => cpus.map((cpu) => [cpu, kind])));
  const hypervisor = readHypervisor(read);

  if (sharing.core.size === 0)
    doubts.push('The machine does not report which CPUs share a core; each counts as a core.');
  if (sharing.package.size === 0) doubts.push('The machine does not report which CPUs share a package.');
  if (sharing.l2.size + sharing.l3.size === 0)
    doubts.push('The machine does not report which CPUs share an L2 or L3 cache.');
  const partial = doubts.length > 0;
  if (hypervisor) doubts.push(VIRTUAL_DOUBT);

  const online = new Set(sets.online);
  const allowed = new Set(sets.allowed);
  const isolated = new Set(sets.isolated);
  const ranks = smtRanks(sets.online, sharing.core);
  let nextCore = new Set(sharing.core.values()).size;
  const cpus = sets.present.map((id): Cpu => {
    if (!online.has(id)) return { id, online: false, allowed: false, isolated: false, core: -1, smtRank: 0 };
    return {
      id,
      online: true,
      allowed: allowed.has(id),
      isolated: isolated.has(id),
      core: sharing.core.get(id) ?? nextCore++,
      ...optional('cluster', sharing.cluster.get(id)),
      ...optional('die', sharing.die.get(id)),
      ...optional('package', sharing.package.get(id)),
      ...optional('l2', sharing.l2.get(id)),
      ...optional('l3', sharing.l3.get(id)),
      ...optional('numa', nodeOf.get(id)),
      ...optional('kind', kindOf.get(id)),
      smtRank: ranks.get(id) ?? 0,
    };
  });
  if (told === 'sysctl')
    return { cpus, numa, kinds, nohzFull: [], source: told, trust: 'unknown', doubts: [UNNUMBERED_DOUBT, ...doubts] };
  const trust: Trust = conflicts.length > 0 ? 'contradictory' : hypervisor ? 'virtual' : partial ? 'partial' : 'bare';
  const from = told === 'windows' ? told : source;
  return { cpus, numa, kinds, nohzFull: sets.nohzFull, source: from, trust, doubts: [...conflicts, ...doubts] };
}

/** Without sysfs or a stand-in, only the online CPUs and, on Linux, the allowed ones are known. */
function topologyFromOs(read: Read): Topology {
  const ids = osCpus().map((_, id) => id);
  const permitted = orDoubt(() => readAllowed(read).cpus, 'allowed CPUs', []);
  const usable = ids.filter((id) => permitted?.includes(id));
  // If none is, the numbers do not match, as in containers that number their CPUs from 0.
  const allowed = usable.length > 0 ? usable : ids;
  const cpus = ids.map(
    (id): Cpu => ({ id, online: true, allowed: allowed.includes(id), isolated: false, core: id, smtRank: 0 }),
  );
  const failure = read(LAYOUT_FILES.failure);
  const doubts = [
    failure === undefined
      ? 'This system reports only the number of CPUs, not its cores, caches and NUMA nodes.'
      : `Only the number of CPUs is known, not the cores, caches and NUMA nodes: ${failure}`,
  ];
  return { cpus, numa: [], kinds: [], nohzFull: [], source: 'os', trust: 'unknown', doubts };
}

function smtRanks(online: readonly number[], coreOf: ReadonlyMap<number, number>): Map<number, number> {
  const threads = new Map<number, number>();
  const ranks = new Map<number, number>();
  for (const cpu of online) {
    const core = coreOf.get(cpu);
    if (core === undefined) continue;
    const rank = threads.get(core) ?? 0;
    threads.set(core, rank + 1);
    ranks.set(cpu, rank);
  }
  return ranks;
}

function optional<K extends string>(key: K, value: number | undefined): { [P in K]?: number } {
  return value === undefined ? {} : ({ [key]: value } as { [P in K]?: number });
}
