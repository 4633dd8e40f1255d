/** Geometric means of speed ratios. */

import type { Means } from '../schema.ts';
import { differInSettings, exclusionIn } from './cases.ts';
import type { ComparedCase, ComparedSection } from './sections.ts';
import { hasEqualThreads, meanOfLabs, unequalWorkIn, withoutCalibrated, worksOf } from './workloads.ts';

/** @param sides - their number. */
export function meansOf(rows: readonly ComparedCase[], sides: number): Means {
  const { cases, present } = meanCases(rows, sides);
  const speed = present.map((isPresent, side) => {
    if (side === 0) return 1;
    if (!isPresent || cases.length === 0) return null;
    return meanOfLabs(cases.map((row) => ({ lab: row.record.lab.name, value: speedOf(row, side) })));
  });
  return {
    cases: cases.length,
    labs: new Set(cases.map(({ record }) => record.lab.name)).size,
    speed,
    hasEqualThreads: cases.map(worksOf).every(hasEqualThreads),
  };
}

/** Returns the cases that every side has measured. A side without any result among the rows is not `present`. */
export function meanCases(rows: readonly ComparedCase[], sides: number): { cases: ComparedCase[]; present: boolean[] } {
  const hasTime = ({ result }: ComparedCase, side: number) => result.sides[side]?.figure != null;
  const present = Array.from({ length: sides }, (_, side) => side === 0 || rows.some((row) => hasTime(row, side)));
  const common = rows.filter(
    (row) =>
      row.result.against.length > 0 &&
      present.every((isPresent, side) => !isPresent || hasTime(row, side)) &&
      whyLeftOut(row) === undefined,
  );
  // A simulated network is the same on every machine, and would pull a mean towards 1.
  const onHardware = common.filter(({ cell }) => !cell.simulatedNetwork);
  // Sections share cells.
  const once = Map.groupBy(onHardware.length > 0 ? onHardware : common, ({ result }) => result);
  return { cases: [...once.values()].map(([first]) => first), present };
}

/** Why no mean includes this case, as the beginning of a sentence. */
export function whyLeftOut(row: ComparedCase): string | undefined {
  if (row.isLeftOutForCode) return 'The sides ran different code';
  if (differInSettings(row.occurrences.flat())) return 'The sides had different parameters';
  return row.occurrences.map(exclusionIn).find(Boolean)?.reason ?? unequalWorkIn(worksOf(row));
}

/** The sections with only the cases by which machines are compared. */
export function forMachines(sections: readonly ComparedSection[]): ComparedSection[] {
  const kept = new Set(
    withoutCalibrated(
      sections.flatMap(({ rows }) => rows),
      worksOf,
    ),
  );
  return sections
    .map((section) => ({ ...section, rows: section.rows.filter((row) => kept.has(row)) }))
    .filter(({ rows }) => rows.length > 0);
}

function speedOf({ result }: ComparedCase, side: number): number {
  const timeOn = (at: number) => result.sides[at]?.figure?.estimate ?? Number.NaN;
  return timeOn(0) / timeOn(side);
}

export const MEANS_NOTE =
  'Means are geometric, over the cases that every side measured, and each lab has the same weight.';
