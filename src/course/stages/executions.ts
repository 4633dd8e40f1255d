/** A stage for an algorithm that the learner designs. It loads the model checker only when it runs. */
import type { AnySubject } from '../../contract.ts';
import type { ThreadChecker } from '../executions/thread-checker.ts';
import type { Rung, Submission } from '../exercise.ts';
import type { InterleavingStage } from './interleavings.ts';

export interface ExecutionStage<S extends AnySubject> extends Omit<InterleavingStage<S>, 'programs'> {
  /** A thread that makes so many accesses while no other thread runs counts as spinning. Default: 200. */
  readonly maxPolls?: number;
  /** The first call of the checker that finds a counterexample fails the stage. So does a returned sentence. */
  check(checker: ThreadChecker, submission: Submission<S>): unknown;
}

/** Checks small programs in all interleavings, larger ones in random interleavings, and scripted schedules. */
export function executionStage<S extends AnySubject>(stage: ExecutionStage<S>): Rung<S> {
  const { name, property, hidden = [], maxPolls = 200 } = stage;
  return {
    name,
    property,
    async try(submission, { effort }) {
      const { Counterexample, ThreadChecker } = await import('../executions/thread-checker.ts');
      const { failedWith } = await import('../subject-rungs.ts');
      const { withWordNames } = await import('../../kernel/word-names.ts');
      const { path, program: spec } = submission;
      try {
        const sentence = stage.check(new ThreadChecker(withWordNames({ path, spec }), effort, maxPolls), submission);
        return typeof sentence === 'string' ? { verdict: 'fail', sentence } : { verdict: 'pass' };
      } catch (error) {
        if (!(error instanceof Counterexample)) throw error;
        const planned = { program: error.program, ...(error.spurious && { spurious: error.spurious }) };
        const failed = failedWith({ ...error, planned }, path, { ...stage, untold: hidden });
        return { ...failed, sentence: `${failed.sentence} ${error.situation}`.trimEnd() };
      }
    },
  };
}
