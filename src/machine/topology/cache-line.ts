import { type Read, readCount } from '../read.ts';
import type { Topology } from '../types.ts';

/** The size of a cache line in bytes: 64 on most CPUs, 128 on Apple's. `null`: unknown. */
export function cacheLineBytes(read: Read, { cpus }: Topology): number | null {
  const first = cpus.find((cpu) => cpu.online)?.id ?? 0;
  return readCount(read, `/sys/devices/system/cpu/cpu${first}/cache/index0/coherency_line_size`) ?? null;
}
