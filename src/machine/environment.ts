import { median } from '../stats/median.ts';
import { LOW_POWER_FILE } from './environment/power-macos.ts';
import { saltedId } from './environment/salted-id.ts';
import { measureTimer } from './environment/timer.ts';
import { liveRead, type Read, readCount } from './read.ts';
import { readCpuSets } from './topology/cpu-sets.ts';
import { LAYOUT_FILES } from './topology/layout.ts';
import type { Environment, Snapshot } from './types.ts';

const CPUS = '/sys/devices/system/cpu';

interface CpuTicks {
  readonly steal: number;
  readonly total: number;
}

/** The raw counters behind each snapshot's steal, kept out of the result file. */
const ticksOf = new WeakMap<Snapshot, CpuTicks>();

/**
 * The machine's current load, clocks, temperatures and steal. Reads small files only.
 * @param previous an earlier snapshot of this process; steal is counted from there, otherwise from boot.
 */
export function takeSnapshot(read: Read = liveRead, previous?: Snapshot): Snapshot {
  const load = read('/proc/loadavg')?.match(/^(\d+\.\d+) \S+ \S+ (\d+)\//);
  const ticks = readTicks(read);
  const since = (previous && ticksOf.get(previous)) ?? { steal: 0, total: 0 };
  const passed = ticks ? ticks.total - since.total : 0;
  const snapshot: Snapshot = {
    load1: load ? Number(load[1]) : null,
    runnable: load ? Number(load[2]) : null,
    mhz: [...(read('/proc/cpuinfo') ?? '').matchAll(/^cpu MHz\s*:\s*(\d+(?:\.\d+)?)/gm)].map((match) =>
      Math.round(Number(match[1])),
    ),
    tempC: readTemperatures(read),
    stealPct: ticks && passed > 0 ? round2((100 * (ticks.steal - since.steal)) / passed) : null,
  };
  if (ticks) ticksOf.set(snapshot, ticks);
  return snapshot;
}

/**
 * The `environment` object of a result file. Also measures the timer, in about 10 ms: call it outside
 * trials.
 */
export function describeEnvironment(
  read: Read,
  before: Snapshot,
  after: Snapshot,
  env: Readonly<Record<string, string | undefined>> = process.env,
): Environment {
  const bootId = read('/proc/sys/kernel/random/boot_id')?.trim();
  const lowPowerMode = readLowPowerMode(read);
  return {
    bootId: bootId ? saltedId('boot', bootId) : undefined,
    governor: readGovernor(read),
    turbo: readTurbo(read),
    power: readPower(read),
    ...(lowPowerMode !== null && { lowPowerMode }),
    ...(readCount(read, LAYOUT_FILES.rosetta) === 1 && { rosetta: true }),
    aslr: readCount(read, '/proc/sys/kernel/randomize_va_space') ?? null,
    before,
    after,
    timer: {
      source: 'hrtime',
      ...measureTimer(),
      clockSource: read('/sys/devices/system/clocksource/clocksource0/current_clocksource')?.trim(),
    },
    // Results are shared, and a job's id or partition would lead to its owner.
    scheduler: env.SLURM_JOB_ID ? { kind: 'slurm' } : null,
  };
}

/** The environment with samples of other programs' load. The median ignores a moment in which a process of ours starts. */
export function withOtherLoad(environment: Environment, samples: readonly (number | null)[]): Environment {
  const known = samples.filter((sample) => sample !== null);
  return { ...environment, otherLoadPct: known.length === 0 ? null : Math.round(100 * median(known)) };
}

/** @param napNs - `null`: the machine is simulated. */
export function withNap(environment: Environment, napNs: number | null): Environment {
  return { ...environment, timer: { ...environment.timer, napNs } };
}

/** Ticks of all CPUs together. Guest time is part of user time, so it is not added. */
function readTicks(read: Read): CpuTicks | undefined {
  const fields = read('/proc/stat')
    ?.match(/^cpu +(.*)$/m)?.[1]
    .split(' ')
    .map(Number);
  if (!fields || fields.length < 8) return undefined;
  return { steal: fields[7], total: fields.slice(0, 8).reduce((sum, ticks) => sum + ticks, 0) };
}

/** Governors of the online CPUs: one, or several joined by `+`; `null`: unknown. */
export function readGovernor(read: Read): string | null {
  const governors = new Set<string>();
  for (const cpu of readCpuSets(read, [], []).online) {
    const governor = read(`${CPUS}/cpu${cpu}/cpufreq/scaling_governor`)?.trim();
    if (governor) governors.add(governor);
  }
  return governors.size > 0 ? [...governors].sort().join('+') : null;
}

/** May clocks exceed the nominal frequency? `null`: unknown. */
export function readTurbo(read: Read): boolean | null {
  const noTurbo = readCount(read, `${CPUS}/intel_pstate/no_turbo`);
  if (noTurbo !== undefined) return noTurbo === 0;
  const boost = readCount(read, `${CPUS}/cpufreq/boost`);
  return boost === undefined ? null : boost === 1;
}

/** The power source; `null`: unknown. A `Read` cannot list folders, so the usual names are tried. */
export function readPower(read: Read): 'ac' | 'battery' | null {
  const supply = '/sys/class/power_supply';
  const mains = ['AC', 'AC0', 'ACAD', 'ADP0', 'ADP1'].map((name) => readCount(read, `${supply}/${name}/online`));
  if (mains.includes(1)) return 'ac';
  const batteries = ['BAT0', 'BAT1', 'BATT'].map((name) => read(`${supply}/${name}/status`)?.trim());
  if (mains.includes(0) || batteries.includes('Discharging')) return 'battery';
  return batteries.some(Boolean) ? 'ac' : null;
}

/** Returns whether a Mac is in Low Power Mode, or `null` if the machine has no such setting. */
export function readLowPowerMode(read: Read): boolean | null {
  const mode = readCount(read, LOW_POWER_FILE);
  return mode === undefined ? null : mode === 1;
}

function readTemperatures(read: Read): number[] {
  const temperatures: number[] = [];
  for (let zone = 0; ; zone++) {
    const text = read(`/sys/class/thermal/thermal_zone${zone}/temp`);
    if (text === undefined) return temperatures;
    const milliC = Number(text.trim());
    if (text.trim() !== '' && Number.isFinite(milliC)) temperatures.push(Math.round(milliC / 100) / 10);
  }
}

function round2(value: number): number {
  return Math.round(value * 100) / 100;
}
