/** The values of a table: what each one is, how it is printed, and how a result file stores it. */

import { twoDigits } from '../../io/quantity.ts';
import { hasWideInterval, NOISY_MARK } from '../../results/caveats/noisy-value.ts';
import type { Cell, Figure, TableColumn, TableValue } from '../../results/format/schema.ts';
import { statedValue } from '../../results/text/figure-text.ts';
import { betterOf, commonQuantity, speedOfFigure } from '../../results/values/table-values.ts';
import { curveBoundaryOf } from '../../results/values/thread-landmarks.ts';
import { medianTrialNs } from '../../results/values/value.ts';
import { median } from '../../stats/median.ts';
import type { Findings } from './findings.ts';
import type { Entry, Part } from './overview.ts';
import { COST, RATE, SPEED } from './quantities.ts';

export const LOWER_BOUND_MARK = '≥';
export const LOWER_BOUND_NOTE = `${LOWER_BOUND_MARK} means that a thread was still waiting when the trial ended.`;

/** Returns a number that grows with the speed; 0 for a value that is no time, rate or speedup. */
export function speedOf(entry: Entry | undefined): number {
  return speedOfFigure(entry?.figure);
}

/** Returns whether the value is the case's own time, rate or speedup, and not a percentile or a count of it. */
export function showsSpeed({ part: { quantity = RATE, text } }: Entry): boolean {
  return (quantity === RATE || quantity.id === 'cost') && text === undefined;
}

/** Returns whether the value is a time, rate or speedup that any case has, so that no lab is needed to compute it. */
export function isPlainSpeed({ quantity = COST, text }: Pick<Part, 'quantity' | 'text'>): boolean {
  return [COST, RATE, SPEED].includes(quantity) && text === undefined;
}

/** A ratio is judged by its own interval, which includes the noise of its baseline. */
export function isNoisy(entry: Entry): boolean {
  const { row, than, figure } = entry;
  if (figure === undefined || row.cell.simulated || row.cell === than?.cell) return false;
  const isSpeed = showsSpeed(entry) || figure.unit.endsWith('/s');
  return isSpeed && hasWideInterval(than === undefined ? row : figure);
}

/** @param usualText - writes a value for which the lab has no text of its own. */
export function entryText(entry: Entry | undefined, usualText: (figure: Figure) => string = statedValue): string {
  if (entry === undefined) return '–';
  const { row, part, figure } = entry;
  if (figure === undefined) return '?';
  const text = part.text?.(row, figure) ?? part.quantity?.format?.(figure.estimate) ?? usualText(figure);
  if (figure.isLowerBound) return `${LOWER_BOUND_MARK} ${text}`;
  if (figure.isUpperBound) return `< ${text}`;
  return isNoisy(entry) ? NOISY_MARK + text : text;
}

/** The title of a curve has the unit of its rates, which leaves room for seven thread counts. */
export function curveText(figure: Figure): string {
  return figure.unit === RATE.unit ? twoDigits(figure.estimate) : statedValue(figure);
}

/** @param cell - any case of the column. */
export function storedPoint({ record }: Findings, cell: Cell): Pick<TableColumn, 'threads' | 'boundary'> {
  const boundary = curveBoundaryOf(cell, record);
  return { threads: cell.threads, ...(boundary && { boundary }) };
}

export function storedValue(found: Findings, entry: Entry | undefined): TableValue | null {
  if (entry?.figure === undefined || !Number.isFinite(entry.figure.estimate)) return null;
  const { row, part, figure } = entry;
  const { functionIndex } = row.cell;
  const trials = part.view === 'dots' && part.quantity?.byTrial?.(row.cell);
  // JSON has no infinity, so an interval without an end has `null` there.
  const [low, high] = [figure.low, figure.high].map((end) => (Number.isFinite(end) ? end : null));
  return {
    ...figure,
    low,
    high,
    ...(isNoisy(entry) && { isNoisy: true }),
    ...(functionIndex !== undefined && { functionIndex }),
    ...(trials && { trials }),
    ...(part.alarm?.appliesTo(row, found) && { problem: part.alarm.problem }),
  };
}

export function storedColumn({ view, screenHead }: Part, entries: readonly Entry[]): TableColumn {
  const figures = entries.map(({ figure }) => figure);
  // A comparison replaces the text of single values that it cannot rank.
  const isSpeed =
    entries.some(({ part }) => isPlainSpeed(part)) &&
    entries.every(({ part }) => isPlainSpeed({ quantity: part.quantity ?? COST }));
  const trialsNs = entries.filter(({ part }) => part.quantity?.isWithinTrial).map(({ row }) => medianTrialNs(row.cell));
  return {
    quantity: commonQuantity(figures),
    better: betterOf(figures),
    isSpeed,
    ...(entries.every(({ row: { cell } }) => cell.simulated || cell.simulatedNetwork) && { isSimulated: true }),
    ...(view && { view }),
    ...(screenHead && { screenHead }),
    ...(trialsNs.length > 0 && { trialNs: median(trialsNs) }),
  };
}
