/**
 * What an exercise is: the default export of `<id>-<name>/exercise.ts`, which `defineExercise` builds. Beside it lie
 * `solution.ts`, whose holes are what the learner writes, and the handout, `README.md`.
 */
import type { Failure } from '../check/explore/exploration.ts';
import type { Replacement } from '../check/seeded-bug.ts';
import type { AnySubject, Params } from '../contract.ts';
import type { Fault } from '../net/faults.ts';
import type { Trace } from '../net/trace.ts';
import type { FoundPuzzle } from './puzzle.ts';

export interface Exercise<Program = unknown> {
  /** Module and number of the syllabus: '3.1'. */
  readonly id: string;
  readonly title: string;
  /** What the learner writes, in one sentence. */
  readonly task: string;
  /** About how long it takes. */
  readonly minutes: number;
  /** The list of exercises suggests it before the optional ones. Default: whether core-path.ts lists its id. */
  readonly isCore?: boolean;
  /** `program`: ordinary TypeScript without a clock, luck or memory of its own. `subject`: a file in the kernel dialect. */
  readonly writes: 'program' | 'subject';
  /** From the simplest situation to the hardest. Learners see the first one that fails. */
  readonly rungs: readonly Rung<Program>[];
  /**
   * For each piece of the file that works without the others, such as one of three locks, the names of its rungs. With
   * `grade --per-part`, they need only the earlier rungs of their part.
   */
  readonly parts?: readonly (readonly string[])[];
  /** Programs that the learner schedules, step by step, with --play. */
  readonly puzzles?: readonly FoundPuzzle[];
  /** A nudge, the idea, almost the code. */
  readonly hints: readonly string[];
  /** The files of its folder that students get, such as `data/cases.csv`. A link in the handout hands out no other. */
  readonly files?: readonly string[];
  /** Typical mistakes, as changes of the solution. */
  readonly mistakes: readonly Mistake[];
  readonly chart?: LawChart<Program>;
  readonly tables?: readonly Table<Program>[];
  /** For a node program: how `--threads` runs it on real threads. */
  readonly threads?: OnThreads;
  /** For an algorithm that a lab measures: the target of `--faster`. It never affects a score. */
  readonly challenge?: Challenge;
  /** For a file with several algorithms: their descriptors, which `--mine` measures in place of the file's own. */
  variants?(program: Program): readonly AnySubject[];
}

/** The file that is judged: a learner's, the solution, or one with a mistake. */
export interface Submission<Program = unknown> {
  readonly path: string;
  /** Its default export. */
  readonly program: Program;
}

export interface Rung<Program = unknown> {
  readonly name: string;
  /** The property that is judged here, as a sentence. */
  readonly property: string;
  /** How much there is to do, from little to much, so that the first failure is a small one. Default: only 1. */
  readonly sizes?: readonly number[];
  /** Seeds to try with each size. Default: 1, for what does not depend on luck. */
  readonly seeds?: Readonly<Record<Effort, number>>;
  /** The mean cost over all trials may be at most this. */
  readonly budget?: Costs;
  /** What it needs that only Node.js has, such as 'real threads'. The course's page leaves it to the command. */
  readonly needs?: string;
  /** Equal trials give equal outcomes, unless real threads take part. */
  try(submission: Submission<Program>, trial: Trial): Outcome | Promise<Outcome>;
}

export type Effort = 'quick' | 'default' | 'thorough';

export interface Trial {
  readonly size: number;
  readonly seed: number;
  readonly effort: Effort;
}

/** By what is counted, with its unit: `{ 'messages per item': 2.3 }`. */
export type Costs = Readonly<Record<string, number>>;

/** Plain data: it travels between threads. */
export type Outcome = { readonly verdict: 'pass'; readonly costs?: Costs } | Failed;

export interface Failed {
  /** `unknown`: this machine, or the time, does not suffice to judge. Never a pass. */
  readonly verdict: 'fail' | 'unknown';
  /** What happened, with names, numbers and times. */
  readonly sentence: string;
  readonly story?: Story;
  /** The last lines that the program printed outside the story's steps, below their calls. Set by the judge. */
  readonly printed?: readonly string[];
  /** The state at the failure, such as each node's log. */
  readonly state?: FilledTable;
  /** The file broke a rule or broke off, at this line or (`null`) as a whole. Set by the judge. */
  readonly line?: number | null;
  /** The stage has no timeout, so a busy machine cannot have caused this failure. */
  readonly isExact?: true;
}

/** How it came to a failure. */
export type Story =
  /** A run on the simulated network. */
  | {
      readonly kind: 'network';
      readonly nodes: readonly string[];
      readonly trace: Trace;
      readonly faults: readonly Fault[];
    }
  /** Threads that share memory, as the explorer found them. */
  | { readonly kind: 'threads'; readonly failure: Failure };

export interface Mistake {
  readonly name: string;
  /** Applied in this order to the solution. Each text must occur exactly once. */
  readonly replace: readonly Replacement[];
  /** The rung that rejects it. */
  readonly rung: string;
  /** A part of the sentence that it must give. */
  readonly says: string;
}

/** With two threads, the answer is to reach two thirds of the speed of a built-in algorithm. */
export interface Challenge {
  readonly lab: string;
  /** The id of the lab's section whose benchmark loop is measured. */
  readonly section: string;
  /** The name of the built-in algorithm. */
  readonly target: string;
  /** The tunables that select one of the file's algorithms. */
  readonly tunables?: Params;
  /** The table shows this count beside the times. */
  readonly count?: 'handoffs' | 'sleeps';
  /** It stands beside the diagram of the current answer. */
  readonly caption?: string;
  /** A second workload, in which the gain is lost. It gets a column, but no verdict. */
  readonly contrast?: {
    readonly name: string;
    params(cpus: number): Params;
  };
}

export interface OnThreads {
  /** What is checked in that run, as a sentence. */
  readonly property: string;
  /** `sources`: by URL, the JavaScript that the threads run in place of the learner's files. */
  run(file: { readonly path: string; readonly sources: ReadonlyMap<string, string> }): Promise<ThreadResult>;
}

export interface ThreadResult {
  /** The costs of a pass are the measurements. */
  readonly outcome: Outcome;
  readonly threads: number;
  readonly isOversubscribed: boolean;
}

/** A measured curve beside the law that predicts it. */
export interface LawChart<Program = unknown> {
  /** The question that it answers. */
  readonly title: string;
  readonly x: Axis & { readonly values: readonly number[] };
  readonly y: Axis;
  /** "1 / (1 - p)²", and its value. A law with constants of this machine, "a + b/k", fits them to what was measured. */
  readonly law: { readonly text: string; at(x: number, measured: readonly Point[]): number };
  measure(submission: Submission<Program>, x: number): number | Promise<number>;
  /** `measure` times real threads, so that other programs bias it. */
  readonly isTimed?: true;
  /** Up to four other curves, to which the law need not apply, such as something else in the same file. */
  readonly beside?: Curve<Program> | readonly Curve<Program>[];
}

export interface Curve<Program> {
  readonly label: string;
  measure: LawChart<Program>['measure'];
}

/** Results that are no curve, such as the anomalies of each isolation level. It is shown after a pass. */
export interface Table<Program = unknown> {
  /** The question that it answers. */
  readonly title: string;
  readonly head: readonly string[];
  /** `rows` times real threads, so that other programs bias it. */
  readonly isTimed?: true;
  /** The first cell of a row is its name. */
  rows(submission: Submission<Program>): readonly (readonly string[])[] | Promise<readonly (readonly string[])[]>;
}

/** A table as plain data. */
export interface FilledTable extends Pick<Table, 'title' | 'head'> {
  readonly rows: readonly (readonly string[])[];
  /** Why its times may be wrong. */
  readonly warning?: string;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Axis {
  readonly label: string;
  readonly isLogarithmic?: boolean;
}
