/** The terminal output of `npm run stress`. */

import { describe, MIXTURES } from '../../check/stress/configuration.ts';
import { historyWindow } from '../../check/stress/history-window.ts';
import { type LitmusTally, outcomeTotals } from '../../check/stress/litmus/litmus.ts';
import { atMost } from '../../check/stress/rule-of-three.ts';
import { threadNames } from '../../check/stress/sentences.ts';
import type { Stressed, Tally, Violation } from '../../check/stress/stress.ts';
import { counted } from '../../io/counted.ts';
import { table } from '../../io/table.ts';
import { fitWidth } from '../../io/text-width.ts';
import { paint, paragraph, type TextOutput } from '../terminal/output-text.ts';

/** Printed instead of 0 if there was none. */
const NONE = '–';

/** Printed if totals are wrong or a thread itself reported the violation. */
export const NO_CULPRIT = 'No single operation of the recorded history is at fault.';

/** By column. */
const LEGEND: Readonly<Record<string, string>> = {
  recorded: 'Recorded: operations whose history was checked for linearizability.',
  kills: 'Kills: rounds in which a worker was terminated.',
  'failure rate': 'Failure rate: upper limit on the share of rounds that would show a violation (95 % confidence).',
};

/** The progress line. */
export function progressText(tallies: readonly Tally[], litmus: LitmusTally): string {
  const wrong = tallies.reduce((sum, tally) => sum + tally.violations, litmus.wrong === null ? 0 : 1);
  const rounds = counted(roundsOf(tallies, litmus), 'round');
  return `${rounds}, ${amount(operationsOf(tallies), 'operation')}, ${counted(wrong, 'violation')}`;
}

/** The progress line while threads do not return. */
export function quietText(ranks: readonly number[], timeoutMs: number): string {
  return `waiting for ${threadNames(ranks)}, up to ${timeoutMs / 1000} s`;
}

export function printStressed(
  output: TextOutput,
  { tallies, litmus, skipped, seconds, cut, unpinned }: Stressed,
): void {
  const played = tallies.filter(({ rounds }) => rounds > 0);
  if (played.length > 0) {
    const rows = withoutEmptyColumns([
      ['subject', 'rounds', 'operations', 'recorded', 'kills', 'failure rate', 'backends'],
      ...played.map((tally) => [
        tally.subject,
        count(tally.rounds),
        short(tally.operations),
        tally.recorded > 0 ? short(tally.recorded) : NONE,
        tally.deaths > 0 ? count(tally.deaths) : NONE,
        tally.violations > 0
          ? 'VIOLATION'
          : tally.operations === 0
            ? NONE
            : `≤ ${percent(atMost(tally.rounds))}${tally.lost > 0 ? `; lost ${short(tally.lost)}, as declared` : ''}`,
        MIXTURES.filter((mixture) => tally.mixtures.has(mixture))
          .map((mixture) => `${mixture} ${tally.mixtures.get(mixture)}`)
          .join(', '),
      ]),
    ]);
    printTable(output, rows);
    output.line();
    paragraph(output, rows[0].flatMap((head) => LEGEND[head] ?? []).join(' '));
    output.line();
  }
  if (litmus.outcomes.size > 0) {
    printTable(output, [
      ['litmus test', 'outcomes', 'observed'],
      ...outcomeTotals(litmus).map(({ shape, total, seen }) => [
        shape.name,
        short(total),
        seen
          .map(({ outcome, times }) => {
            const mark = shape.forbidden.includes(outcome) ? ' FORBIDDEN' : '';
            return `${outcome} ${short(times)}${mark}`.replaceAll(' ', '\u00a0'); // never broken across lines
          })
          .join(' · '),
      ]),
    ]);
    output.line();
  }
  const unplayed = tallies.filter(({ rounds }) => rounds === 0).map(({ subject }) => subject);
  if (unplayed.length > 0) paragraph(output, `Not reached in this time: ${unplayed.join(', ')}.`);
  for (const [reason, subjects] of Object.entries(Object.groupBy(skipped, ({ reason }) => reason)))
    paragraph(output, `Not stressed: ${subjects?.map(({ subject }) => subject).join(', ')}: ${reason}.`);
  const undecided = tallies.filter((tally) => tally.undecided > 0);
  if (undecided.length > 0) {
    const which = undecided.map(({ subject, ...tally }) => `${subject} ${tally.undecided} of ${tally.histories}`);
    paragraph(
      output,
      `Inconclusive histories: ${which.join(', ')}. It is unknown whether each failed operation (full, no permit) was ` +
        'allowed to fail; order and loss were checked.',
    );
  }
  if (cut !== null) paragraph(output, `A round of ${cut.subject} was not checked. ${cut.reason}`);
  if (unpinned !== null) paragraph(output, `Some threads were not pinned: ${unpinned}`);
  paragraph(output, verdict(tallies, litmus, seconds));
}

/** The overall result, with the confidence limit. */
function verdict(tallies: readonly Tally[], litmus: LitmusTally, seconds: number): string {
  const operations = operationsOf(tallies);
  const outcomes = outcomeTotals(litmus).reduce((sum, { total }) => sum + total, 0);
  const what = [
    ...(operations > 0 ? [amount(operations, 'operation')] : []),
    ...(outcomes > 0 ? [amount(outcomes, 'litmus outcome')] : []),
  ].join(' and ');
  if (tallies.some(({ violations }) => violations > 0) || litmus.wrong !== null)
    return `Stopped by a violation after ${Math.round(seconds)} s${what === '' ? '' : `, having checked ${what}`}.`;
  if (what === '') return `Nothing was checked in ${seconds.toFixed(1)} s.`;
  const rounds = roundsOf(tallies, litmus);
  return (
    `0 violations in ${counted(rounds, 'round')} and ${Math.round(seconds)} s. Checked: ${what}. ` +
    `This run could miss a bug that shows in fewer than ${percent(atMost(rounds))} of rounds (95 % confidence).`
  );
}

/** Prints the violation and the command that repeats the configuration. */
export function printViolation(output: TextOutput, { subject, configuration, result }: Violation, again: string): void {
  output.line(paint(output, ['red', 'bold'], `VIOLATION: ${subject}`));
  paragraph(output, result.wrong ?? '');
  paragraph(output, `${describe(configuration)}.`);
  if (result.history && !result.culprits?.length)
    paragraph(output, `${NO_CULPRIT} The record contains all ${counted(result.history.length, 'operation')}.`);
  if (result.history)
    for (const line of historyWindow(result.history, result.culprits ?? []))
      output.line(fitWidth(line, output.columns));
  paragraph(output, 'Repeat the same configuration (the schedule will differ):');
  output.line(again); // not wrapped, so that it can be copied
  output.line();
}

export function printForbidden(output: TextOutput, sentence: string, again: string): void {
  output.line(paint(output, ['red', 'bold'], 'VIOLATION: litmus'));
  paragraph(output, sentence);
  output.line(again);
  output.line();
}

function withoutEmptyColumns(rows: readonly (readonly string[])[]): string[][] {
  return rows.map((row) => row.filter((_, column) => rows.slice(1).some((other) => other[column] !== NONE)));
}

/** Aligns text left and numbers right; the last column gets the rest of the line. */
function printTable(output: TextOutput, rows: readonly (readonly string[])[]): void {
  const isNumber = (column: number) => rows.slice(1).every((row) => /^([\d.,]+( [a-z]+)?|–)$/i.test(row[column]));
  const align = rows[0].map((_, column) => (isNumber(column) ? 'right' : 'left'));
  const [head, ...lines] = table(rows, { columns: output.columns, align, wrapLast: true });
  for (const line of [paint(output, ['bold'], head), ...lines]) output.line(line);
}

function operationsOf(tallies: readonly Tally[]): number {
  return tallies.reduce((sum, { operations }) => sum + operations, 0);
}

function roundsOf(tallies: readonly Tally[], { rounds }: LitmusTally): number {
  return tallies.reduce((sum, tally) => sum + tally.rounds, rounds);
}

function count(value: number): string {
  return value.toLocaleString('en');
}

/** `812`, `8.1 k`, `8.1 M`. */
function short(value: number): string {
  for (const [size, letter] of [
    [1e9, 'G'],
    [1e6, 'M'],
    [1e4, 'k'],
  ] as const)
    if (value >= size) return `${(value / (letter === 'k' ? 1e3 : size)).toPrecision(3)} ${letter}`;
  return count(value);
}

/** `8.10 M operations`. */
function amount(value: number, word: string): string {
  return value < 1e4 ? counted(value, word) : `${short(value)} ${word}s`;
}

/** `33 %`, `0.12 %`. */
function percent(share: number): string {
  return `${Number((100 * share).toPrecision(2))} %`;
}
