/**
 * Shortens polling loops, which would make the tree of a thread infinite.
 *
 * A thread polls if, in a loop, it has only read the same values again. After `EXPLORED_ROUNDS` it runs on without
 * steps, as if no other thread ran meanwhile. If it leaves the loop by itself, as a lock does that spins and then sleeps,
 * its steps continue there. Otherwise it spins: it is blocked until one of the values changes.
 */
import { type Operation, POLLED, UPDATES, type Watched } from './history.ts';
import type { Memory } from './memory.ts';

/** Rounds of a polling loop in which the thread can be preempted. */
export const EXPLORED_ROUNDS = 2;

/** A loop counts as endless after this many checkpoints, of which an access counts as `ACCESS_WORK`. */
const MAX_WORK = 3_000_000;
/** The same for a loop that was endless in the same situation of another run. */
const MAX_REPEATED_WORK = 3000;
const SITUATION_FRAMES = 24;
const ACCESS_WORK = 10;
/** The time that passes in a skipped loop, so that a thread which spins for a given time comes to its end. */
const MAX_SPIN_US = 100_000;
/** In place of a cell. */
const CLOCK = -1;

const READS: ReadonlySet<string> = new Set(['read', 'racyRead', 'load', 'clock']);
const READ_MODIFY_WRITES: ReadonlySet<string> = new Set(UPDATES.filter((kind) => kind !== 'store'));

interface Seen {
  readonly value: number;
  /** In how many later loop iterations it was read again, and the last of them. */
  rounds: number;
  iteration: number;
}

/** For each memory, the situations in which a thread was found to poll endlessly. */
const endless = new WeakMap<Memory, Set<string>>();

export class Polling {
  /** Loop iterations and checkpoints of the execution so far. */
  iterations = 0;
  work = 0;
  /** Its operations that did more than read. */
  effects = 0;
  /** By how much the thread's clock is ahead of virtual time. */
  aheadUs = 0;
  maxSpinUs = MAX_SPIN_US;
  /** The part of `aheadUs` that the next step adds to the clocks of all threads. */
  #spunUs = 0;
  readonly #sharesTime: boolean;
  readonly #threadId: number;
  readonly #memory: Memory;
  readonly #perform: (operation: Operation) => number;
  /** What the thread has read since its last effect, by cell. */
  readonly #seen = new Map<number, Seen>();
  #skipped:
    | { readonly watched: Watched; readonly situation: string; readonly maxWork: number; spunUs: number }
    | undefined;

  /** @param perform - takes a step. */
  constructor(threadId: number, memory: Memory, sharesTime: boolean, perform: (operation: Operation) => number) {
    this.#sharesTime = sharesTime;
    this.#threadId = threadId;
    this.#memory = memory;
    this.#perform = perform;
  }

  /** Returns the response to an operation, with or without a step. */
  respond(operation: Operation): number {
    const { kind, cell = CLOCK } = operation;
    const seen = this.#seen.get(cell);
    const repeats = seen !== undefined && this.#onlyReads(operation, seen.value);
    if (!repeats) this.#skipped = undefined;
    else if (this.#skipped || this.#beginsToSkip(seen)) return this.#skip(operation, seen);

    const response = this.#perform(this.#spunUs > 0 ? { ...operation, spunUs: this.#spunUs } : operation);
    this.aheadUs -= this.#spunUs;
    this.#spunUs = 0;
    if (kind === 'wait' && response === 0 && repeats) return response;
    const onlyReads = kind !== 'wait' && this.#onlyReads(operation, response);
    if (!onlyReads && kind !== 'yield') this.effects++;
    // The nanoseconds that readings of the clock take are no change.
    const hasChanged = seen !== undefined && Math.abs(seen.value - response) >= 1;
    if (this.#seen.size > 0 && (!onlyReads || hasChanged)) this.#seen.clear();
    if (onlyReads && !this.#seen.has(cell))
      this.#seen.set(cell, { value: response, rounds: 0, iteration: this.iterations });
    return response;
  }

  /** Whether an operation has no effect if its cell holds `value`. */
  #onlyReads(operation: Operation, value: number): boolean {
    if (operation.kind === 'wait') return operation.value !== value;
    if (operation.kind === 'receive') return value === 0;
    if (READ_MODIFY_WRITES.has(operation.kind)) return this.#memory.updated(operation, value) === value;
    return READS.has(operation.kind);
  }

  #beginsToSkip(seen: Seen): boolean {
    if (seen.iteration !== this.iterations) seen.rounds++;
    seen.iteration = this.iterations;
    if (seen.rounds < EXPLORED_ROUNDS) return false;
    const watched = [...this.#seen].flatMap(([cell, { value }]) => (cell === CLOCK ? [] : [{ cell, value }]));
    const polled = this.#perform({ kind: 'poll', detail: watched });
    if (polled === POLLED.ENDLESS) this.#perform({ kind: 'spin', detail: watched });
    if (polled === POLLED.ENDLESS || polled === POLLED.CHANGED) {
      this.#seen.clear();
      return false;
    }
    const ends = polled === POLLED.FINITE;
    const situation = ends ? '' : this.#situation(watched);
    const work = endless.get(this.#memory)?.has(situation) ? MAX_REPEATED_WORK : MAX_WORK;
    this.#skipped = { watched, situation, maxWork: ends ? Number.POSITIVE_INFINITY : this.work + work, spunUs: 0 };
    return true;
  }

  /** Tells loops apart, and calls of one loop: of two that poll the same values, only one may have a bound. */
  #situation(watched: Watched): string {
    const limit = Error.stackTraceLimit;
    Error.stackTraceLimit = SITUATION_FRAMES;
    const { stack } = new Error();
    Error.stackTraceLimit = limit;
    return `${this.#threadId} ${this.effects} ${JSON.stringify(watched)} ${stack}`;
  }

  #skip({ kind }: Operation, { value }: Seen): number {
    const skipped = this.#skipped!;
    const { watched } = skipped;
    this.work += ACCESS_WORK;
    if (this.work > skipped.maxWork) {
      endless.set(this.#memory, (endless.get(this.#memory) ?? new Set<string>()).add(skipped.situation));
      this.#perform({ kind: 'spin', detail: watched }); // abandons this execution, which has skipped too far
    }
    if (kind === 'clock' && (skipped.spunUs < this.maxSpinUs || watched.length === 0)) {
      const passedUs = 1 + Math.floor(skipped.spunUs / 4);
      skipped.spunUs += passedUs;
      this.aheadUs += passedUs;
      if (this.#sharesTime && watched.length === 0) this.#spunUs += passedUs;
    }
    return kind === 'wait' ? 0 : value;
  }
}
