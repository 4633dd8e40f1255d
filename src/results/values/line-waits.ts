/** Which cache lines the threads of a simulated machine wait for; no real machine reports it. */

import { counted } from '../../io/counted.ts';
import { duration, percent } from '../../io/quantity.ts';
import type { Cell } from '../format/schema.ts';
import { cellName } from '../text/cell-name.ts';
import { operationName } from '../text/operation-name.ts';
import type { SectionSummary } from './summary.ts';

export interface LineWaits {
  readonly name: string;
  readonly cell: Cell;
  /** The longest wait first. */
  readonly lines: NonNullable<Cell['lines']>;
  /** Of all threads, per operation. */
  readonly ns: number;
}

/** Only the last step of a sweep, such as the most threads. */
export function atLastStep(summary: SectionSummary): SectionSummary {
  const last = Math.max(...summary.rows.map(({ x }) => x ?? 0));
  return { ...summary, rows: summary.rows.filter(({ x }) => x === null || x === last) };
}

/** The shortest waits first; none on a real machine. */
export function lineWaits(summary: SectionSummary): LineWaits[] {
  return summary.rows
    .flatMap((row): LineWaits[] => {
      const { lines = [] } = row.cell;
      const ns = lines.reduce((sum, line) => sum + line.ns, 0);
      return row.failure === null && ns > 0 ? [{ name: cellName(row, summary), cell: row.cell, lines, ns }] : [];
    })
    .sort((a, b) => a.ns - b.ns);
}

/** @param waits - of the summary, at least one. */
export function waitsSentence(waits: readonly LineWaits[], { rows }: SectionSummary): string {
  const account = ({ name, lines, ns }: LineWaits) =>
    `${duration(ns)} with ${name} (${percent(lines[0].ns / ns)} of it for ${lines[0].name})`;
  const [least] = waits;
  const most = waits[waits.length - 1];
  const { threads, metric } = least.cell;
  const isSameCount = waits.every(({ cell }) => cell.threads === threads);
  const who = isSameCount ? counted(threads, 'simulated thread') : 'the simulated threads';
  const range = most === least ? `is ${account(least)}` : `ranges from ${account(least)} to ${account(most)}`;
  const without = rows.filter(({ failure }) => failure === null).length - waits.length;
  const omitted = without > 0 ? ` This leaves out ${counted(without, 'case')} without stalls.` : '';
  const isSampled = least.cell.trials.some(({ value }) => value !== undefined);
  const untimed = isSampled ? ' Stalls are counted in the whole benchmark loop, not only in its timed part.' : '';
  return `The total stall time of ${who} per ${operationName(metric)} ${range}.${untimed}${omitted}`;
}
