/** `exercise ID --threads`: runs a node program that has passed on real threads, and prints what was measured. */
import { LOAD_WINDOW_MS } from '../../course/busy-machine.ts';
import type { OnThreads } from '../../course/exercise.ts';
import type { FoundExercise } from '../../course/find.ts';
import { runIsolatedOnThreads } from '../../course/grade/file-process.ts';
import { runOnRealThreads } from '../../course/run-on-threads.ts';
import { significant } from '../../io/quantity.ts';
import { table } from '../../io/table.ts';
import { sampleOtherLoad } from '../../machine/environment/other-load.ts';
import { loadWarning } from '../../machine/environment/warnings.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { paint, paragraph, type TextOutput } from '../terminal/output-text.ts';

/** @throws UsageError if the exercise declares no run on threads. */
export function threadsOf({ exercise }: FoundExercise): OnThreads {
  if (exercise.threads) return exercise.threads;
  const reason =
    exercise.writes === 'subject'
      ? 'is about shared memory. Its handout shows how to run it on real threads'
      : 'runs only in the simulator';
  throw new UsageError(
    `--threads runs complete node programs, but exercise ${exercise.id} ${reason}. Leave out --threads.`,
  );
}

/** @param isIsolated - the file may be a student's. @returns the exit code. */
export async function runExerciseOnThreads(
  output: TextOutput,
  found: FoundExercise,
  path: string,
  isIsolated = false,
): Promise<number> {
  const { property } = threadsOf(found);
  output.line();
  output.line(paint(output, 'bold', 'On real threads'));
  const busy = loadWarning(Math.round(100 * ((await sampleOtherLoad(undefined, LOAD_WINDOW_MS)) ?? 0)));
  if (busy) paragraph(output, `${busy.message} Times may be far too long, and timeouts may expire.`, 'yellow');
  const result = await (isIsolated ? runIsolatedOnThreads : runOnRealThreads)(found, path);
  if ('isFault' in result) {
    const { isFault, message } = result;
    paragraph(output, isFault ? message : `Inconclusive: ${message}`, isFault ? 'red' : 'yellow');
    return isFault ? EXIT.incorrect : EXIT.inconclusive;
  }
  const { outcome, threads, isOversubscribed } = result;
  paragraph(
    output,
    isOversubscribed
      ? `Oversubscribed: the ${threads} nodes have a thread each, but share CPUs, so the times include waiting for a CPU.`
      : `Not oversubscribed: the ${threads} nodes have a thread each, and there are enough CPUs for them.`,
  );
  if (outcome.verdict !== 'pass') {
    const isFailure = outcome.verdict === 'fail';
    paragraph(output, `${isFailure ? 'Violated' : 'Inconclusive'}: ${property}`, isFailure ? 'red' : 'yellow');
    paragraph(output, outcome.sentence);
    return isFailure ? EXIT.incorrect : EXIT.inconclusive;
  }
  paragraph(output, `Held: ${property}`, 'green');
  const text = (value: number): string => (Number.isInteger(value) ? value.toLocaleString('en') : significant(value));
  const rows = Object.entries(outcome.costs ?? {}).map(([what, value]) => [what, text(value)]);
  output.line();
  for (const line of table([['measured in one run', 'yours'], ...rows], { columns: output.columns })) output.line(line);
  return EXIT.done;
}
