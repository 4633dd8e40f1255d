import * as os from 'node:os';
import { readQuota } from '../library/cgroups/quota.ts';
import { placeOf } from './distance.ts';
import { readContainer } from './environment/container.ts';
import { describeCpu } from './environment/cpu-info.ts';
import { readMemorySpeed } from './environment/memory-speed.ts';
import { describeRuntime, packageVersions } from './environment/runtime.ts';
import { saltedId } from './environment/salted-id.ts';
import { readHypervisor } from './environment/virtual.ts';
import { systemPageBytes } from './memory/page-size.ts';
import { formatList } from './parse-list.ts';
import { liveRead, type Read, readCount } from './read.ts';
import { readCaches } from './topology/cache-sizes.ts';
import type { MachineInfo, Topology } from './types.ts';

/**
 * The `machine` object of a result file: identity, topology summary, OS and versions. It contains no host name, user
 * name, serial number or path; only `options.label` names the machine.
 */
export function describeMachine(
  topology: Topology,
  options: { label?: string } = {},
  read: Read = liveRead,
): MachineInfo {
  const cpu = {
    ...describeCpu(read, topology),
    kinds: topology.kinds.map((kind) => ({ ...kind, cpus: formatList(kind.cpus) })),
  };
  const l3KB = readCaches(read, topology).flatMap(({ level, sizeKB }) => (level === 3 ? [sizeKB] : []));
  const shape = describeShape(topology);
  const virt = readHypervisor(read);
  const allowed = topology.cpus.filter((one) => one.allowed).map((one) => one.id);
  const profile = [
    process.arch,
    cpu.vendor ?? cpu.model ?? 'unknown',
    [cpu.family, cpu.modelId, cpu.stepping].map((number) => number ?? '-').join('.'),
    `${shape.cores ?? '?'}c${shape.cpus}t`,
    `L3:${describeL3(l3KB)}`,
    `numa:${topology.numa.length || '?'}`,
    virt ?? 'bare',
  ].join('|');
  return {
    id: machineId(read),
    label: options.label ?? null,
    profile,
    cpu,
    topology: {
      ...shape,
      l3MB: l3KB.length === 0 || l3KB.includes(null) ? null : Math.max(...l3KB.map(Number)) / 1024,
    },
    allowed: {
      cpus: formatList(allowed),
      mems: formatList(topology.numa.filter((node) => node.memAllowed).map((node) => node.id)),
      cgroupCpuMax: readQuota(read),
    },
    memory: {
      totalMB: Math.round(os.totalmem() / 2 ** 20),
      pageSize: systemPageBytes(),
      thp: read('/sys/kernel/mm/transparent_hugepage/enabled')?.match(/\[(\w+)\]/)?.[1] ?? null,
      numaBalancing: readCount(read, '/proc/sys/kernel/numa_balancing') ?? null,
      speedMTs: readMemorySpeed(read),
    },
    os: {
      platform: os.platform(),
      release: os.release(),
      distro: read('/etc/os-release')?.match(/^PRETTY_NAME="?([^"\n]*)/m)?.[1] ?? null,
      virt,
      container: readContainer(read),
    },
    runtime: describeRuntime(process.execArgv, process.env.NODE_OPTIONS ?? ''),
    packages: packageVersions(),
  };
}

/** The topology in numbers and CPU lists. */
function describeShape(topology: Topology): Omit<MachineInfo['topology'], 'l3MB'> {
  const online = topology.cpus.filter((cpu) => cpu.online);
  const groups = (level: 'core' | 'die' | 'package' | 'l3') => {
    const known = online.filter((cpu) => cpu[level] !== undefined);
    return [...Map.groupBy(known, (cpu) => cpu[level]).values()].map((cpus) => cpus.map((cpu) => cpu.id));
  };
  const coresKnown = topology.source !== 'os';
  const cores = groups('core');
  return {
    packages: groups('package').length || null,
    dies: groups('die').length || groups('package').length || null,
    l3Groups: groups('l3').map(formatList),
    cores: coresKnown ? cores.length : null,
    cpus: online.length,
    smt: coresKnown ? Math.max(...cores.map((core) => core.length)) : null,
    numa: topology.numa.map((node) => ({ id: node.id, cpus: formatList(node.cpus), memMB: node.memMB })),
    distances: topology.numa.map((node) => node.distances),
    online: formatList(online.map((cpu) => cpu.id)),
    isolated: formatList(online.filter((cpu) => cpu.isolated).map((cpu) => cpu.id)),
    nohzFull: formatList(topology.nohzFull),
    source: topology.source,
    trust: topology.trust,
    places: online.map((cpu) => placeOf(cpu, topology)),
  };
}

/** Number and size of the L3 caches: `2x32M`; different sizes are joined by `+`; `-` for none. */
function describeL3(sizesKB: readonly (number | null)[]): string {
  const sizes = new Map<string, number>();
  for (const sizeKB of sizesKB) {
    const size = sizeKB === null ? '?' : sizeKB % 1024 === 0 ? `${sizeKB / 1024}M` : `${sizeKB}K`;
    sizes.set(size, (sizes.get(size) ?? 0) + 1);
  }
  return (
    [...sizes]
      .map(([size, count]) => `${count}x${size}`)
      .sort()
      .join('+') || '-'
  );
}

function machineId(read: Read): string | null {
  const id = read('/etc/machine-id')?.trim() || read('/var/lib/dbus/machine-id')?.trim();
  return id ? saltedId('machine', id) : null;
}
