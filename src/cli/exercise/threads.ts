/** `exercise ID --threads`: runs a node program that has passed on real threads, and prints what was measured. */
import { realpathSync } from 'node:fs';
import { LOAD_WINDOW_MS } from '../../course/busy-machine.ts';
import type { OnThreads, ThreadResult } from '../../course/exercise.ts';
import { faultIn } from '../../course/fault-in.ts';
import type { FoundExercise } from '../../course/find.ts';
import { sourcesOf } from '../../course/load.ts';
import { significant } from '../../io/quantity.ts';
import { table } from '../../io/table.ts';
import { sampleOtherLoad } from '../../machine/environment/other-load.ts';
import { loadWarning } from '../../machine/environment/warnings.ts';
import { NodeFailed } from '../../net/workers/network.ts';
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

/** @returns the exit code. */
export async function runExerciseOnThreads(output: TextOutput, found: FoundExercise, path: string): Promise<number> {
  const { property, run } = threadsOf(found);
  output.line();
  output.line(paint(output, 'bold', 'On real threads'));
  const busy = loadWarning(Math.round(100 * ((await sampleOtherLoad(undefined, LOAD_WINDOW_MS)) ?? 0)));
  if (busy) paragraph(output, `${busy.message} Times may be far too long, and timeouts may expire.`, 'yellow');
  let result: ThreadResult;
  try {
    result = await run({ path: realpathSync(path), sources: sourcesOf(found, path) }); // sources are by real path
  } catch (error) {
    if (!(error instanceof NodeFailed)) throw error;
    // Without a line of the file, the thread may only have been too slow.
    const fault = faultIn(path, error);
    paragraph(output, fault ? fault.message : `Inconclusive: ${error.message}`, fault ? 'red' : 'yellow');
    return fault ? EXIT.incorrect : EXIT.inconclusive;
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
