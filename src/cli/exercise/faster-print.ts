/** The table and the verdict of `exercise ID --faster`. */
import { CURRENT, FIRST, shareOfTarget } from '../../course/challenge/lab.ts';
import { challengeCommand } from '../../course/challenge/plan.ts';
import { challengeVerdict, hasNothingToGain, verdictSentence } from '../../course/challenge/verdict.ts';
import type { Challenge } from '../../course/exercise.ts';
import { CI, formatInterval, percent, times } from '../../io/quantity.ts';
import { overviewCaption, renderOverviewTable } from '../../report/terminal/overview-table.ts';
import { disturbedCases } from '../../results/caveats/disturbance.ts';
import { isSimulated } from '../../results/caveats/model-error.ts';
import { noiseFloor } from '../../results/caveats/noise-floor.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { shownTables } from '../../results/values/overview-table.ts';
import { failureOf } from '../../results/values/value.ts';
import { EXIT } from '../terminal/failure.ts';
import { paragraph, type TextOutput } from '../terminal/output-text.ts';

const CODES = { met: EXIT.done, missed: EXIT.regression, inconclusive: EXIT.inconclusive } as const;

/** Any built-in machine would do. The handouts name this one. */
const OFFERED_MACHINE = 'xeon-2s';

/** @returns the exit code, which depends only on the current answer. */
export function printChallenge(output: TextOutput, record: LabResult, id: string, challenge: Challenge): number {
  const { target } = challenge;
  output.line();
  const failed = record.cells.filter((cell) => failureOf(cell) !== null);
  const wrong = failed.find(
    ({ subject, checks, error }) => subject === CURRENT && (!checks.invariantsHeld || error !== undefined),
  );
  if (wrong) {
    paragraph(output, `No speed is shown, because your answer failed in the benchmark: ${failureOf(wrong)}`, 'red');
    return EXIT.incorrect;
  }
  if (record.request?.machine) paragraph(output, `The simulated machine ${record.request.machine}:\n`);
  for (const table of shownTables(record)) {
    output.line(renderOverviewTable(table, output));
    paragraph(output, `${overviewCaption(table, output.columns)}\n`, 'dim');
  }
  for (const cell of failed) paragraph(output, `${cell.subject} has no result: ${failureOf(cell)}`, 'yellow');

  const share = shareOfTarget(record, target);
  if (share === undefined) {
    paragraph(output, `Your current answer could not be compared with ${target}. Run the command again.`, 'bold');
    return EXIT.inconclusive;
  }
  const verdict = challengeVerdict(record, share);
  const shares = { current: share, first: shareOfTarget(record, target, FIRST) };
  paragraph(output, `${verdictSentence(record, shares, target)}.`, 'bold');
  if (hasNothingToGain(record, shares)) {
    if (!isSimulated(record)) printOffer(output, id);
    return CODES[verdict];
  }
  if (share.low !== null && !isSimulated(record))
    paragraph(output, `${CI} within this run: ${formatInterval(share, { format: times })}.`);
  if (verdict === 'inconclusive') paragraph(output, remedyFor(record));
  return CODES[verdict];
}

function printOffer(output: TextOutput, id: string): void {
  paragraph(output, 'Try the challenge on a simulated machine:');
  output.line(`  ${challengeCommand(id, OFFERED_MACHINE)}`);
}

function remedyFor(record: LabResult): string {
  if (isSimulated(record)) return 'That is too close to the target. Make your answer faster.';
  if (disturbedCases(record).length > 0)
    return 'The machine was busy. Close other programs, and run the command again.';
  const floor = percent(noiseFloor(record).ratio);
  return `The whole interval must clear the target by the noise floor of ${floor}. Run the command again, or make your answer faster.`;
}
