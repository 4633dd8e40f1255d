/** The program behind a counterexample. It has functions, so it cannot be part of an outcome, which travels between threads. */
import type { Failure } from '../../check/explore/exploration.ts';
import type { Planned } from '../../check/plan.ts';
import type { Sources } from '../../check/program.ts';
import type { Story } from '../exercise.ts';

export interface Origin {
  readonly planned: Pick<Planned, 'program' | 'spurious' | 'crashes'>;
  readonly sources: Sources;
  /** A watcher or a script of the grader has checked rules that the program does not state. */
  readonly isWatched?: boolean | undefined;
  /** With all of its steps, also those that the story leaves out. */
  readonly failure: Failure;
}

export const ORIGINS: WeakMap<Story, Origin> = new WeakMap();
