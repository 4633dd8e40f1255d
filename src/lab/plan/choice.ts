import type { Backend } from '../../contract.ts';
import { readQuota } from '../../library/cgroups/quota.ts';
import { liveRead } from '../../machine/read.ts';
import { maxCaseWorkers } from '../../machine/threads/worker-memory.ts';
import type { Effort } from '../spec.ts';

export const DEFAULT_CAPACITY = 1024;

/** The algorithms of a section that are also measured with 2, 4, 8 … threads. */
export interface Doubling {
  readonly section: string;
  readonly subjects: readonly string[];
}

/** What the command line narrows down. */
export interface Choice {
  readonly effort: Effort;
  readonly subjects: readonly string[] | null;
  /** Of `--mine` and `--also`: measured besides the others, in runs of any effort. */
  readonly mine?: readonly string[];
  /** Whether a section gets its baseline even if `subjects` does not name it. */
  readonly keepsBaseline?: boolean;
  readonly backends: readonly Backend[];
  /** The machine has chosen the backends, not the command line. */
  readonly isSimulated?: boolean;
  readonly threads: readonly number[] | null;
  /** Only a suite sets it. */
  readonly doubling?: Doubling | undefined;
  readonly pin: string;
  /** Pinning fails on this system, whatever `pin` asks for. */
  readonly cannotPin?: boolean;
  /** `node:1` or `interleave`; `null` or absent: the first thread's first touch places the shared memory. */
  readonly memory?: string | null;
  readonly capacitySlots: number;
  /** Size of the largest L3 cache in MiB; `null` or absent: none, or not told. */
  readonly l3MB?: number | null;
  /** `--budget`, in seconds; `null` or absent: that of the effort. */
  readonly budgetS?: number | null;
  /** The timer's tick (src/results/caveats/coarse-timer.ts); 0 or absent: the timer is precise. */
  readonly tickMs?: number;
  /** The most workers that the machine's memory holds; absent: any number. */
  readonly maxWorkers?: number;
  /** The limit on the process's CPU time, in CPUs; `null` or absent: none. */
  readonly cpuQuota?: number | null;
}

/** The algorithms that the command line asks for. */
export function namedSubjects({ subjects, mine = [] }: Pick<Choice, 'subjects' | 'mine'>): readonly string[] {
  return subjects ?? mine;
}

/** What limits the thread counts of this process, besides its CPUs. */
export function liveLimits(): Pick<Choice, 'maxWorkers' | 'cpuQuota'> {
  return { maxWorkers: maxCaseWorkers(), cpuQuota: readQuota(liveRead) };
}
