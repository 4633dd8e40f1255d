/** What limits a comparison of machines. */

import { listed } from '../../io/counted.ts';
import { RECOMMENDED_RUNS } from '../../stats/judge-runs.ts';
import type { Occurrence } from '../shared/cases/cases.ts';
import { matchMachines } from '../shared/cases/match-cells.ts';
import { MIN_RUNS_FOR_VARIANCE } from '../shared/cases/run-variation.ts';
import { setupWarnings } from '../shared/cases/setup-notes.ts';
import { unsharedThreadsWarning } from '../shared/cases/thread-sweeps.ts';
import {
  findMovedLabs,
  isInMovedLab,
  labDistanceNotes,
  movedLabWarnings,
  otherDistanceNotes,
} from '../shared/runs/common-distance.ts';
import type { Side } from '../shared/runs/read-sides.ts';
import type { LabComparison } from '../shared/schema.ts';
import { caveats } from '../shared/words.ts';

export const SHARED_COSTS =
  'The simulator assumes the same instruction times for all its built-in machines, so the comparison says nothing about the speed of their cores.';

export function machineCaveats(comparison: LabComparison): string[] {
  const hasBuiltIn = comparison.sides.some(({ machine }) => machine.hasBuiltInCosts);
  return caveats(comparison, [...(hasBuiltIn ? [SHARED_COSTS] : []), ...fewRunsCaveat(comparison)]);
}

/** Returns how to measure the confidence intervals of machines with few runs. */
function fewRunsCaveat({ keyRows, sides }: LabComparison): string[] {
  const withIntervals = keyRows.filter(({ speed }) => speed.some((own) => own?.low != null));
  const assumed = sides
    .map((own, side) => ({ ...own, counts: withIntervals.map(({ runs }) => runs[side]).filter((count) => count > 0) }))
    .filter(({ machine, counts }) => !machine.isSimulated && counts.some((count) => count < MIN_RUNS_FOR_VARIANCE));
  const which = assumed.length === sides.length ? 'each machine' : listed(assumed.map(({ title }) => title));
  const condition = assumed.every(({ counts }) => counts.every((count) => count === 1))
    ? `A single run of ${which}`
    : `Fewer than ${MIN_RUNS_FOR_VARIANCE} runs`;
  const own = assumed.filter(({ isReference }) => !isReference).map(({ title }) => title);
  const remedy = own.length > 0 ? ` Record ${listed(own)} with --runs ${RECOMMENDED_RUNS} to measure it.` : '';
  if (assumed.length === 0) return [];
  return [
    `${condition} cannot show how much runs vary, so the confidence intervals assume the variation of crosscore’s test machines.${remedy}`,
  ];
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
    ...used.flatMap((own, side) => {
      // The warning about a moved lab already gives each lab's round trip.
      const hasMoved = movedLabs.some(({ record }) => own.includes(record));
      return [...(hasMoved ? [] : labDistanceNotes(own, titles[side])), ...otherDistanceNotes(own, titles[side])];
    }),
    ...movedLabWarnings(used, comparison.sides, movedLabs),
    ...unsharedThreadsWarning(matchMachines(sides)),
  ];
  return machineCaveats({ ...comparison, warnings });
}
