import { cpus as osCpus } from 'node:os';
import { fieldOf, type Read, readCount } from '../read.ts';
import { cacheLineBytes } from '../topology/cache-line.ts';
import type { MachineInfo, Topology } from '../types.ts';
import { armName } from './arm-names.ts';
import { readVulnerabilities } from './vulnerabilities.ts';

/** The processor's vendor, model and clocks: from /proc/cpuinfo and cpufreq on Linux, otherwise from `os.cpus()`. */
export function describeCpu(read: Read, topology: Topology): Omit<MachineInfo['cpu'], 'kinds'> {
  const info = read('/proc/cpuinfo');
  const text = (...names: string[]): string | null => names.map((name) => fieldOf(info, name)).find(Boolean) ?? null;
  const number = (name: string): number | null => {
    const value = fieldOf(info, name);
    return value !== undefined && /^(?:\d+|0x[\da-f]+)$/.test(value) ? Number(value) : null;
  };
  const highestMHz = (name: string): number | null => {
    const online = topology.cpus.filter((cpu) => cpu.online);
    const kHz = online.map((cpu) => readCount(read, `/sys/devices/system/cpu/cpu${cpu.id}/cpufreq/${name}`) ?? 0);
    const highest = Math.max(0, ...kHz);
    return highest > 0 ? Math.round(highest / 1000) : null;
  };
  return {
    vendor: text('vendor_id', 'CPU implementer'),
    model: readModel(read, topology),
    family: number('cpu family'),
    modelId: number('model') ?? number('CPU part'),
    stepping: number('stepping'),
    microcode: text('microcode'),
    baseMHz: highestMHz('base_frequency'),
    maxMHz: highestMHz('cpuinfo_max_freq'),
    cacheLineBytes: cacheLineBytes(read, topology),
    vulnerabilities: readVulnerabilities(read),
  };
}

/** The processor's name; `null` if unknown. `os.cpus()` describes this machine only, never a recorded one. */
export function readModel(read: Read, { source }: Pick<Topology, 'source'>): string | null {
  const info = read('/proc/cpuinfo');
  const named = ['model name', 'cpu', 'Model Name'].map((name) => fieldOf(info, name)).find(Boolean);
  const implementer = fieldOf(info, 'CPU implementer');
  const parts = Array.from(info?.matchAll(/^CPU part\s*:\s*(\S+)/gm) ?? [], ([, part]) => part);
  // Some kernels call every Arm core "ARMv8 Processor".
  if (implementer && parts.length > 0 && (!named || /^ARMv\d/.test(named))) return armName(implementer, parts);
  if (named) return named;
  const here = source !== 'case' && source !== 'synthetic';
  return (here && info === undefined && osCpus()[0]?.model.trim()) || null;
}
