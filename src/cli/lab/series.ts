/** `--runs`: several runs of a lab as one series. Each writes its own result; the summary holds for any of them. */

import { dirname, join } from 'node:path';
import { concluded, hasFailedAnalysis } from '../../lab/conclude/concluded.ts';
import { mergeRuns } from '../../lab/conclude/merge-runs.ts';
import { planLab } from '../../lab/measure/measure.ts';
import { createRunId } from '../../lab/measure/run-id.ts';
import { type EndedRun, takeTurns } from '../../lab/measure/turns.ts';
import type { LabSpec } from '../../lab/spec.ts';
import { FEWEST_BLOCKS } from '../../results/caveats/doubts.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { createRandom } from '../../stats/random.ts';
import { argumentsOfRuns } from '../terminal/arguments.ts';
import { toCaller } from '../terminal/caller-folder.ts';
import { EXIT } from '../terminal/failure.ts';
import { LAUNCHER } from '../terminal/launcher.ts';
import { openFile } from '../terminal/open-file.ts';
import { Output } from '../terminal/output.ts';
import { paragraph } from '../terminal/output-text.ts';
import { expectedDuration } from './expected-duration.ts';
import { printEnding, printEvidence, printMachine, screenOf } from './print.ts';
import type { LabRequest } from './request.ts';
import { exitCode } from './run.ts';
import type { RunOfSeries } from './turn.ts';

/** @param argv - the arguments of the command, which each run gets too. */
export async function runSeries(lab: LabSpec, request: LabRequest, argv: readonly string[]): Promise<number> {
  const planned = planLab(lab, request);
  const { plan, settings } = planned;
  const seriesId = createRunId();
  const stop = new AbortController();
  const output = new Output(request.json, stop);
  const { runs, seed } = request;
  output.event('start', { lab: lab.name, cells: plan.cells.length, blocks: settings.blocks, seed, runs, seriesId });
  printMachine(output, planned, (await expectedDuration(planned, output.progress)).seconds);
  await request.host.prepare(plan, output.progress); // once for all runs, which find the kernels in the cache

  const calls = argumentsOfRuns(['lab-turn', '--series', seriesId, ...argv], seed, runs);
  const ended = await output.interruptible(
    () => takeTurns<RunOfSeries>(LAUNCHER, calls, output.progress, createRandom(seed), stop.signal),
    'finished cases of all runs',
  );
  output.progress.end();
  // The log lines of a user's module.
  if (!stop.signal.aborted) for (const { result, stderr } of ended) if (result) process.stderr.write(stderr);
  const results = ended.flatMap(({ result }) => result ?? []);
  for (const { record } of results) output.event('result', { record });
  let code: number = stop.signal.aborted ? EXIT.interrupted : EXIT.incorrect;
  const printRuns = (): void => {
    for (const [i, { saved }] of results.entries()) printRun(output, i + 1, saved);
  };
  try {
    let record: LabResult | undefined;
    if (results.length > 0) {
      const merged = mergeRuns(results.map(({ record }) => record));
      const subjects = request.registry.subjects.map(({ spec }) => spec);
      record = concluded(planned.lab, merged, subjects);
      printEvidence(output, record, screenOf(planned.lab, record, request));
      code = exitCode(record, request);
    }
    printTooFewRuns(output, results.length);
    printEnding(output, record, printRuns);
  } catch (error) {
    printRuns();
    throw error;
  }
  const index = join(dirname(request.out), 'index.html');
  if (request.open && results.length > 0) openFile(index);
  await output.flush();

  // An interrupted run that had not begun has no result either.
  if ((!stop.signal.aborted && printLostRuns(ended)) || code === EXIT.incorrect) return EXIT.incorrect;
  const unanalysed = results.filter(({ record }) => hasFailedAnalysis(record));
  for (const { record } of unanalysed)
    process.stderr.write(`Run ${record.runId} has no conclusions: its report says why.\n`);
  return unanalysed.length > 0 || results.some(({ saved }) => saved.error !== undefined) ? EXIT.usage : code;
}

export function printTooFewRuns(output: Output, runs: number): void {
  if (runs < FEWEST_BLOCKS)
    paragraph(
      output,
      `No verdicts within this series: the confidence interval of a ratio needs ${FEWEST_BLOCKS} runs or more.`,
    );
}

/** @returns whether a run ended without a result. */
export function printLostRuns(ended: readonly EndedRun<unknown>[]): boolean {
  const lost = ended.filter(({ result }) => result === null);
  for (const { exitCode, stderr } of lost)
    process.stderr.write(`A run ended without a result (exit code ${exitCode ?? 'none'}). ${stderr}`);
  return lost.length > 0;
}

export function printRun(output: Output, run: number, { result, report, notice, error }: RunOfSeries['saved']): void {
  const path = report ?? result;
  if (path) output.line(`Run ${run}: ${toCaller(path)}`);
  if (notice) paragraph(output, notice);
  if (error) process.stderr.write(`${error}\n`);
}
