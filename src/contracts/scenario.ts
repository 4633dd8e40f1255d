/** How subjects are driven, and what a trial returns. */
import type { AnySubject } from './any-subject.ts';
import type { GradedOutcome } from './litmus.ts';
import type { End, i32, PeerConnection, Words } from './subject.ts';

/** Parameters of a cell, next to subject, scenario and backend. Names include units: `capacitySlots`, `batch`. */
export type Params = Readonly<Record<string, number>>;

export interface ParamSpec {
  readonly default: number;
  readonly what: string;
  /** It is a length of work that is calibrated to take the same time on every machine. */
  readonly isWork?: true;
  /** Where threads read it, as an index into their own words. */
  readonly word?: i32;
  /** What `--param` accepts, besides the scenario's `refuses`. Absent: from 0 to the largest 32-bit integer. */
  readonly min?: number;
  readonly max?: number;
  /** Its value follows from the subject and the other parameters, so neither labs nor users need to set it. */
  derive?(subject: AnySubject, params: Params): number;
}

/** What one thread did in one trial. Counters are 32-bit and start at 0. */
export interface ThreadOutcome {
  readonly rank: number;
  readonly role: string;
  /** Completed operations: items delivered, round trips. */
  readonly ops: number;
  /** The calls of a user's function, if `ops` counts its items. */
  readonly calls?: number;
  /** Errors that the thread detected: a wrong sequence number, a torn record. */
  readonly errors: number;
  /** Failed attempts: ring full, ring empty, lost race. */
  readonly failedTries: number;
  /** Wrapping sum of the transferred items; producers and consumers must agree. */
  readonly sum: number;
  /** Items pushed or popped, including those drained after the measured window. */
  readonly items: number;
  /** Latency samples in nanoseconds, if the scenario takes them. */
  readonly samples: Int32Array;
  /** How often the thread counted each of the scenario's `outcomes`; absent: the scenario has none. */
  readonly counts?: Int32Array;
}

/** What is physically possible in a case. A time below its limit is left out with a warning; a figure out of range breaks the case. */
export interface Limits {
  /** Calibrated work in one operation. N CPUs need at least 1/N of it, and the threads' CPU time must cover it. */
  readonly workNs?: number;
  /** What more CPUs cannot shorten in one operation, such as a critical section. */
  readonly serialNs?: number;
  /** Threads that the harness does not start, such as a pool's, do the work: they may use all CPUs. */
  readonly hasOtherThreads?: boolean;
  /** Names of `figures` that count some of a trial's operations: from 0 to all of them. */
  readonly shares?: readonly string[];
  /** The upper bounds of other `figures`. */
  readonly maxFigures?: Readonly<Record<string, number>>;
}

/**
 * How subjects of one kind are driven: `bench/<kind>/<name>.ts`. The file's other exports are its roles: functions in
 * the kernel dialect, `(instance…, control, mine, self)`, that import the subject as `#subject` and run until `control`
 * signals stop. Roles of a JavaScript-only scenario may be asynchronous.
 */
export interface ScenarioSpec<S extends AnySubject = AnySubject> {
  readonly name: string;
  readonly kind: S['kind'];
  readonly title: string;
  /** The question that the measurement answers, in one sentence. */
  readonly question: string;
  readonly metric: { readonly name: string; readonly unit: 'ops/s' | 'ns'; readonly better: 'higher' | 'lower' };
  /** How many instances of the subject the threads share (ping-pong: one per direction). */
  readonly instances: 1 | 2;
  readonly params: Readonly<Record<string, ParamSpec>>;
  /** If a trial's first operations do not count: the own word that a simulated machine sets to 1 to count them. */
  readonly skipLeadInWord?: i32;
  /** The exported function that each rank runs. */
  roles(params: Params): readonly string[];
  /** Roles whose CPU time is reported; absent: all. */
  readonly studied?: readonly string[];
  /** What each rank does with instance `instance`. */
  ends?(params: Params, instance: number): readonly End[];
  /**
   * With `attach`, it replaces the functions of the subject's `peer`, for a loop that decides what the subject carries.
   * It runs on the main thread, and returns what each rank receives.
   */
  connect?(subject: S, params: Params): readonly PeerConnection[];
  attach?(subject: S, connection: unknown): Promise<void>;
  /** `self` of each rank: its number within its role. */
  selves(params: Params): readonly number[];
  /** Why this subject or these parameters cannot be measured, or `null`. */
  refuses(subject: S, params: Params): string | null;
  /** Size of one instance in words. Called on the main thread. */
  sizeWords(subject: S, params: Params): number;
  /** Initialize one instance. Called by rank 0's thread before the first trial, so that it touches the words first. */
  init(subject: S, words: Words, params: Params): void;
  /** The unit of work, in the plural: `items`, `round trips`. */
  readonly operations: string;
  /**
   * How a trial's value is computed: throughput, or the median latency sample (paced rather than saturated scenarios).
   */
  readonly value: 'operations-over-time' | 'median-sample';
  /**
   * A trial may be the sum of slices of a few milliseconds: the roles reach a steady state within microseconds, and
   * `figures` accepts outcomes that were added up. Absent: trials are not interrupted.
   */
  readonly sliceable?: true;
  /** For operations of unknown length: with several threads, or one that waits, a slice is extended to about so many. */
  readonly minSliceOps?: number;
  /**
   * The roles repeat a short operation, count from `isGathered` on, and poll STOP after each operation when constants
   * have the values of their `[simulated as N]` comments. A simulation then measures only the steady state.
   */
  readonly steadyState?: true;
  /** The GUARDED line serves only checks that are rare in a real trial, so accesses to it take no simulated time. */
  readonly rareChecks?: true;
  /** The word of the first instance that a lock's holder accesses first. Absent: the control word GUARDED. */
  protectedWord?(params: Params): number;
  /** Its latency samples count from when an operation was due, not from when it began. */
  readonly isOpenLoop?: true;
  /** The roles end after DURATION_US instead of at STOP, so the main thread sleeps through the whole trial. */
  readonly endsItself?: true;
  /** The workers that its threads start sleep between trials, so a visit may stay open beside other cases. */
  readonly hasIdleWorkers?: true;
  /** Trials of a run with this loop last so long, if the preset's are shorter and the budget allows it. */
  readonly preferredTrialMs?: number;
  /** Scales the shortest warm-up, where V8 goes on compiling after the speed looks steady, or the roles warm themselves up. */
  readonly warmupFactor?: number;
  /** Long operations do not reduce the warm-up below so many trials, unless it reaches its maximum time. */
  readonly minWarmupTrials?: number;
  /** Returns whether this warm-up trial must be followed by another, unless the warm-up has reached its maximum time. */
  needsWarmup?(threads: readonly ThreadOutcome[]): boolean;
  /**
   * Values for the first warm-up trials, if the case's own make too few calls for V8 to optimize. Each needs a `word`.
   * Absent: in JavaScript, the parameters with `isWork` are shortened.
   */
  warmupParams?(params: Params): Params;
  /** Operations per sample; absent: 1. The value and the percentiles refer to one operation. */
  perSample?(params: Params): number;
  /** Additional figures of a trial, by name with unit (`lost`, `changedHands`), for views that show them. */
  figures?(threads: readonly ThreadOutcome[], params: Params, subject: S): Readonly<Record<string, number>>;
  /**
   * What the threads count, for scenarios whose result is what happened rather than how fast: an entry for each of
   * `ThreadOutcome.counts`. A forbidden outcome that occurs is a violation.
   */
  outcomes?(subject: S, params: Params): readonly GradedOutcome[];
  limits?(params: Params, subject: S): Limits;
  /** Violated invariants of a trial, one sentence each; empty if all held. */
  violations(threads: readonly ThreadOutcome[], params: Params, subject: S): string[];
  /**
   * Checks what the roles cannot, and returns a sentence if the subject is broken. Each real thread calls it after its role, untimed
   * and in JavaScript, with the first instance. Other threads may still be running. It is no part of the code's hash.
   */
  verifyState?(subject: S, words: Words, control: Words, mine: Words, self: i32): string | null;
}
