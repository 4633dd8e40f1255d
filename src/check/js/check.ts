/**
 * Runs a scenario in many interleavings, all on the calling thread: first those with 0, 1, 2 … preemptions, then random
 * ones. Budgets count runs, so the result is the same on every machine.
 *
 * A pass is no proof. Memory is sequentially consistent, which is exact for programs without data races, and polling loops
 * are shortened (polling.ts).
 */
import type { EventEmitter } from 'node:events';
import { createRandom } from '../../stats/random.ts';
import { readSchedule, ScheduleError, scheduleText } from '../explore/schedule.ts';
import type { Bundle, Place } from './bundle.ts';
import { type Mark, type Responder, repeating } from './execution.ts';
import { MAX_THREADS, Step } from './history.ts';
import type { Machine, Thread } from './machine.ts';
import { running } from './running.ts';
import { type Scenario, threadNames } from './scenario.ts';
import { type Entry, Scheduler, type Snapshot, type Strategy } from './scheduler.ts';
import { patchBuffers } from './shared-memory.ts';
import { BoundedSearch, Pct, replaying } from './strategies.ts';
import { ThreadRunner } from './thread.ts';

export interface Budget {
  /** The most runs of the preemption-bounded search. */
  readonly searchRuns: number;
  /** Runs by PCT, unless the search was exhaustive. */
  readonly randomRuns: number;
  readonly seed: number;
  /** The search goes on beyond `searchRuns` until it has completed this bound, but for at most this time. */
  readonly required?: { readonly bound: number; readonly timeoutMs: number };
  /** Further runs after a failure, in search of a shorter one. */
  readonly shorteningRuns?: number;
}

export interface Result {
  readonly runs: number;
  readonly steps: number;
  /** All runs with at most this many preemptions have passed; Infinity if there are no others. */
  readonly bound: number;
  readonly failure?: string;
  /** For `replay`, if there is a failure. */
  readonly schedule?: string;
  /** Whether any run needed a timer to continue, and whether any had a polling loop. */
  readonly hasNeededTimer: boolean;
  readonly hasPolled: boolean;
  /** Whether any had a timeout that was too long to expire while a thread could run. */
  readonly hasLongTimeout: boolean;
  /** Whether two threads have used the same buffer or channel. */
  readonly isAnyShared: boolean;
  /** What the runs have left out. */
  readonly untried: readonly string[];
}

/** Where a step comes from. */
export interface Origin {
  /** Innermost first. */
  readonly places: readonly Place[];
  /** Of the accessed element in its view. */
  readonly index: number;
  /** Those that the thread has made between this step and its next one. */
  readonly marks: Mark[];
}

export interface Replayed {
  readonly failure: string | undefined;
  readonly isOutOfTimeouts: boolean;
  readonly log: readonly Entry[];
  /** As the run has left it. */
  readonly machine: Machine;
  /** Also of the step that each thread would take next. */
  readonly origins: ReadonlyMap<Step, Origin>;
}

interface Failed {
  readonly failure: string;
  readonly moves: Uint8Array;
}

const MAX_PCT_DEPTH = 5;
const MAX_SHORTENING_MS = 1000;

export function check<Library, Data>(
  bundle: Bundle,
  scenario: Scenario<Library, Data>,
  budget: Budget,
): Promise<Result> {
  const deadline = performance.now() + (budget.required?.timeoutMs ?? Number.POSITIVE_INFINITY);
  // Stack traces take time, but packages read them to find their caller.
  return simulating(bundle.run ? Error.stackTraceLimit : 0, async () => {
    // Each thread makes all states larger, so the search starts again when it needs one more.
    for (let workers = 0; ; workers++) {
      const checker = new Checker(bundle, scenario as Scenario, workers);
      const result = await checker.search(budget, deadline);
      if (!checker.lacksWorker || workers === maxWorkers(scenario as Scenario)) return result;
    }
  });
}

function maxWorkers(scenario: Scenario): number {
  return MAX_THREADS - threadNames(scenario).length;
}

/** Repeats one run. @throws ScheduleError */
export function replay<Library, Data>(
  bundle: Bundle,
  scenario: Scenario<Library, Data>,
  schedule: string,
): Promise<Replayed> {
  const checker = new Checker(bundle, scenario as Scenario, maxWorkers(scenario as Scenario));
  return simulating(Number.POSITIVE_INFINITY, () => checker.replay(schedule));
}

const UNCAUGHT = ['uncaughtException', 'unhandledRejection'] as const;

/** Meanwhile, uncaught errors are those of the simulated threads: the test runner must not see them. */
async function simulating<T>(stackTraceLimit: number, body: () => Promise<T>): Promise<T> {
  const events: EventEmitter = process;
  const listeners = UNCAUGHT.map((name) => events.listeners(name));
  const limit = Error.stackTraceLimit;
  for (const name of UNCAUGHT)
    events.removeAllListeners(name).on(name, (error, promise) => {
      running().hasTicksLeft = true;
      running().uncaught(error, name, promise);
    });
  Error.stackTraceLimit = stackTraceLimit;
  const restoreBuffers = patchBuffers();
  try {
    return await body();
  } finally {
    restoreBuffers();
    Error.stackTraceLimit = limit;
    for (const [i, name] of UNCAUGHT.entries()) {
      events.removeAllListeners(name);
      for (const listener of listeners[i]) events.on(name, listener);
    }
  }
}

class Checker {
  readonly #bundle: Bundle;
  readonly #scenario: Scenario;
  readonly #scheduler: Scheduler;
  readonly #machine: Machine;
  readonly #runner: ThreadRunner;

  constructor(bundle: Bundle, scenario: Scenario, workers: number) {
    this.#bundle = bundle;
    this.#scenario = scenario;
    this.#scheduler = new Scheduler(scenario, workers);
    this.#machine = this.#scheduler.machine;
    this.#runner = new ThreadRunner(bundle, scenario, this.#machine);
  }

  get lacksWorker(): boolean {
    return this.#machine.lacksWorker;
  }

  async search(
    { searchRuns, randomRuns, seed, required, shorteningRuns = 0 }: Budget,
    deadline: number,
  ): Promise<Result> {
    const scheduler = this.#scheduler;
    let runs = 0;
    let bound = -1;
    const result = (): Result => {
      const { steps, hasNeededTimer, hasPolled } = scheduler;
      const { hasLongTimeout } = scheduler.timeouts;
      const { isAnyShared } = scheduler.conflicts;
      return {
        runs,
        steps,
        bound,
        hasNeededTimer,
        hasPolled,
        hasLongTimeout,
        isAnyShared,
        untried: [...scheduler.untried],
      };
    };
    const failed = ({ failure, moves }: Failed): Result => {
      return { ...result(), failure, schedule: scheduleText(packed(moves), this.#bundle.identity) };
    };
    const goesOn = (): boolean =>
      (runs < searchRuns || bound < (required?.bound ?? -1)) && performance.now() < deadline;

    let search = new BoundedSearch(0);
    for (let from: Snapshot | undefined; goesOn(); ) {
      runs++;
      const failure = await this.#run(search, from);
      if (failure !== undefined) return failed(await this.#shortest(failure, search, shorteningRuns));
      from = search.backtrack();
      if (from) continue;
      if (!scheduler.conflicts.update()) {
        if (!search.hasSkipped) return { ...result(), bound: Number.POSITIVE_INFINITY };
        bound++;
      }
      search = new BoundedSearch(bound + 1);
    }

    const random = createRandom(seed);
    for (let i = 0, longest = 1; i < randomRuns && performance.now() < deadline; i++) {
      scheduler.conflicts.update();
      const pct = new Pct(this.#machine.threads.length, 2 + (i % (MAX_PCT_DEPTH - 1)), longest, random);
      runs++;
      const failure = await this.#run(pct);
      if (failure !== undefined) return failed({ failure, moves: scheduler.moves });
      longest = Math.max(longest, pct.choices);
    }
    return result();
  }

  /** Continues a search that has just failed, and returns the failure with the fewest moves. */
  async #shortest(failure: string, search: BoundedSearch, runs: number): Promise<Failed> {
    let shortest = { failure, moves: this.#scheduler.moves.slice() };
    if (this.#machine.isInconclusive) return shortest;
    const deadline = performance.now() + MAX_SHORTENING_MS;
    for (let from = search.backtrack(); from && runs-- > 0 && performance.now() < deadline; from = search.backtrack()) {
      const other = await this.#run(search, from);
      const { moves } = this.#scheduler;
      if (other !== undefined && !this.#machine.isInconclusive && moves.length < shortest.moves.length)
        shortest = { failure: other, moves: moves.slice() };
    }
    return shortest;
  }

  async replay(schedule: string): Promise<Replayed> {
    const { identity, path } = readSchedule(schedule);
    if (identity !== this.#bundle.identity)
      throw new ScheduleError('The schedule belongs to other sources: run the scenario again to get a current one.');
    const log: Entry[] = [];
    this.#scheduler.log = log;
    this.#scheduler.conflicts.assumeAll();
    const failure = await this.#run(replaying(unpacked(path)));
    const origins = new Map<Step, Origin>();
    for (const thread of this.#machine.threads) {
      let marks: Mark[] = [];
      const locate = (step: Step): void => {
        const { thrown, lastIndex } = running();
        const stack = String((thrown instanceof Error ? thrown : new Error()).stack);
        marks = [];
        origins.set(step, { places: this.#bundle.placesIn(stack), index: lastIndex, marks });
      };
      const path = (thread.next ?? thread.last)?.path() ?? [];
      const responder = repeating(path, undefined, () => undefined, locate);
      if (path.length > 1) await this.#runner.execute(thread, responder, (mark) => marks.push(mark));
    }
    return { failure, isOutOfTimeouts: this.#scheduler.isOutOfTimeouts, log, machine: this.#machine, origins };
  }

  /** Returns the failure, if there is one. */
  async #run(strategy: Strategy, from?: Snapshot): Promise<string | undefined> {
    const scheduler = this.#scheduler;
    scheduler.begin(strategy, from);
    for (let thread = scheduler.advance(); thread; ) thread = await this.#extend(thread);
    return scheduler.isComplete ? this.#verify() : this.#machine.failure;
  }

  /**
   * Executes a thread beyond its known steps. The run goes on inside the thread's operations, until it is over or needs
   * the execution of another thread. Returns that thread.
   */
  async #extend(thread: Thread): Promise<Thread | undefined> {
    let needed: Thread | undefined;
    let thrown: { readonly error: unknown } | undefined;
    const record: Responder = (operation, isTerminable) => {
      thread.next = new Step(operation, isTerminable, thread.last, thread.response);
      try {
        needed = this.#scheduler.advance();
      } catch (error) {
        thrown = { error }; // not the simulated thread's, which might catch it
        return undefined;
      }
      // An execution that has just found a loop endless has run it for longer than later ones do.
      return needed === thread && operation.kind !== 'spin' ? thread.response : undefined;
    };
    await this.#runner.execute(thread, repeating(thread.last!.path(), thread.response, record));
    if (thrown) throw thrown.error;
    return needed;
  }

  #verify(): string | undefined {
    const notesOf = ({ last }: Thread): unknown[] =>
      (last?.path() ?? []).filter(({ kind }) => kind === 'note').map(({ detail }) => detail);
    try {
      this.#scenario.verify?.(Object.fromEntries(this.#machine.threads.map((one) => [one.name, notesOf(one)])));
      return undefined;
    } catch (error) {
      return `verify() throws ${error}`;
    }
  }
}

/** A schedule has room for numbers below 32. */
const MAX_REPEATS = 31;

/** Pairs of a move and how often it is repeated. */
function packed(moves: Uint8Array): number[] {
  const pairs: number[] = [];
  for (const move of moves)
    if (pairs.at(-2) === move && pairs.at(-1)! < MAX_REPEATS) pairs[pairs.length - 1]++;
    else pairs.push(move, 1);
  return pairs;
}

function unpacked(pairs: readonly number[]): number[] {
  return pairs.flatMap((move, i) => (i % 2 === 0 ? new Array<number>(pairs[i + 1]).fill(move) : []));
}
