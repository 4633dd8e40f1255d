/** How do machines differ? They are compared on equal work, with the uncertainty between runs. */

import { reportedRoundTripNs } from '../../results/values/trials-at-distance.ts';
import { judgeCases } from '../shared/cases/judge-cases.ts';
import { basicRows, labRows, leadOfCase } from '../shared/cases/key-rows.ts';
import { overviewOf } from '../shared/cases/lab-means.ts';
import { withVerdict } from '../shared/cases/leads.ts';
import { matchMachines } from '../shared/cases/match-cells.ts';
import { forMachines, meansOf } from '../shared/cases/means.ts';
import { differInCode, type MarkedMatches, otherCodeText, withCodeMarks } from '../shared/cases/other-code.ts';
import { placesOf } from '../shared/cases/plan-tables.ts';
import { costsOf } from '../shared/cases/samples.ts';
import { type ComparedSection, ofSharedLabs, withResults } from '../shared/cases/sections.ts';
import { unsharedThreadsWarning } from '../shared/cases/thread-sweeps.ts';
import { withoutCalibrated, worksOf } from '../shared/cases/workloads.ts';
import {
  type CompareOptions,
  commonCases,
  describeSides,
  measurementNotes,
  noiseFloorOf,
  notCompared,
  runWarnings,
} from '../shared/compare-cases.ts';
import { findMovedLabs, leftOutRunsNote, movedLabWarnings } from '../shared/runs/common-distance.ts';
import { differingFacts } from '../shared/runs/machine-facts.ts';
import type { Side } from '../shared/runs/read-sides.ts';
import { ownSides } from '../shared/runs/reference-runs.ts';
import { machineTitles } from '../shared/runs/side-names.ts';
import { COMPARISON_SCHEMA, COMPARISON_VERSION, type MachineComparison } from '../shared/schema.ts';
import { referenceSideOf } from '../shared/tables/speed-table.ts';

/** @throws Incomparable with the reason. */
export function compareMachines(
  sides: readonly Side[],
  { reference = null, threshold }: CompareOptions = {},
): MachineComparison {
  const { matches, otherCode } = markedMatches(sides);
  const { places, outcomes, runs } = commonCases(sides, matches);
  const noiseFloor = noiseFloorOf(sides, threshold);
  const titles = machineTitles(sides);
  const [own] = ownSides(sides);
  const described = describeSides(sides, titles, runs).map((side, at) =>
    sides[at] === own ? { ...side, isOwn: true } : side,
  );
  const movedLabs = findMovedLabs(sides);
  const context = { sides: described, noiseFloor };
  const tables = judgeCases(places, reference, noiseFloor.ratio, {
    sample: costsOf,
    judgesExcluded: false,
    hasControls: false,
    doubtedWithOtherLoop: ['faster', 'slower'],
    leadOf: ({ occurrences }) => leadOfCase(occurrences, movedLabs, context),
  });
  const sections = ofSharedLabs(withResults(places, tables));
  const byLab = [...Map.groupBy(sections, ({ record }) => record.lab.name).values()];
  const labs = overviewOf(byLab.flatMap(forMachines), sides.length);
  const cases = forMachines(sections).flatMap(({ rows }) => rows);
  const keyRows = [...basicRows(sides, movedLabs), ...labRows(matches, labs, cases, movedLabs)];
  return {
    schema: COMPARISON_SCHEMA,
    schemaVersion: COMPARISON_VERSION,
    isSameMachine: false,
    sides: described,
    relativeTo: described[referenceSideOf(keyRows, described)].name,
    means: { ...meansOf(cases, sides.length), ...(otherCode && { otherCode }) },
    labs,
    keyRows: keyRows.map((row) => withVerdict(row, context)),
    facts: differingFacts(sides),
    noiseFloor,
    tables,
    outcomes,
    notCompared: [
      ...notCompared(sides, matches, titles),
      ...sides.flatMap((side, at) => leftOutRuns(side, titles[at])),
    ],
    notes: measurementNotes(sides, places, sections),
    warnings: [
      ...runWarnings(runs, titles),
      ...movedLabWarnings(runs, described, movedLabs),
      ...unsharedThreadsWarning(matches),
      ...(otherCode ? [`The machines ran different code in ${otherCodeText(otherCode)}`] : []),
    ],
  };
}

export function machineSections(sides: readonly Side[], { tables }: MachineComparison): ComparedSection[] {
  return withResults(placesOf(markedMatches(sides).matches), tables);
}

function markedMatches(sides: readonly Side[]): MarkedMatches {
  return withCodeMarks(matchMachines(sides), differInCode, (timed) => withoutCalibrated(timed, worksOf));
}

function leftOutRuns({ runsAtOtherDistance = [] }: Side, title: string): string[] {
  const roundTripsNs = runsAtOtherDistance.flatMap(({ record }) => reportedRoundTripNs(record) ?? []);
  return leftOutRunsNote(roundTripsNs, title);
}
