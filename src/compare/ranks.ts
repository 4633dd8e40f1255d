/** Sections in which one subject is the fastest on one side, and another one on another side. */

import { range, times } from '../io/quantity.ts';
import { paramText } from '../results/param-text.ts';
import { partsOf } from '../results/row-label.ts';
import { BACKEND_NAMES } from '../results/series-style.ts';
import type { Candidate, Place } from './plan-tables.ts';
import { costsOf, figureOf, speedupsOf } from './samples.ts';
import type { Conclusion, FigureWithin } from './schema.ts';

/**
 * Only where two sides are sure: each one's fastest subject is ahead of the other's by more than the noise floor, with
 * its whole interval. Controls take no part.
 */
export function differingRanks({ record, section, rows }: Place, floor: number): Conclusion[] {
  const controls = new Set(
    record.subjects.filter(({ facts }) => Object.hasOwn(facts, 'control')).map(({ name }) => name),
  );
  const situationOf = ({ cell, label, x }: Candidate) =>
    [
      section.title,
      BACKEND_NAMES[cell.backend],
      ...partsOf(label)[1],
      ...(x === null || section.x === null ? [] : [paramText(section.x, x)]),
    ].join(', ');
  const groups = Map.groupBy(
    rows.filter(({ cell }) => !controls.has(cell.subject)),
    situationOf,
  );
  return [...groups].flatMap(([situation, group]) => {
    const fastest = group[0].occurrences.map((_, side) => fastestOn(side, group));
    const [first, ...others] = fastest;
    const rival = others.find(
      (other, nth) => first && other && isAhead(first, other, 0, floor) && isAhead(other, first, nth + 1, floor),
    );
    if (!first || !rival) return [];
    const answers = fastest.map((one, side) => one && lead(one, one === first ? rival : first, side));
    return [{ lab: record.lab.name, question: `Fastest: ${situation}`, answers }];
  });
}

function fastestOn(side: number, group: readonly Candidate[]): Candidate | null {
  const costs = group.flatMap((row) => {
    const figure = figureOf(costsOf(row.occurrences[side]));
    return figure ? [{ row, ns: figure.estimate }] : [];
  });
  return costs.sort((a, b) => a.ns - b.ns)[0]?.row ?? null;
}

function speedup(one: Candidate, other: Candidate, side: number): FigureWithin | null {
  return figureOf(speedupsOf(one.occurrences[side], other.cell));
}

function isAhead(one: Candidate, other: Candidate, side: number, floor: number): boolean {
  return one !== other && (speedup(one, other, side)?.low ?? 0) > 1 + floor;
}

/** `mcs: 1.30x futex (1.21–1.42)` */
function lead(one: Candidate, other: Candidate, side: number): string {
  const ahead = speedup(one, other, side);
  const interval = ahead && range(ahead.low, ahead.high);
  return `${one.cell.subject}${ahead ? `: ${times(ahead.estimate)} ${other.cell.subject}` : ''}${interval ? ` (${interval})` : ''}`;
}
