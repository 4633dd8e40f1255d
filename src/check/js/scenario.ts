/** What a test gives to the checker, and what its threads can ask of it. */
import type { Features } from './features.ts';

export interface Scenario<Library = unknown, Data = unknown> {
  /** Runs on the main thread before the workers start. Each worker gets a structured clone of the result. */
  readonly setup: (self: Self<Library>) => Data;
  /** Runs in one thread after the other, before any of `threads` and without interleaving. Returns that thread's data. */
  readonly prepare?: (data: Data, self: Self<Library>) => Data;
  /**
   * By name. `main` runs on the main thread, and each other one in a worker. A worker stays alive after it has returned,
   * because the cleanup at its exit could hide a lost wake-up.
   */
  readonly threads: Readonly<Record<string, Body<Library, Data>>>;
  /** Runs on the main thread once all threads have returned or ended, and have no events left. */
  readonly last?: Body<Library, Data>;
  /** Asserts on what the threads have noted, by their names, at the end of each run. */
  readonly verify?: (notes: Notes) => void;
  /** Workers that exit when their event loop is empty. */
  readonly exits?: readonly string[];
  /** A worker that may be terminated wherever V8 could terminate it. */
  readonly victim?: string;
  /**
   * The virtual time for which all threads together may wait for timers; 0 if absent. A timer of at most this length may
   * also expire while threads can run.
   */
  readonly withinMs?: number;
  /** Replaces `withinMs` as the length of the timers that may expire while threads can run. */
  readonly earlyMs?: number;
  /** Whether time stands still while a thread is in a `wait` or `waitAsync`, so that no timer can hide a lost wake-up. */
  readonly waitsStopTime?: boolean;
  /** How many timers may expire in a run while no thread can run. Absent: any number. */
  readonly maxTimeouts?: number;
  /** The atomic steps after which a thread yields to the next one; to continue counts as a preemption. Absent: it never does. */
  readonly timeSlice?: number;
  /** Whether `wait` and `notify` synchronize, as in the language. Otherwise a woken thread must load what it waited for. */
  readonly ordersWakeUps?: boolean;
  /** Whether each `prepare` happens before all that follows it. */
  readonly ordersPrepare?: boolean;
  /** Whether a thread stays alive while its function awaits, and the timers that it leaves behind fire before `last`. */
  readonly keepsAlive?: boolean;
  /** Whether `main` is a whole program: it loads the modules itself, and the process exits when its event loop is empty. */
  readonly isProcess?: boolean;
  /** For a process whose module is its main module, as in `node app.js`: the arguments. It must exit. */
  readonly argv?: readonly string[];
  readonly features?: Features;
  /** Whether a run may end with blocked threads. */
  readonly mayBlock?: boolean;
  /** A thread whose calls overlap after its first note. A run in which it blocks is skipped: it may be waiting for itself. */
  readonly overlapping?: string;
  /** Whether a run may end with a pending `waitAsync` on a value that has changed. */
  readonly allowsPendingWaits?: boolean;
  /** Whether data races are allowed. Plain accesses are then interleaved like atomic ones. */
  readonly allowsRaces?: boolean;
}

/** The code of a thread. It must be deterministic, and share no variable with other threads or runs. */
export type Body<Library, Data> = (data: Data, self: Self<Library>) => unknown;

export type Notes = Readonly<Record<string, readonly unknown[]>>;

export interface Self<Library = unknown> {
  readonly name: string;
  /** This thread's instance of the modules under test. */
  readonly library: Library;
  /** Records a value for `verify`. A victim can be terminated when this call returns. */
  note(value: unknown): void;
  /** In `last`: what another thread has noted last. */
  noteOf(thread: string): unknown;
  /** Resolves after `ms` of virtual time. */
  delay(ms: number): Promise<void>;
  /** On the main thread: resolves after a worker's exit event. */
  exitOf(thread: string): Promise<void>;
  /** Blocks until these threads sleep, idle, are in `untilDone` or have ended. It creates no happens-before edge. */
  untilAsleep(...threads: string[]): void;
  /** Likewise, until they have made a note or ended. */
  untilNoted(...threads: string[]): void;
  /** Likewise, until they have returned or ended. */
  untilDone(...threads: string[]): void;
  /** Empties all of this thread's WeakRefs, as if their targets had been collected. No finalizer runs. */
  dropWeakRefs(): void;
  /** Ends this worker as an uncaught exception does: its exit listeners run, but no finally block. */
  crash(): never;
  /** Ends this worker as `worker.terminate()` does. */
  terminate(): never;
}

/** The names of the threads by their `threadId`. */
export function threadNames({ threads }: Pick<Scenario, 'threads'>): string[] {
  return ['main', ...Object.keys(threads).filter((name) => name !== 'main')];
}
