/** The points of a sweep, and the words for a set of them. */
import { counted, listed } from '../../../io/counted.ts';
import type { Figure, LabResult, Section } from '../../../results/format/schema.ts';
import { paramRange } from '../../../results/text/param-text.ts';
import { splitDomains } from '../../../results/text/placement-span.ts';
import type { Entry } from '../overview.ts';

/** A measured case under the name of its row. */
export type Entrant = Entry & { readonly name: string };

export interface Point {
  /** The value of each swept parameter. */
  readonly at: readonly (readonly [name: string, value: number])[];
  /** It has at least two rows, fastest first. */
  readonly ranking: readonly Entrant[];
  /** The row of the ranking that the others must beat. Without one, a winner must beat all others. */
  readonly baseline: Entrant | undefined;
}

export interface SweepStatement {
  /** One sentence without its full stop. */
  readonly text: string;
  /** A second one, about another ratio than the figure. */
  readonly remark?: string;
  readonly figure: Figure;
}

export function axesOf({ x, y }: Pick<Section, 'x' | 'y'>): string[] {
  return [x, y].filter((axis) => typeof axis === 'string');
}

/** Divides `chosen` into ranges that contain no other point, the largest first. With two parameters, these are rectangles. */
export function rangesOf(chosen: readonly Point[], all: readonly Point[]): Point[][] {
  if (chosen.length === 0) return [];
  const between = (from: Point, to: Point): Point[] =>
    from === to
      ? [from]
      : all.filter(({ at }) => at.every(([, value], axis) => value >= from.at[axis][1] && value <= to.at[axis][1]));
  const [largest] = chosen
    .flatMap((from) => chosen.map((to) => between(from, to)))
    .filter((range) => range.every((point) => chosen.includes(point) && isSplit(point) === isSplit(range[0])))
    .sort((a, b) => b.length - a.length);
  const others = chosen.filter((point) => !largest.includes(point));
  return [largest, ...rangesOf(others, all)];
}

/** `batch 8 to 64`. It names three ranges of a curve or one of a map, and counts the remaining points. */
export function placeText(chosen: readonly Point[], all: readonly Point[], record: LabResult): string {
  const named = rangesOf(chosen, all).slice(0, all[0].at.length > 1 ? 1 : 3);
  const texts = named.sort((a, b) => all.indexOf(a[0]) - all.indexOf(b[0])).map((range) => rangeText(range, record));
  const others = chosen.length - named.flat().length;
  return `${listed(texts)}${others > 0 ? ` (and in ${counted(others, 'other workload')})` : ''}`;
}

function rangeText(range: readonly Point[], record: LabResult): string {
  const [first, last] = [range[0], range[range.length - 1]];
  const values = first.at.map(([name, from], axis) => paramRange(name, from, last.at[axis][1]));
  return `${listed(values)}${isSplit(first) ? ` on ${splitDomains(record)}` : ''}`;
}

function isSplit({ ranking }: Point): boolean {
  return ranking.some(({ row }) => row.cell.placement.split);
}
