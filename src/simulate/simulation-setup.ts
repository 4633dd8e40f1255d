/** What a simulation is given. */
import type { Random } from '../stats/random.ts';
import type { SimulatedCpu } from './cores.ts';
import type { Ring } from './lines.ts';
import type { MachineProfile } from './profile.ts';
import type { ThreadProgram } from './program.ts';
import type { Trace } from './trace.ts';

export interface SimulatedThread extends Pick<ThreadProgram, 'code' | 'self' | 'slots' | 'own'> {
  /** Index among the CPUs that the threads use. */
  readonly cpu: number;
}

export interface SimulationSetup {
  /** Where the control words are, if only the steady state is measured. */
  readonly steadyControlAt?: number | undefined;
  /**
   * The threads start one by one, in random order. If they start together, the directory's preference for near requests
   * sorts them by socket, and a FIFO queue keeps that order.
   */
  readonly startsOneByOne?: boolean;
  /**
   * A word of the protected data, at which the first holder of a lock waits for all threads to queue. A queue that already
   * moved would get most newcomers during its slow handoffs, and so end up with too few of those.
   */
  readonly gateLineAt?: number | undefined;
  /** A word on whose cache line accesses take no time. */
  readonly freeLineAt?: number | undefined;
  readonly profile: MachineProfile;
  readonly threads: readonly SimulatedThread[];
  /** Shared words, then the slots and own words of the threads. */
  readonly state: Int32Array;
  readonly sharedWords: number;
  /** Those that the threads use. */
  readonly cpus: readonly SimulatedCpu[];
  /** For each of them, the others by distance. */
  readonly rings: readonly (readonly Ring[])[];
  /** For each of them, how long a line from memory takes. */
  readonly memory: readonly number[];
  readonly random: Random;
  /** Records the trial, and ends it without waiting for the threads. */
  readonly trace?: Trace | undefined;
}
