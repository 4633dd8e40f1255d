/** Synthetic output of macOS's `sysctl hw`, with the keys of Apple's "Determining system capabilities". */
import { readFrom } from '../../src/machine/read.ts';
import { macosFiles } from '../../src/machine/topology/system-macos.ts';
import { readTopology } from '../../src/machine/topology.ts';

type Level = readonly [name: string | null, cores: number, coresPerL2: number, l2MiB: number];

/** @param levels - the fastest first. */
export function appleSilicon(...levels: Level[]): string {
  const total = levels.reduce((sum, [, cores]) => sum + cores, 0);
  const lines = levels.flatMap(([name, cores, perL2, l2MiB], at) =>
    [
      `physicalcpu: ${cores}`,
      `logicalcpu: ${cores}`,
      `l2cachesize: ${l2MiB * 2 ** 20}`,
      `cpusperl2: ${perL2}`,
      ...(name === null ? [] : [`name: ${name}`]),
    ].map((line) => `hw.perflevel${at}.${line}`),
  );
  const whole = [`hw.physicalcpu: ${total}`, `hw.logicalcpu: ${total}`, 'hw.packages: 1', 'hw.cachelinesize: 128'];
  return [...lines, ...whole, 'kern.hv_vmm_present: 0', ''].join('\n');
}

/** 6 performance cores in two clusters, and 4 efficiency cores. */
export const HYBRID = appleSilicon(['Performance', 6, 3, 12], ['Efficiency', 4, 4, 4]);

export function macOf(sysctl: string) {
  const read = readFrom(macosFiles(sysctl));
  return { read, topology: readTopology(read) };
}
