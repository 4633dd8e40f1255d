/** Describes a round for one kind of subject: its threads, their initial state and how to check the result. */
import type { AnySubject, i32, Words } from '../../contract.ts';
import type { Random } from '../../stats/random.ts';
import type { History } from '../linearizable/history.ts';

/** The final state of the threads' memory. */
export interface FinalState {
  readonly words: Words;
  readonly control: Words;
  /** By rank, as the logs. */
  readonly mine: readonly Words[];
  readonly logs: readonly Words[];
  /**
   * Ranks of the terminated threads: one was killed on purpose, others because they waited for it. Their last
   * operations may be incomplete.
   */
  readonly terminated: ReadonlySet<number>;
}

export interface Judgement {
  /** The number of checked operations, such as items, critical sections, additions or episodes. */
  readonly operations: number;
  /** The violation, in one sentence, or null. */
  readonly wrong: string | null;
  /** Takes the place of `wrong` in shared files, if that quotes a user's error. */
  readonly publicWrong?: string | undefined;
  /** All recorded operations, if any. */
  readonly history?: History;
  /** Indexes into `history` of the faulty operations. */
  readonly culprits?: readonly number[];
  /** Why the check of the history was inconclusive. */
  readonly undecided?: string;
  /** Additions lost by a counter that declares itself lossy. */
  readonly lost?: number;
}

export interface WorkerRole {
  readonly role: string;
  /** The thread's number within its role. */
  readonly self: number;
}

export function workers(role: string, count: number): WorkerRole[] {
  return Array.from({ length: count }, (_, self) => ({ role, self }));
}

export interface Round {
  /** A file in drivers/, without its extension. */
  readonly driver: string;
  /** One entry per thread. */
  readonly workers: readonly WorkerRole[];
  readonly sizeWords: number;
  /** Initializes zeroed words. */
  setUp(words: Words, control: Words): void;
  /** Initial values of own words (protocol.ts) for all threads. */
  readonly own: Readonly<Record<number, i32>>;
  /** Whether all calls are recorded. Absent: no. */
  readonly isRecorded?: boolean;
  /** For the report: `capacity 8`, `spins 0`. */
  readonly says: readonly string[];
  /** Whether survivors may block forever once a thread has been killed. */
  readonly survivorsMayBlock: boolean;
  /** Called after a thread was killed, while the others run, in the role of its supervisor. */
  onKill?(words: Words, control: Words, rank: number): void;
  judge(finalState: FinalState): Judgement;
}

/** The default export of kinds/<kind>.ts. */
export interface StressedKind<S extends AnySubject = AnySubject> {
  /** Why a subject is skipped, or null. */
  refuses(spec: S): string | null;
  /** Drivers that `stage` may choose for this subject. */
  drivers(spec: S): readonly string[];
  /**
   * Draws a random round. `threads`: the number of threads, ignored by kinds with a fixed number. `kills`: whether one
   * of them will be killed.
   */
  stage(spec: S, random: Random, threads: number, kills: boolean): Round;
}
