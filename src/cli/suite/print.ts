/** What a suite prints before and after measuring. */

import { commandLine } from '../../io/command-line.ts';
import { counted } from '../../io/counted.ts';
import { duration } from '../../io/quantity.ts';
import { shellWord } from '../../io/shell-word.ts';
import { table } from '../../io/table.ts';
import { leadSentence, titleOf } from '../../report/page/lead.ts';
import { shareableSuite } from '../../report/page/shareable.ts';
import { suiteNotices, suiteWarnings } from '../../report/page/suite/notices.ts';
import { warningText } from '../../report/page/warnings.ts';
import type { AnyRun } from '../../results/format/schema.ts';
import type { SuiteResult } from '../../results/format/suite-result.ts';
import { BASIC_COSTS_TITLE, basicCostsIn } from '../../results/values/basic-costs.ts';
import { printCheckpoint, printTitle, roughly } from '../lab/print.ts';
import type { Saved } from '../lab/save.ts';
import { toCaller } from '../terminal/caller-folder.ts';
import type { Output } from '../terminal/output.ts';
import { paragraph } from '../terminal/output-text.ts';
import type { PreparedLab } from './measure.ts';
import type { SuiteRequest } from './request.ts';

export function secondsOf(labs: readonly PreparedLab[]): number {
  return Math.round(labs.reduce((sum, { seconds }) => sum + seconds, 0));
}

export function printPlan(output: Output, labs: readonly PreparedLab[], { seed, runs }: SuiteRequest): void {
  printTitle(output, 'Suite', labs[0]);
  const repeats = runs > 1 ? ` ${runs} times` : '';
  const time = roughly(runs * secondsOf(labs));
  paragraph(output, `Running ${counted(labs.length, 'lab')}${repeats} takes about ${time} (seed ${seed}).`, 'dim');
  output.line();
}

export function printAnswers(output: Output, suite: SuiteResult): void {
  const warnings = suiteWarnings(suite).map(warningText);
  for (const text of [...warnings, ...suiteNotices(suite)]) {
    output.line();
    paragraph(output, text);
  }
  printBasicCosts(output, suite);
  for (const record of suite.runs) {
    output.line();
    paragraph(output, titleOf(record), 'bold');
    paragraph(output, leadSentence(record));
  }
  output.line();
}

function printBasicCosts(output: Output, { runs }: SuiteResult): void {
  const rows = basicCostsIn(runs).map(({ name, ns, method }) => [name, duration(ns), method]);
  if (rows.length === 0) return;
  output.line();
  paragraph(output, `${BASIC_COSTS_TITLE}: time per operation, in WebAssembly`, 'bold');
  for (const line of table(rows, { columns: output.columns, indent: 2, wrapLast: true })) output.line(line);
}

export function printSuiteEvent(output: Output, whole: SuiteResult<AnyRun>, { result }: Pick<Saved, 'result'>): void {
  const suite = shareableSuite(whole);
  output.event('suite', { file: result ?? null, notMeasured: suite.notMeasured, suite });
}

export function printPaths(output: Output, { result, checkpoint, report, notice }: Saved): void {
  if (checkpoint) printCheckpoint(output, checkpoint);
  if (report) output.line(`Summary:      ${toCaller(report)}`);
  if (result) output.line(`File to send: ${toCaller(result)}`);
  if (result) output.line(`Compare:      ${commandLine('compare', `${shellWord(toCaller(result))} OTHER.json`)}`);
  if (notice) paragraph(output, notice);
}
