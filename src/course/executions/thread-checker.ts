/** Checks programs on an algorithm whose design is the learner's, so that the number of its states is unknown. */
import { bothInside } from '../../check/explore/both-inside.ts';
import { compileProgram } from '../../check/explore/compile/compile.ts';
import type { Failure } from '../../check/explore/exploration.ts';
import { explore } from '../../check/explore/explore.ts';
import { placeRegions } from '../../check/explore/layout.ts';
import { Machine } from '../../check/explore/machine.ts';
import { traceOf } from '../../check/explore/trace.ts';
import { monitorOf } from '../../check/linearizable/monitor.ts';
import type { Program, Sources } from '../../check/program.ts';
import type { Words } from '../../contract.ts';
import type { FoundSubject } from '../../kernel/registry.ts';
import { createRandom, type Random } from '../../stats/random.ts';
import type { Effort } from '../exercise.ts';
import { planned, type SmallProgram } from '../stages/interleavings.ts';
import { sourcesOf } from '../subject-rungs.ts';
import { Execution, Violation, type Watcher } from './execution.ts';
import { nearWraparounds } from './wraparound.ts';

/** Counts, not times, so that no verdict depends on the machine. `--thorough` multiplies them. */
const MAX_STATES = 100_000;
const MAX_SAMPLED_STEPS = 1_000_000;
const RUNS_INSTEAD_OF_ALL = 2_000;
const RUNS_PER_WRAPAROUND = 4;
const THOROUGH = 10;
/** Further runs after a failure, in search of a shorter one. */
const SHRINKING_RUNS = 100;
/** A longer counterexample takes too long to shrink. */
const MAX_SHRUNK_STEPS = 500;

/** A counterexample that ends a stage. */
export class Counterexample extends Error {
  readonly failure: Failure;
  readonly program: Program;
  /** The situation in which it occurs, as a sentence; may be empty. */
  readonly situation: string;
  /** Threads were allowed to wake spuriously. */
  readonly spurious: boolean;
  /** As in `Origin`. */
  readonly isWatched: boolean;

  constructor(failure: Failure, program: Program, { situation = '', spurious = false, isWatched = false }) {
    super(failure.sentence);
    this.failure = failure;
    this.program = program;
    this.situation = situation;
    this.spurious = spurious;
    this.isWatched = isWatched;
  }
}

/** Each method throws a Counterexample if the program fails. */
export class ThreadChecker {
  readonly #subject: FoundSubject;
  readonly #sources: Sources;
  readonly #maxPolls: number;
  readonly #factor: number;
  readonly #random: Random = createRandom(1);

  constructor(subject: FoundSubject, effort: Effort, maxPolls: number) {
    this.#subject = subject;
    this.#sources = sourcesOf(subject.path);
    this.#maxPolls = maxPolls;
    this.#factor = effort === 'thorough' ? THOROUGH : 1;
  }

  /** Checks all interleavings, or random ones if there are too many states, as when a spin loop counts its rounds. */
  explore(small: SmallProgram): void {
    const { program, lockFree = false, spurious = false } = planned(this.#subject, small);
    const limits = { states: this.#factor * MAX_STATES, seconds: Number.POSITIVE_INFINITY };
    const search = (races: boolean): Failure | 'passes' | 'too large' => {
      const options = { ...limits, strategy: 'exhaustive', sources: this.#sources, lockFree, spurious, races } as const;
      const { failure, verdict } = explore(program, { ...options, asFound: true });
      if (!failure || failure.kind === 'too-many-steps') return verdict === 'exhaustive' ? 'passes' : 'too large';
      return failure.steps.length > MAX_SHRUNK_STEPS ? failure : (explore(program, options).failure ?? failure);
    };
    const found = search(true);
    if (found === 'too large') this.sample(small, RUNS_INSTEAD_OF_ALL);
    if (typeof found === 'string') return;
    // A wrong result explains more than the data race that precedes it.
    const wrong = found.kind === 'race' ? search(false) : found;
    throw new Counterexample(typeof wrong === 'string' ? found : wrong, program, { spurious });
  }

  /** Checks `runs` random interleavings of up to eight threads, each observed by a new watcher. */
  sample(small: SmallProgram, runs: number, watcher?: () => Watcher): void {
    const machine = this.#machines(small)();
    this.#sample(machine, this.#factor * runs, this.#factor * MAX_SAMPLED_STEPS, watcher);
  }

  /**
   * Checks random interleavings wherever repetitions of the program take a counter past a power of two.
   *
   * @param situation - says how far the program has come after so many repetitions.
   * @param schedule - runs one repetition to its end. Only counters that grow under this schedule are found.
   */
  sampleWraparounds(
    small: SmallProgram,
    situation: (repetitions: number) => string,
    watcher?: () => Watcher,
    schedule = (execution: Execution): void => execution.runInTurn(),
  ): void {
    const machineWith = this.#machines(small);
    const words = machineWith().program.regions.words.initial.slice();
    let said = '';
    const use = (): void => {
      const machine = machineWith(words.slice());
      reported(() => schedule(new Execution(machine, this.#maxPolls)), said);
      words.set(machine.state.subarray(0, words.length));
    };
    for (const repetitions of nearWraparounds(words, use)) {
      said = situation(repetitions);
      const runs = this.#factor * RUNS_PER_WRAPAROUND;
      this.#sample(machineWith(words.slice()), runs, Number.POSITIVE_INFINITY, watcher, said);
    }
  }

  /** Lets `schedule` run the threads, once for each of its `cases`. */
  script<Case>(small: SmallProgram, cases: Iterable<Case>, schedule: (execution: Execution, one: Case) => void): void {
    const machine = this.#machines(small)();
    for (const one of cases) reported(() => schedule(new Execution(machine, this.#maxPolls), one));
  }

  #sample(machine: Machine, runs: number, maxSteps: number, watcher?: () => Watcher, situation = ''): void {
    let shortest: Violation | undefined;
    let [lastRun, steps] = [runs, 0];
    for (let run = 0; run < lastRun && steps < maxSteps; run++)
      try {
        const execution = new Execution(machine, this.#maxPolls, watcher?.());
        execution.runAtRandom(this.#random);
        steps += execution.path.length;
      } catch (error) {
        if (!(error instanceof Violation)) throw error;
        steps += error.path.length;
        if (!shortest) lastRun = error.path.length > 10 * MAX_SHRUNK_STEPS ? run : run + SHRINKING_RUNS;
        if (!shortest || error.path.length < shortest.path.length) shortest = error;
      }
    if (shortest) throw counterexampleOf(shortest, situation);
  }

  /** Compiles the program once, for machines that differ in the initial content of `words`. */
  #machines(small: SmallProgram): (words?: Words) => Machine {
    const { program } = planned(this.#subject, small);
    const { threads } = compileProgram(program, placeRegions(program).regions, this.#sources);
    const monitor = program.model ? monitorOf(program.model, program.threads) : null;
    return (initial = program.regions.words.initial) => {
      const regions = { ...program.regions, words: { ...program.regions.words, initial } };
      const options = { races: true, spurious: false, crashes: 0, keepsResults: false };
      return new Machine({ ...program, regions }, threads, monitor, options);
    };
  }
}

function reported(run: () => void, situation = ''): void {
  try {
    run();
  } catch (error) {
    throw error instanceof Violation ? counterexampleOf(error, situation) : error;
  }
}

function counterexampleOf({ machine, path, fault }: Violation, situation: string): Counterexample {
  const failure =
    fault.kind === 'race' ? traceOf(machine, bothInside(machine, path), '') : traceOf(machine, path, '', fault);
  return new Counterexample(failure, machine.program, { situation, isWatched: true });
}
