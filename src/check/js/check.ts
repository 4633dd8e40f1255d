/**
 * Runs a scenario in many interleavings, all on the calling thread: those with 0, 1, 2 … preemptions, and random
 * ones. Unless it has a time limit, the result is the same on every machine.
 *
 * A pass is no proof. Memory is sequentially consistent, which is exact for programs without data races, and polling loops
 * are shortened (polling.ts).
 */
import type { EventEmitter } from 'node:events';
import { getHeapStatistics } from 'node:v8';
import { createRandom } from '../../stats/random.ts';
import { readSchedule, ScheduleError, scheduleText } from '../explore/schedule.ts';
import { pendingAwaits } from './awaits.ts';
import type { Bundle, Place } from './bundle.ts';
import { type Mark, type Responder, repeating } from './execution.ts';
import { MAX_THREADS, Step } from './history.ts';
import type { Machine, Thread } from './machine.ts';
import { running } from './running.ts';
import { type Scenario, threadNames } from './scenario.ts';
import { type Entry, Scheduler, type Snapshot, type Strategy } from './scheduler.ts';
import { patchBuffers } from './shared-memory.ts';
import { BoundedSearch, replaying, Sampler } from './strategies.ts';
import { ThreadRunner } from './thread.ts';

export interface Budget {
  /** The most runs of the preemption-bounded search. */
  readonly searchRuns: number;
  /** Runs by PCT, unless the search was exhaustive. */
  readonly randomRuns: number;
  /** Runs by PCT before the search. More follow while it takes long to reach the required bound. */
  readonly firstRandomRuns?: number;
  readonly seed: number;
  /** The search goes on beyond `searchRuns` until it has completed this bound, but for at most this time. */
  readonly required?: { readonly bound: number; readonly timeoutMs: number };
  /** Further runs after a failure, in search of a shorter one. */
  readonly shorteningRuns?: number;
}

export interface Result {
  readonly runs: number;
  /** The random runs that have passed, also before the search has started again. */
  readonly randomRuns: number;
  readonly steps: number;
  /** All runs with at most this many preemptions have passed; Infinity if there are no others. */
  readonly bound: number;
  readonly failure?: string;
  /** Whether the failure is a limit of the checker. */
  readonly isInconclusive?: boolean;
  /** For `replay`, if there is a failure. */
  readonly schedule?: string;
  /** Whether any run needed a timer to continue, and whether any had a polling loop. */
  readonly hasNeededTimer: boolean;
  readonly hasPolled: boolean;
  /** The shortest timeout that was too long to expire while a thread could run, or Infinity. */
  readonly longTimeoutUs: number;
  readonly hasStartedWorker: boolean;
  readonly isOutOfMemory: boolean;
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
  /** By the id of a thread, each `await` that it has not come back from. */
  readonly awaits: readonly (readonly Place[])[];
}

interface Failed {
  readonly failure: string;
  readonly moves: Uint8Array;
  readonly isInconclusive: boolean;
}

const MAX_SHORTENING_MS = 1000;
/** How long the search looks for a failure with fewer preemptions than a random one. */
const MAX_SIMPLIFYING_MS = 3000;
const LARGE_SEARCH_MS = 2000;
const RANDOM_SHARE = 1 / 3;
/** In turn, for `Pct`. A bug in an event loop may need many tasks out of order. */
const ODDS = [undefined, 16, 6];
/** Of the heap's limit. All steps of all runs stay in memory. */
const MAX_HEAP_SHARE = 0.7;
const HEAP_CHECK_STEPS = 50_000;

export function check<Library, Data>(
  bundle: Bundle,
  scenario: Scenario<Library, Data>,
  budget: Budget,
): Promise<Result> {
  const deadline = performance.now() + (budget.required?.timeoutMs ?? Number.POSITIVE_INFINITY);
  // Stack traces take time, but packages read them to find their caller.
  return simulating(bundle.run ? Error.stackTraceLimit : 0, async () => {
    // Each thread makes all states larger, so the search starts again when it needs one more.
    for (let workers = 0, randomRuns = 0; ; workers++) {
      const checker = new Checker(bundle, scenario as Scenario, workers, deadline);
      const result = await checker.search(budget);
      randomRuns += result.randomRuns;
      if (!checker.lacksWorker || workers === maxWorkers(scenario as Scenario)) return { ...result, randomRuns };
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
  #deadline: number;
  #runs = 0;
  #randomRuns = 0;
  #bound = -1;
  #isOutOfMemory = false;
  #heapCheckedAt = 0;

  constructor(bundle: Bundle, scenario: Scenario, workers: number, deadline = Number.POSITIVE_INFINITY) {
    this.#deadline = deadline;
    this.#bundle = bundle;
    this.#scenario = scenario;
    this.#scheduler = new Scheduler(scenario, workers);
    this.#machine = this.#scheduler.machine;
    this.#runner = new ThreadRunner(bundle, scenario, this.#machine);
  }

  get lacksWorker(): boolean {
    return this.#machine.lacksWorker;
  }

  async search(budget: Budget): Promise<Result> {
    const failed = await this.#findFailure(budget);
    const { steps, hasNeededTimer, hasPolled, timeouts, conflicts } = this.#scheduler;
    return {
      runs: this.#runs,
      randomRuns: this.#randomRuns,
      steps,
      bound: this.#bound,
      hasNeededTimer,
      hasPolled,
      longTimeoutUs: timeouts.longTimeoutUs,
      hasStartedWorker: this.#machine.threads.some(({ isWorker }) => isWorker),
      isOutOfMemory: this.#isOutOfMemory,
      isAnyShared: conflicts.isAnyShared,
      untried: [...this.#machine.untried],
      ...(failed && {
        failure: failed.failure,
        isInconclusive: failed.isInconclusive,
        schedule: scheduleText(packed(failed.moves), this.#bundle.identity),
      }),
    };
  }

  async #findFailure(budget: Budget): Promise<Failed | undefined> {
    const { seed, randomRuns, firstRandomRuns = 0 } = budget;
    const now = performance.now();
    const features = this.#scenario.features?.names.size;
    const sampler = new Sampler(this.#machine.threads.length, createRandom(seed + 1), ODDS);
    const first = await this.#sample(sampler, firstRandomRuns, now + RANDOM_SHARE * (this.#deadline - now));
    if (this.lacksWorker || features !== this.#scenario.features?.names.size) return first;
    // A random run may exceed a limit only because it is unfair to a thread. The search decides that.
    if (first && !this.#machine.isInconclusive) {
      this.#deadline = Math.min(this.#deadline, performance.now() + MAX_SIMPLIFYING_MS);
      const simpler = await this.#searchBounded(budget);
      this.#machine.lacksWorker = false;
      return simpler && !simpler.isInconclusive ? simpler : first;
    }
    const failed = await this.#searchBounded(budget, sampler);
    if (failed || this.#bound === Number.POSITIVE_INFINITY) return failed;
    if (first && this.#bound < (budget.required?.bound ?? -1)) return first;
    return this.#sample(new Sampler(this.#machine.threads.length, createRandom(seed)), randomRuns, this.#deadline);
  }

  async #searchBounded(
    { searchRuns, randomRuns, required, shorteningRuns = 0 }: Budget,
    sampler?: Sampler,
  ): Promise<Failed | undefined> {
    const startedAt = performance.now();
    let randomMs = 0;
    // A large process seldom completes its search. Other scenarios need the time for it.
    let randomRunsLeft = this.#scenario.isProcess ? Number.POSITIVE_INFINITY : randomRuns;
    let search = new BoundedSearch(0);
    let from: Snapshot | undefined;
    for (let runs = 0; runs < searchRuns || this.#bound < (required?.bound ?? -1); runs++) {
      const failure = await this.#run(search, from);
      if (failure !== undefined) return this.#shortest(failure, search, shorteningRuns);
      if (this.#isSpent()) break;
      from = search.backtrack();
      if (!from) {
        if (!this.#scheduler.learn()) this.#bound = search.hasSkipped ? this.#bound + 1 : Number.POSITIVE_INFINITY;
        if (this.#bound === Number.POSITIVE_INFINITY) break;
        search = new BoundedSearch(this.#bound + 1);
      }
      const now = performance.now();
      const isLarge = now - startedAt > LARGE_SEARCH_MS && this.#bound < (required?.bound ?? -1);
      if (!sampler || !isLarge || randomRunsLeft === 0 || randomMs > RANDOM_SHARE * (now - startedAt)) continue;
      const moves = this.#scheduler.moves.slice();
      const failed = await this.#runRandomly(sampler);
      if (failed && (!failed.isInconclusive || this.lacksWorker)) return failed;
      this.#scheduler.moves = moves; // the search continues from a prefix of them
      randomRunsLeft--;
      randomMs += performance.now() - now;
    }
    return undefined;
  }

  async #sample(sampler: Sampler, runs: number, deadline: number): Promise<Failed | undefined> {
    for (let i = 0; i < runs && performance.now() < deadline && !this.#isSpent(); i++) {
      this.#scheduler.learn();
      const failed = await this.#runRandomly(sampler);
      const isOnlyRun = !sampler.hasChoices && !this.#scheduler.learn();
      if (failed || isOnlyRun) return failed;
    }
    return undefined;
  }

  async #runRandomly(sampler: Sampler): Promise<Failed | undefined> {
    const failure = await this.#run(sampler.next());
    if (this.#scheduler.isComplete) this.#randomRuns++;
    return failure === undefined ? undefined : this.#failed(failure);
  }

  #failed(failure: string): Failed {
    return { failure, moves: this.#scheduler.moves.slice(), isInconclusive: this.#machine.isInconclusive };
  }

  #isSpent(): boolean {
    if (this.#deadline === Number.POSITIVE_INFINITY) return false;
    if (this.#scheduler.steps > this.#heapCheckedAt + HEAP_CHECK_STEPS) {
      const heap = getHeapStatistics();
      this.#heapCheckedAt = this.#scheduler.steps;
      this.#isOutOfMemory ||= heap.used_heap_size + heap.external_memory > MAX_HEAP_SHARE * heap.heap_size_limit;
    }
    return this.#isOutOfMemory || performance.now() >= this.#deadline;
  }

  /** Continues a search that has just failed, and returns the failure with the fewest moves. */
  async #shortest(failure: string, search: BoundedSearch, runs: number): Promise<Failed> {
    let shortest = this.#failed(failure);
    if (this.#machine.isInconclusive) return shortest;
    const deadline = performance.now() + MAX_SHORTENING_MS;
    for (let from = search.backtrack(); from && runs-- > 0 && performance.now() < deadline; from = search.backtrack()) {
      const other = await this.#run(search, from);
      const { moves } = this.#scheduler;
      if (other !== undefined && !this.#machine.isInconclusive && moves.length < shortest.moves.length)
        shortest = this.#failed(other);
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
    this.#scheduler.unheard.isEnabled = false;
    const failure = await this.#run(replaying(unpacked(path)));
    const origins = new Map<Step, Origin>();
    const awaits = this.#machine.threads.map((): Place[] => []);
    for (const thread of this.#machine.threads) {
      let marks: Mark[] = [];
      const pending = pendingAwaits();
      const locate = (step: Step): void => {
        const { thrown, lastIndex } = running();
        const stack = String((thrown instanceof Error ? thrown : new Error()).stack);
        marks = [];
        origins.set(step, { places: this.#bundle.placesIn(stack), index: lastIndex, marks });
        if (step === path.at(-1)) awaits[thread.id] = pending.frames().flatMap((frame) => this.#bundle.placesIn(frame));
      };
      const path = (thread.next ?? thread.last)?.path() ?? [];
      const responder = repeating(path, undefined, () => undefined, locate);
      if (path.length > 1) await this.#runner.execute(thread, responder, (mark) => marks.push(mark));
      pending.stop();
    }
    return { failure, isOutOfTimeouts: this.#scheduler.isOutOfTimeouts, log, machine: this.#machine, origins, awaits };
  }

  /** Returns the failure, if there is one. */
  async #run(strategy: Strategy, from?: Snapshot): Promise<string | undefined> {
    const scheduler = this.#scheduler;
    scheduler.begin(strategy, from);
    this.#runs++;
    for (let thread = scheduler.advance(); thread && !this.#isSpent(); ) thread = await this.#extend(thread);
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
