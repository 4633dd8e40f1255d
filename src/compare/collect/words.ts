/** Sentences about a collection, for page and terminal. */

import { counted, listed } from '../../io/counted.ts';
import { duration, scaleFor, shortDuration, shortTimes, significant, times } from '../../io/quantity.ts';
import { MODEL_ERROR_SENTENCE } from '../../results/caveats/model-error.ts';
import { METHOD_FACT, METHOD_NOTICE } from '../../results/format/method.ts';
import { exactDuration } from '../../results/text/param-text.ts';
import { BACKEND_NAMES } from '../../results/text/series-style.ts';
import { distinctDistances } from '../../results/values/trials-at-distance.ts';
import { SHARED_COSTS } from '../machines/caveats.ts';
import { labDistanceNotes, leftOutRunsNote, otherDistanceNotes } from '../shared/runs/common-distance.ts';
import { DIFFERS_MARK } from '../shared/tables/speed-table.ts';
import type { Chart } from './charts.ts';
import type { Collection, Machine } from './collection.ts';
import type { Missing } from './missing.ts';
import type { Outlier } from './outliers.ts';
import { studentMachineKey } from './student-rows.ts';
import type { Summary } from './summary.ts';

const MAX_REASONS = 3;

/** `28 machines, 31 runs of 2 labs` */
export function headline({ machines, runs }: Collection): string {
  const labs = new Set([...machines.values()].flatMap(({ traits }) => [...traits.keys()])).size;
  const { size: count } = new Set(machines.values().map(({ student, machine }) => studentMachineKey(student, machine)));
  return `${counted(count, 'machine')}, ${counted(runs.size, 'run')} of ${counted(labs, 'lab')}`;
}

/** What is wrong with a person's files. */
export function missingText({ reasons }: Missing): string {
  const distinct = [...new Set(reasons)];
  const more = distinct.length - MAX_REASONS;
  return [...distinct.slice(0, MAX_REASONS), ...(more > 0 ? [`And ${counted(more, 'more file')}.`] : [])].join(' ');
}

/** What the figures of a chart are, in a sentence. */
export function quantityText({ baseline, lines }: Pick<Chart, 'baseline' | 'lines'>): string {
  if (baseline !== null) {
    const { subject, backend } = baseline.cell;
    return `Speedup over ${subject} in ${BACKEND_NAMES[backend]} (${baseline.threadsText}) on the same machine.`;
  }
  const { unit } = figureText({ baseline, lines });
  return `Absolute values${unit && ` in ${unit}`} (${lines[0].metric.better} is better).`;
}

/** Writes a figure of a table, and shorter a mark on its axis. */
export interface FigureText {
  readonly text: (value: number) => string;
  readonly mark: (value: number) => string;
  readonly divisor: number;
  /** What `number` leaves out of `text`, as it is too long for each cell of a table. */
  readonly unit: string;
  readonly number: (value: number) => string;
}

export const RATIO_TEXT: FigureText = {
  text: times,
  mark: (value) => `${Number(value.toPrecision(3))}x`,
  divisor: 1,
  unit: '',
  number: times,
};

export function figureText({ baseline, lines }: Pick<Chart, 'baseline' | 'lines'>): FigureText {
  if (baseline !== null) return RATIO_TEXT;
  const [{ metric }] = lines;
  if (metric.unit === 'ns') return { text: duration, mark: exactDuration, divisor: 1, unit: '', number: duration };
  const { unit, divisor } = scaleFor(metric, Math.max(...lines.map(({ median }) => median)));
  const number = (value: number) => significant(value / divisor);
  const mark = (value: number) => String(Number((value / divisor).toPrecision(3)));
  return { text: (value) => `${number(value)} ${unit}`, mark, divisor, unit, number };
}

export function markedName({ name, isBusy, marks }: Machine): string {
  const all = [...(isBusy ? ['busy'] : []), ...marks];
  return all.length > 0 ? `${name} (${all.join(', ')})` : name;
}

/** Returns a sentence for each set of files that have a run in common, but not the student. */
export function sharedRunSentences(collection: Collection): string[] {
  const sentences = collection.sharedRuns().map((copies) => {
    const students = listed(copies.map(({ student, file }) => `${student} (${file})`));
    const areEqual = copies.every(({ digest }) => digest === copies[0].digest);
    return `${students} handed in the same run${areEqual ? '' : ', with different values'}.`;
  });
  // The runs of a suite share their files.
  return [...new Set(sentences)];
}

export const ROUND_TRIP_HEAD = 'core-to-core round trip';

/** Returns whether the machines need a column for their round trips, which only virtual ones have. */
export function hasRoundTrips(machines: readonly Machine[]): boolean {
  return machines.some(({ roundTripsNs }) => roundTripsNs.length > 0);
}

export function roundTripText({ roundTripsNs }: Machine): string {
  return listed(distinctDistances(roundTripsNs).map((ns) => shortDuration(ns)));
}

/** What limits the summary and the winners. */
export function summaryNotes({ machines, groups }: Summary, { methods, excluded }: Collection): string[] {
  const busy = machines.filter(({ isBusy }) => isBusy).length;
  const columns = groups.flatMap((group) => group.columns);
  const [student, ...otherStudents] = new Set(machines.map((machine) => machine.student));
  const hasFolderOfRuns =
    new Set(machines.flatMap(({ files }) => [...files].filter((file) => file.includes('/')))).size > 1;
  return [
    otherStudents.length === 0 &&
      hasFolderOfRuns &&
      `All runs count as those of one student, ${student}. If that is a folder or archive with several students, name it on the command line. If it lies in an archive, unpack that first.`,
    columns.some(({ withOtherCode }) => withOtherCode.length > 0) &&
      `${DIFFERS_MARK}: measured with different code than the unmarked times of its column.`,
    busy > 0 &&
      `The results of ${counted(busy, 'busy machine')} are provisional: other programs took much of the CPU time.`,
    methods.size > 1 && `${METHOD_FACT}: ${[...methods].sort().join(' against ')}. ${METHOD_NOTICE}`,
    machines.some(({ isSimulated }) => isSimulated) && MODEL_ERROR_SENTENCE,
    machines.some(({ hasBuiltInCosts }) => hasBuiltInCosts) && SHARED_COSTS,
    // Without a table of times, no column has the round trips.
    ...(groups.length > 0 ? [] : machines.filter((one) => hasRoundTrips([one]))).map(
      (one) => `The values of ${one.name} are for a ${ROUND_TRIP_HEAD} of ${roundTripText(one)}.`,
    ),
    ...machines.flatMap(({ records, name, otherRoundTripsNs }) => [
      ...labDistanceNotes(records, name),
      ...otherDistanceNotes(records, name),
      ...leftOutRunsNote(otherRoundTripsNs, name),
    ]),
    ...[...excluded].map(
      ([reason, titles]) =>
        `${reason}, so such cases of ${listed([...titles].map((title) => `“${title}”`))} are left out.`,
    ),
  ].filter((text) => text !== false);
}

/** Where a machine is far from the others, and what may explain it. */
export function outlierText(outlier: Outlier): string {
  const { reasons } = outlier;
  const why =
    reasons.length > 0 ? `Likely reason: ${reasons.join('; ')}.` : 'Nothing in the record explains it: repeat the run.';
  return `${deviationText(outlier)}. ${why}`;
}

/** `slower throughout, with 2.5x the median time (2.3x to 2.9x in 5 basic costs)` */
function deviationText({ deviations, exceptions, differsThroughout, ratio }: Outlier): string {
  const [{ column, peers }] = deviations;
  const reference =
    peers.length < column.times.size ? `the median time of ${peers.length} similar machines` : 'the median time';
  if (!differsThroughout) {
    const clauses = deviations.map(
      (own, at) => `${shortTimes(own.ratio)}${at === 0 ? ` ${reference}` : ''} in “${own.column.name}”`,
    );
    return listed(clauses);
  }
  const ratios = deviations.map((own) => own.ratio);
  const range = new Set([Math.min(...ratios), Math.max(...ratios)].map(shortTimes));
  const basis = counted(ratios.length, column.kind === 'basic' ? 'basic cost' : 'case');
  const further = exceptions.map((own) => `${shortTimes(own.ratio)} in “${own.column.name}”`);
  const but = further.length > 0 ? `, but ${listed(further)}` : '';
  return `${ratio > 1 ? 'slower' : 'faster'} throughout, with ${shortTimes(ratio)} ${reference} (${[...range].join(' to ')} in ${basis})${but}`;
}
