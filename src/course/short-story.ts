/** Leaves out of a failing execution what explains nothing. */
import type { Failure, TraceStep } from '../check/explore/exploration.ts';
import { OP } from '../check/explore/thread-code.ts';
import { type Call, type Program, resultText } from '../check/program.ts';

/**
 * @param untold - names of words that are constant, or one thread's own: steps on them only make the story longer.
 * @param takeSelf - names of the operations whose last parameter is `self`, the caller's index.
 */
export function shortened(failure: Failure, untold: readonly string[], takeSelf: readonly string[] = []): Failure {
  const writes = failure.steps.filter(({ op, before, after }) => op === OP.WRITE || before !== after);
  const isDull = ({ thread, word, op }: TraceStep): boolean => {
    const writers = new Set(writes.filter((write) => write.word === word).map((write) => write.thread));
    return untold.includes(word ?? '') || (op === OP.READ && writers.size === 1 && writers.has(thread));
  };
  const shown: TraceStep[] = [];
  /** Where a step is now. */
  const places = new Map<number, number>();
  const moved = (at: number | null): number | null => places.get(at ?? -1) ?? null;
  /** By thread: the call that has begun with a step left out. */
  const begun = new Map<number, Call>();
  const polls = repeatedPolls(failure.steps);
  for (const [at, step] of failure.steps.entries()) {
    const { thread, returned, readsFrom, wokenBy } = step;
    if (step.begins)
      begun.set(thread, takeSelf.includes(step.begins.name) ? withoutSelf(step.begins, thread) : step.begins);
    if ((polls.has(at) || isDull(step)) && returned.length === 0 && !failure.culprits.includes(at)) continue;
    places.set(at, shown.length);
    const begins = begun.get(thread) ?? null;
    shown.push({ ...step, begins, readsFrom: moved(readsFrom), wokenBy: moved(wokenBy) });
    begun.delete(thread);
  }
  return { ...failure, steps: shown, culprits: failure.culprits.map((at) => places.get(at) as number) };
}

/** The model checker gives a call without a result the value 0, which a learner would take for that of its last step. */
export function withoutResultsOf(
  names: readonly string[],
  program: Program,
  failure: Failure,
): { program: Program; failure: Failure } {
  const textOf = (call: Call, result: number): string =>
    names.includes(call.name) ? '' : resultText(program, call, result);
  const steps = failure.steps.map((step) => ({
    ...step,
    returned: step.returned.map((done) => ({ ...done, text: textOf(done.call, done.result) })),
  }));
  return { program: { ...program, resultText: textOf }, failure: { ...failure, steps } };
}

/** The column shows the thread's index. The only producer and the only consumer of a ring both have the index 0. */
function withoutSelf(call: Call, thread: number): Call {
  const self = call.args.at(-1);
  return self === thread || self === 0 ? { ...call, args: call.args.slice(0, -1) } : call;
}

/** The indexes of steps that repeat what their thread has just seen: it spins. */
function repeatedPolls(steps: readonly TraceStep[]): Set<number> {
  const seen = new Map<number, Set<string>>();
  const repeated = new Set<number>();
  for (const [at, { thread, site, word, before, after, begins, sleeps }] of steps.entries()) {
    if (begins || sleeps || before !== after) seen.delete(thread);
    const own = seen.get(thread) ?? new Set();
    const poll = [site?.line, site?.column, word, before, after].join();
    if (own.has(poll)) repeated.add(at);
    seen.set(thread, own.add(poll));
  }
  return repeated;
}
