import type { PinOutcome } from '../affinity.ts';
import type { TimerQuality } from '../environment/timer.ts';
import type { Read } from '../read.ts';
import type { Topology } from '../types.ts';

/** Counters at one moment: the files that the checks compare over a short window. */
export interface Moment {
  readonly read: Read;
  /** Visible processes; `read` has `/proc/<pid>/stat` of each, unless it has exited meanwhile. */
  readonly pids: readonly number[];
}

/** The peak memory of a lab's run on this machine. */
export interface MemoryNeed {
  readonly lab: string;
  readonly megabytes: number;
}

/** Of the lab that needs the most, by preset. */
export type MemoryNeeds = Readonly<Record<'default' | 'thorough', MemoryNeed>>;

/** The input of all checks. They are pure functions of it, so tests can pass a made-up one. */
export interface Examination {
  /** `process.platform` */
  readonly platform: string;
  /** Reads settings: files that do not change within a second. */
  readonly read: Read;
  readonly topology: Topology;
  /** The result of `readHypervisor`. */
  readonly hypervisor: string | null;
  readonly window: { readonly seconds: number; readonly before: Moment; readonly after: Moment };
  /** The share of the allowed CPUs that other programs used within the window, from 0 to 1; `null`: unknown. */
  readonly otherLoad: number | null;
  /** The 1-minute load average outside Linux, which has it in a file; `null`: the system has none. */
  readonly load1: number | null;
  /** The result of `requestFullSpeed`. */
  readonly speedFailure: string | null;
  /** This process. Its descendants and its ancestors in the same session do not count as other programs. */
  readonly pid: number;
  /** The outcome of pinning a thread to some of the allowed CPUs in turn. */
  readonly pins: readonly (PinOutcome & { readonly cpu: number })[];
  readonly timer: TimerQuality;
  /** `pinned`: the version in package.json, or `null`. */
  readonly node: { readonly running: string; readonly pinned: string | null };
  /** `null`: the labs could not be planned. */
  readonly needs: MemoryNeeds | null;
  /** The machine's memory, or the container's limit if that is lower. */
  readonly memoryLimitMB: number;
  readonly env: Readonly<Record<string, string | undefined>>;
}

/** CPUs that this process may use, ascending. */
export function allowedCpus({ topology }: Pick<Examination, 'topology'>): number[] {
  return topology.cpus.filter((cpu) => cpu.allowed).map((cpu) => cpu.id);
}

/** Online CPUs, ascending. */
export function onlineCpus({ topology }: Pick<Examination, 'topology'>): number[] {
  return topology.cpus.filter((cpu) => cpu.online).map((cpu) => cpu.id);
}
