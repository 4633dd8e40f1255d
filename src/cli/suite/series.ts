/** `suite --runs`: several suites as one series. Each writes its own file; the answers hold for any of them. */

import { dirname, join } from 'node:path';
import { commandLine } from '../../io/command-line.ts';
import { shellWord } from '../../io/shell-word.ts';
import { concluded } from '../../lab/conclude/concluded.ts';
import { mergeRuns } from '../../lab/conclude/merge-runs.ts';
import { createRunId } from '../../lab/measure/run-id.ts';
import { shareable } from '../../report/page/shareable.ts';
import type { StoredRun } from '../../results/format/schema.ts';
import type { SuiteResult } from '../../results/format/suite-result.ts';
import { labsAtOneDistance } from '../../results/values/trials-at-distance.ts';
import { printRun, printTooFewRuns } from '../lab/series.ts';
import type { Arguments } from '../terminal/arguments.ts';
import { toCaller } from '../terminal/caller-folder.ts';
import { EXIT } from '../terminal/failure.ts';
import { openFile } from '../terminal/open-file.ts';
import type { Output } from '../terminal/output.ts';
import { printLostRuns, runInTurns } from '../terminal/series-runner.ts';
import { printAnswers, printSuiteEvent } from './print.ts';
import type { SuiteRequest } from './request.ts';
import { exitCodeOf } from './save.ts';
import type { SuiteOfSeries } from './turn.ts';

export async function runSeries(
  request: SuiteRequest,
  args: Arguments,
  output: Output,
  signal: AbortSignal,
): Promise<number> {
  const { out } = request;
  output.handleInterrupts('finished labs and cases of all runs');
  const argv = ['suite-turn', '--series', createRunId(), ...args.argv];
  const { results, lost } = await runInTurns<SuiteOfSeries>([{ argv }], request, output, signal);
  for (const { suite, saved } of results) {
    for (const record of suite.runs) output.event('result', { record: shareable(record) });
    printSuiteEvent(output, suite, saved);
  }
  const merged =
    results.length > 0
      ? mergeSuites(
          results.map(({ suite }) => suite),
          request,
        )
      : null;
  try {
    if (merged) printAnswers(output, merged);
    printTooFewRuns(output, results.length);
  } finally {
    for (const [at, { saved }] of results.entries()) printRun(output, at + 1, saved);
  }
  if (merged) output.line(`Compare: ${commandLine('compare', `${shellWord(toCaller(out))} OTHER`)}`);
  if (merged && args.has('open')) openFile(join(dirname(out), 'index.html'));
  await output.flush();
  printLostRuns(lost);
  if (lost.length > 0) return EXIT.incorrect;
  const code = merged ? exitCodeOf(merged) : EXIT.interrupted;
  return code !== EXIT.incorrect && results.some(({ saved }) => saved.error !== undefined) ? EXIT.usage : code;
}

/** A lab that any of them lacks is named as not measured. */
function mergeSuites(suites: readonly SuiteResult<StoredRun>[], { labs }: SuiteRequest): SuiteResult {
  const selected = labsAtOneDistance(suites.flatMap(({ runs }) => runs));
  const runs = labs.flatMap(({ lab, request }) => {
    const own = selected.filter((record) => record.lab.name === lab.name);
    const subjects = request.registry.subjects.map(({ spec }) => spec);
    return own.length > 0 ? concluded(lab, mergeRuns(own), subjects) : [];
  });
  const missing = new Map(suites.flatMap(({ notMeasured }) => notMeasured).map((one) => [one.lab, one]));
  return { ...suites[0], runs, notMeasured: [...missing.values()] };
}
