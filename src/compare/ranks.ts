/** Sections in which one subject is the fastest on one side, and another one on another side. */

import { ratioRange, times } from '../io/quantity.ts';
import { MODEL_ERROR } from '../results/caveats/model-error.ts';
import { partsOf } from '../results/text/row-label.ts';
import { BACKEND_NAMES } from '../results/text/series-style.ts';
import { contendersOf } from './fastest.ts';
import type { Candidate, Place } from './plan-tables.ts';
import { speedupsOf } from './samples.ts';
import type { Conclusion, FigureWithin } from './schema.ts';
import { isControl, situationOf } from './sections.ts';

/**
 * Only where two sides are sure: each one's fastest subject is ahead of the other's by more than the noise floor, with
 * its whole interval. Controls take no part.
 */
export function differingRanks(place: Place, floor: number): Conclusion[] {
  const { record, section, rows } = place;
  const groups = Map.groupBy(
    rows.filter((row) => !isControl(row)),
    (row) => [section.title, BACKEND_NAMES[row.cell.backend], ...situationOf(row)].join(', '),
  );
  return [...groups].flatMap(([situation, group]) => {
    // A side whose fastest algorithm no other side measured contradicts none of them.
    const fastest = contendersOf(group[0], place).map(
      ([best]) =>
        group.find(({ cell, label }) => cell.subject === best?.subject && partsOf(label)[0] === best.label) ?? null,
    );
    const [first, ...others] = fastest;
    const rival = others.find(
      (other, nth) => first && other && isAhead(first, other, 0, floor) && isAhead(other, first, nth + 1, floor),
    );
    if (!first || !rival) return [];
    const answers = fastest.map((one, side) => one && lead(one, one === first ? rival : first, side));
    return [{ lab: record.lab.name, question: `Fastest: ${situation}`, answers }];
  });
}

function speedup(one: Candidate, other: Candidate, side: number): FigureWithin | null {
  return speedupsOf(one.occurrences[side], other.occurrences[side]).figure;
}

function isAhead(one: Candidate, other: Candidate, side: number, floor: number): boolean {
  const ahead = one === other ? null : speedup(one, other, side);
  // A simulation has no interval; its lead must exceed the model's error instead.
  if (one.occurrences[side].at(0)?.cell.simulated) return (ahead?.estimate ?? 0) > MODEL_ERROR.high;
  return (ahead?.low ?? 0) > 1 + floor;
}

/** `mcs: 1.30x as fast as futex (1.21–1.42)` */
function lead(one: Candidate, other: Candidate, side: number): string {
  const ahead = speedup(one, other, side);
  const interval = ahead && ratioRange(ahead.low, ahead.high);
  return `${one.cell.subject}${ahead ? `: ${times(ahead.estimate)} as fast as ${other.cell.subject}` : ''}${interval ? ` (${interval})` : ''}`;
}
