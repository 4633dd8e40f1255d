/** What the numbers in a column of a table have in common. */
import type { Figure, TableColumn } from '../format/schema.ts';

type Figures = readonly (Figure | null | undefined)[];

/** Returns whether the value is a time, or a ratio of times. */
export function isTime({ unit, quantity }: Figure): boolean {
  return unit === 'ns' || quantity === 'cost';
}

/** Returns a number that grows with the speed, or 0 for a value that is no time, rate or speedup. */
export function speedOfFigure(figure: Figure | null | undefined): number {
  if (!figure || figure.estimate <= 0) return 0;
  if (isTime(figure)) return 1 / figure.estimate;
  return figure.unit === 'x' || figure.unit.endsWith('/s') ? figure.estimate : 0;
}

export function commonQuantity(figures: Figures): TableColumn['quantity'] {
  const [quantity = null, ...others] = new Set(figures.flatMap((figure) => figure?.quantity ?? []));
  return others.length === 0 ? quantity : null;
}

/** Times and rates have no common scale, so a column with both has no order. */
export function betterOf(figures: Figures): TableColumn['better'] {
  const speeds = figures.flatMap((figure) => (figure && speedOfFigure(figure) > 0 ? figure : []));
  if (speeds.length === 0) return null;
  if (speeds.every(isTime)) return 'lower';
  return speeds.some(isTime) ? null : 'higher';
}
