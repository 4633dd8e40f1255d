/** The end of a lab's screen: its findings with their causes, and what to use in a program. */

import { percent } from '../../io/quantity.ts';
import { printable } from '../../io/text-width.ts';
import { FirstMention } from '../../report/page/first-mention.ts';
import { headlineIsFinding, isDecided, leadOf } from '../../report/page/lead.ts';
import { disturbanceNotice } from '../../results/caveats/disturbance-notice.ts';
import { isSimulated } from '../../results/caveats/model-error.ts';
import { noiseFloor } from '../../results/caveats/noise-floor.ts';
import type { Advice, Figure, Finding, LabResult, Overview } from '../../results/format/schema.ts';
import { outcomeOf, recommendedId } from '../../results/text/advice-text.ts';
import { otherDistanceRatio } from '../../results/text/distance-text.ts';
import { findingInterval, withInterval } from '../../results/text/interval-scope.ts';
import { undecidedOf } from '../../results/text/undecided.ts';
import { adviceSentence, cellsOf } from '../../results/text/words.ts';
import { directionBeyond, directionOf } from '../../results/values/contest.ts';
import type { Output } from '../terminal/output.ts';
import { item, printIndented, printProse } from './prose.ts';

/** @param isWhole - it also has the details that a default screen leaves to the report. */
export function printAnswer(output: Output, record: LabResult, isWhole: boolean): void {
  const { sentence, advice, answer } = leadOf(record);
  output.line();
  const notice = disturbanceNotice(record);
  if (notice !== null) {
    printProse(output, notice, 'yellow');
    output.line();
  }
  if (record.overview && isDecided(record)) {
    const { choice, findings } = record.overview;
    const isOnlyChoice = findings.length === 0 && headlineIsFinding(record);
    // The choice is printed below, and the first finding with its interval and its cause.
    if (!headlineIsFinding(record)) printProse(output, sentence, 'bold');
    for (const finding of findings) printFinding(output, record, finding, isWhole);
    if (findings.length > 0 && onlyComparesRows(record)) return;
    if (choice !== undefined && !isOnlyChoice) output.line();
    if (choice !== undefined) printChoice(output, choice, isWhole);
    // Without a choice, the code is that of the fastest row, or of the library's object that no row clearly beats.
    if (choice || answer?.code === undefined) return;
    if (directionOf(record, findings[0].figure) === 'unclear' && !recommendsObject(record)) return;
  } else printProse(output, sentence, 'bold');
  const { note, code } = answer ?? (advice && recommendedId(advice) === advice.use[0] ? advice : {});
  // A lab's own note weighs the other situations. A sweep's sentence lacks only what its winners risk.
  const isNews = (one: Advice): boolean =>
    answer === undefined || (one.gain !== null && outcomeOf(one.gain) === 'faster');
  const others =
    answer?.note || isDecided(record) ? [] : (record.advice ?? []).filter((one) => one !== advice && isNews(one));
  const stated = record.overview?.findings.flatMap(({ sentence, cause = '' }) => [sentence, cause]) ?? [];
  const first = new FirstMention([]);
  for (const text of stated) first.unsaid(text);
  const unsaid = note?.split('\n').map((text) => first.unsaid(text)) ?? [];
  for (const text of unsaid.filter(Boolean)) item(output, '·', text);
  for (const one of others)
    item(output, '·', adviceSentence({ ...one, note: first.unsaid(one.note ?? '') }, cellsOf(record)));
  // A finding that compares two rows does not say which of them the code is for.
  if (code !== undefined && record.overview?.findings.length) output.line('In your own program, use:');
  printCode(output, code);
}

function recommendsObject(record: LabResult): boolean {
  const names = (record.advice ?? []).map((advice) => cellsOf(record).get(recommendedId(advice))?.subject);
  return record.subjects.some(({ name, facts }) => facts.object && names.includes(name));
}

/** A user who names or adds rows, without a workload, has not asked what to use in a program. */
function onlyComparesRows({ request, subjects }: LabResult): boolean {
  if (request === undefined || Object.keys(request.workload?.values ?? {}).length > 0) return false;
  const { subjects: named, mine = [] } = request.choice;
  return named !== null || mine.length > 0 || subjects.some(({ facts }) => facts.peer === 'adapter');
}

function printFinding(output: Output, record: LabResult, finding: Finding, isWhole: boolean): void {
  const { cause, figure } = finding;
  const isFirst = finding === record.overview?.findings[0];
  const isHeadline = isFirst && headlineIsFinding(record);
  const sentence = isHeadline ? leadOf(record).sentence : finding.sentence;
  const hasInterval = isFirst || directionOf(record, figure) === 'unclear';
  const text = hasInterval && !isWhole ? withInterval(sentence, figure, record) : sentence;
  printProse(output, text, isHeadline ? 'bold' : undefined);

  const scopedInterval = hasInterval && isWhole ? findingInterval(finding, record) : '';
  if (scopedInterval !== '') printIndented(output, `(${scopedInterval})`);
  if (onlyComparesRows(record) && isWithinNoiseFloor(record, figure))
    printIndented(output, `The difference may be within the noise floor of ${percent(noiseFloor(record).ratio)}.`);
  if (cause) printIndented(output, cause);
  const otherRatio = isFirst ? otherDistanceRatio(record) : null;
  if (otherRatio !== null) printIndented(output, otherRatio);
}

/** Such a ratio has no winner, although its interval excludes 1. The sentence about a large one has its own reason. */
function isWithinNoiseFloor(record: LabResult, figure: Figure): boolean {
  if (isSimulated(record) || figure.cells.length < 2 || undecidedOf(figure, cellsOf(record))) return false;
  return directionOf(record, figure) === 'unclear' && directionBeyond(figure, 1) !== 'unclear';
}

function printChoice(output: Output, choice: NonNullable<Overview['choice']>, isWhole: boolean): void {
  const { sentence, alternative, onScreen } = choice;
  const whole = [sentence, alternative?.sentence].filter(Boolean).join(' ');
  printProse(output, isWhole ? whole : (onScreen ?? whole));
  printCode(output, choice.code);
}

/** Not wrapped, so that it can be pasted. */
function printCode(output: Output, code: string | undefined): void {
  for (const line of code?.split('\n') ?? []) output.line(`  ${printable(line)}`);
}
