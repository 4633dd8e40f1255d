/** Cells whose result is what happened: each outcome with its count, its share of all outcomes, and its grade. */

import { percent, significant } from '../../io/quantity.ts';
import { wilsonInterval } from '../../stats/wilson.ts';
import type { Cell } from '../format/schema.ts';
import type { SectionSummary } from './summary.ts';

export type Grade = NonNullable<Cell['outcomes']>[number]['grade'];

/** The forms of litmus tests. Their numbers, as a cell's parameter `form` and a test's `access` have them, are the indexes here. */
export const FORMS = ['atomic', 'plain', 'flag'] as const;
export type LitmusForm = (typeof FORMS)[number];

export interface SeenOutcome {
  readonly name: string;
  readonly grade: Grade;
  readonly why: string;
  readonly times: number;
  /** Of all outcomes that the cell counted: at least 1. */
  readonly total: number;
}

/** Also of cells without a score: a forbidden outcome is what they are for. Empty if the cell counted nothing. */
export function outcomesOf({ outcomes = [], trials }: Cell): SeenOutcome[] {
  const countOf = (name: string) => trials.reduce((sum, { figures }) => sum + (figures?.[name] ?? 0), 0);
  const counted = outcomes.map(({ name, grade, why }) => ({ name, grade, why, times: countOf(name) }));
  const total = counted.reduce((sum, { times }) => sum + times, 0);
  return total === 0 ? [] : counted.map((outcome) => ({ ...outcome, total }));
}

export function countsOutcomes({ rows }: SectionSummary): boolean {
  return rows.some(({ cell }) => cell.outcomes !== undefined);
}

/** Those that no interleaving explains, as one: their grade and reason are the first one's. `null`: there are none. */
export function reorderedOf(cell: Cell): SeenOutcome | null {
  const reordered = outcomesOf(cell).filter(({ grade }) => grade !== 'allowed');
  const [first = null] = reordered;
  const times = reordered.reduce((sum, one) => sum + one.times, 0);
  return first && { ...first, name: reordered.map(({ name }) => name).join(' or '), times };
}

/** `12 %`, `45 per million`, and, where none was seen, `0 of 9.10 M`. */
export function shareText({ times, total }: Pick<SeenOutcome, 'times' | 'total'>): string {
  if (times === 0) return `0 of ${countText(total)}`;
  return partText(times / total);
}

/**
 * The 95 % interval: `11 % to 13 %`, `11.4 to 16.4 per million`, or one figure where both ends read the same. Where none was seen, the rule of
 * three: `< 0.330 per million`.
 */
export function shareRange({ times, total }: Pick<SeenOutcome, 'times' | 'total'>): string {
  if (times === 0) return `< ${partText(Math.min(1, 3 / total))}`;
  const { low, high } = wilsonInterval(times, total);
  const ends = [...new Set([low, high].map(partText))];
  const isTiny = ends.every((end) => end.endsWith(PER_MILLION));
  return ends.map((end, at) => (isTiny && at < ends.length - 1 ? end.slice(0, -PER_MILLION.length) : end)).join(' to ');
}

const PER_MILLION = ' per million';

function partText(part: number): string {
  return part >= 0.001 ? percent(part) : `${significant(part * 1e6)}${PER_MILLION}`;
}

/** `9.10 M`, `12,345` */
export function countText(count: number): string {
  return count >= 1e6 ? `${significant(count / 1e6)} M` : count.toLocaleString('en-GB');
}

/** The part of the samples in which all threads were in the same slot at the same time, cell by cell; sorted. */
function overlapsOf({ rows }: SectionSummary): number[] {
  const overlaps = rows.flatMap(({ cell: { trials } }) => {
    const sampled = trials.flatMap(({ ops, figures }) =>
      figures?.overlapping === undefined ? [] : [{ ops, share: figures.overlapping }],
    );
    const total = sampled.reduce((sum, { ops }) => sum + ops, 0);
    return total === 0 ? [] : [sampled.reduce((sum, { ops, share }) => sum + ops * share, 0) / total];
  });
  return overlaps.sort((a, b) => a - b);
}

/** How often the threads really met, in one sentence; empty where it was not sampled. */
export function overlapSentence(summary: SectionSummary): string {
  const overlaps = overlapsOf(summary);
  if (overlaps.length === 0) return '';
  const [least, most] = [overlaps[0], overlaps[overlaps.length - 1]].map(percent);
  const range = least === most ? least : `${least} to ${most}`;
  return `The threads ran the same instance of a test at the same time in ${range} of the samples.`;
}
