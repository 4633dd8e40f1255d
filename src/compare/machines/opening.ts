/** What a comparison shows first: its answer, its tables, and the notices that concern their values. */

import type { ShownTable } from '../../results/values/shown-table.ts';
import type { Occurrence } from '../shared/cases/cases.ts';
import { matchSides } from '../shared/cases/match-cells.ts';
import { setupWarnings } from '../shared/cases/setup-notes.ts';
import { unsharedThreadsWarning } from '../shared/cases/thread-sweeps.ts';
import {
  distanceDifference,
  findMovedLabs,
  isInMovedLab,
  labDistanceNotes,
  movedLabWarnings,
  otherDistanceNotes,
  recordsOf,
  roundTripSentence,
} from '../shared/runs/common-distance.ts';
import { processorDifference } from '../shared/runs/machine-facts.ts';
import type { Side } from '../shared/runs/read-sides.ts';
import type { LabComparison } from '../shared/schema.ts';
import { caveats } from '../shared/words.ts';
import { casesBehind } from './findings.ts';
import { type ComparedLab, casesIn, type Layout, layoutOf } from './layouts.ts';

export interface Opening extends Pick<Layout, 'speed' | 'main' | 'cited' | 'table' | 'findings' | 'keyRows'> {
  /** What makes the comparison of one machine's runs meaningless. It precedes everything else. */
  readonly premise: string | undefined;
  /** Paragraphs, beginning with the answer. */
  readonly lead: readonly string[];
  readonly labs: readonly ComparedLab[];
  /** Every format opens with these. */
  readonly tables: readonly ShownTable[];
  readonly notices: readonly string[];
}

export function openingOf(comparison: LabComparison, sides: readonly Side[], labs: readonly ComparedLab[]): Opening {
  const { changes, tables, ...layout } = layoutOf(comparison, sides, labs);
  const titles = comparison.sides.map(({ title }) => title);
  const premise = comparison.isSameMachine ? processorDifference(sides, titles) : undefined;
  // Another processor has other distances between its cores anyway.
  const moved = comparison.isSameMachine && !premise ? distanceDifference(sides.map(recordsOf), titles) : [];
  const provisional = comparison.sides.some(({ isBusy }) => isBusy) ? 'Provisional: ' : '';
  const speed = [...moved, ...layout.speed.with(0, provisional + layout.speed[0])];
  const roundTrips = comparison.isSameMachine ? [] : roundTripSentence(sides, titles);
  const opening = [...labs.flatMap(({ failures }) => failures), ...speed, ...roundTrips].join(' ');
  const lead = [opening, ...changes];
  const shown = { ...comparison, keyRows: layout.keyRows };
  const cases = [...casesIn(layout.table ? [layout.table] : []), ...casesBehind(layout.findings)];
  const notices = labs.length > 0 ? noticesAbout(cases, shown, sides) : caveats(comparison);
  const filled = tables.flatMap((own) => (own?.rows.length ? own : []));
  return { ...layout, speed, premise, lead, labs, tables: filled, notices };
}

/** Returns the notices that concern these cases or the key rows. A table marks its rows with other code itself. */
export function noticesAbout(
  shown: readonly Occurrence[],
  comparison: LabComparison,
  sides: readonly Side[],
): string[] {
  const runs = sides.map((side) => side.runs.map(({ record }) => record));
  const isInKeyRow = ({ cell, record }: Occurrence): boolean =>
    comparison.keyRows.some(
      ({ lab, subject = cell.subject, backend = cell.backend }) =>
        lab === record.lab.name && subject === cell.subject && backend === cell.backend,
    );
  const ofKeyRows = runs.flat().flatMap((record) => record.cells.map((cell) => ({ cell, record })).filter(isInKeyRow));
  const cases = [...shown, ...ofKeyRows];
  const cells = cases.map(({ cell }) => cell);
  const used = runs.map((own) => own.filter((run) => cases.some(({ record }) => record === run)));
  const movedLabs = findMovedLabs(sides).filter((movedLab) => cases.some((run) => isInMovedLab([run], [movedLab])));
  const titles = comparison.sides.map(({ title }) => title);
  const warnings = [
    ...setupWarnings(used, titles, cells),
    ...used.flatMap((own, side) => [...labDistanceNotes(own, titles[side]), ...otherDistanceNotes(own, titles[side])]),
    ...movedLabWarnings(used, comparison.sides, movedLabs),
    ...unsharedThreadsWarning(matchSides(sides, false)),
  ];
  return caveats({ ...comparison, warnings });
}
