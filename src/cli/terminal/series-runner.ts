/** Runs series: each run in a process of its own, all of them taking turns. For labs, suites and calibrations. */
import { type EndedRun, takeTurns } from '../../lab/measure/turns.ts';
import { createRandom } from '../../stats/random.ts';
import { argumentsOfRuns } from './arguments.ts';
import { LAUNCHER } from './launcher.ts';
import type { Output } from './output.ts';

export interface Series {
  /** The command of one run. Each run gets a seed of its own. */
  readonly argv: readonly string[];
  /** The Node.js executable. Default: this one. */
  readonly node?: string;
}

export interface EndedSeries<Result> {
  readonly results: readonly Result[];
  /** The runs that ended without a result. Empty after an interrupt, when some may not have begun. */
  readonly lost: readonly EndedRun<Result>[];
}

export async function runInTurns<Result>(
  series: readonly Series[],
  { seed, runs }: { readonly seed: number; readonly runs: number },
  { progress }: Output,
  signal: AbortSignal,
): Promise<EndedSeries<Result>> {
  const calls = series.flatMap(({ argv }) => argumentsOfRuns(argv, seed, runs));
  const nodes = series.flatMap(({ node = process.execPath }) => Array<string>(runs).fill(node));
  const step = progress.bar.bind(progress);
  const ended = await takeTurns<Result>(LAUNCHER, calls, { step }, createRandom(seed), signal, nodes);
  progress.end();
  const results = ended.flatMap(({ result }) => (result === null ? [] : [result]));
  if (signal.aborted) return { results, lost: [] };
  // Passes on the log lines of a user's module.
  for (const { result, stderr } of ended) if (result !== null) process.stderr.write(stderr);
  return { results, lost: ended.filter(({ result }) => result === null) };
}

export function printLostRuns(lost: readonly EndedRun<unknown>[]): void {
  const byCause = Map.groupBy(lost, ({ exitCode, stderr }) => `(exit code ${exitCode ?? 'none'}). ${stderr}`);
  for (const [cause, { length }] of byCause)
    process.stderr.write(`${length === 1 ? 'A run' : `${length} runs`} ended without a result ${cause}`);
}
