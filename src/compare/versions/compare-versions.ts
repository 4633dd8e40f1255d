/** Did a version get slower? The sides are runs of one machine, and each is tested against the first. */

import { judgeCases } from '../shared/cases/judge-cases.ts';
import { basicRows, labRows } from '../shared/cases/key-rows.ts';
import { overviewOf } from '../shared/cases/lab-means.ts';
import { withVerdict } from '../shared/cases/leads.ts';
import { matchVersions } from '../shared/cases/match-cells.ts';
import { meansOf } from '../shared/cases/means.ts';
import { differInScenario, type MarkedMatches, otherCodeText, withCodeMarks } from '../shared/cases/other-code.ts';
import { placesOf } from '../shared/cases/plan-tables.ts';
import { canMeasureDrift, costsWithControls } from '../shared/cases/samples.ts';
import { type ComparedSection, ofSharedLabs, withResults } from '../shared/cases/sections.ts';
import {
  type CompareOptions,
  commonCases,
  describeSides,
  measurementNotes,
  noiseFloorOf,
  notCompared,
  runWarnings,
} from '../shared/compare-cases.ts';
import { differingFacts } from '../shared/runs/machine-facts.ts';
import type { Side } from '../shared/runs/read-sides.ts';
import { versionTitles } from '../shared/runs/side-names.ts';
import { COMPARISON_SCHEMA, COMPARISON_VERSION, type VersionComparison } from '../shared/schema.ts';

const NO_DRIFT = 'This system cannot pin threads, so its drift is not measured: alternate the runs of the sides.';

/** @throws Incomparable with the reason. */
export function compareVersions(
  sides: readonly Side[],
  { reference = null, threshold }: CompareOptions = {},
): VersionComparison {
  const { matches, otherCode } = markedMatches(sides);
  const { places, outcomes, runs } = commonCases(sides, matches);
  const noiseFloor = noiseFloorOf(sides, threshold);
  const titles = versionTitles(sides);
  const described = describeSides(sides, titles, runs);
  const tables = judgeCases(places, reference, noiseFloor.ratio, {
    sample: costsWithControls,
    // The gate must notice a queue that no longer keeps up.
    judgesExcluded: true,
    hasControls: sides.every((side) => canMeasureDrift(side.runs[0].record)),
    // A slowdown keeps its verdict, so that no change of the loop lets it pass the gate.
    doubtedWithOtherLoop: ['faster'],
  });
  const sections = ofSharedLabs(withResults(places, tables));
  const labs = overviewOf(sections, sides.length);
  const cases = sections.flatMap(({ rows }) => rows);
  // Each lab has a row with its mean, unless no case remains for that.
  const labsWithoutMean = labs.filter((lab) => lab.cases === 0);
  const keyRows = [...basicRows(sides, []), ...labRows(matches, labsWithoutMean, [], [])];
  return {
    schema: COMPARISON_SCHEMA,
    schemaVersion: COMPARISON_VERSION,
    isSameMachine: true,
    sides: described,
    relativeTo: described[0].name,
    means: { ...meansOf(cases, sides.length), ...(otherCode && { otherCode }) },
    labs,
    keyRows: keyRows.map((row) => withVerdict(row, { sides: described, noiseFloor })),
    facts: differingFacts(sides, { Boot: ({ environment }) => environment.bootId }),
    noiseFloor,
    tables,
    outcomes,
    notCompared: notCompared(sides, matches, titles),
    notes: [...measurementNotes(sides, places, sections), ...(runs.flat().every(canMeasureDrift) ? [] : [NO_DRIFT])],
    warnings: [
      ...runWarnings(runs, titles),
      ...(otherCode ? [`The benchmark loop has changed in ${otherCodeText(otherCode)} Record a new baseline.`] : []),
    ],
  };
}

export function versionSections(sides: readonly Side[], { tables }: VersionComparison): ComparedSection[] {
  return withResults(placesOf(markedMatches(sides).matches), tables);
}

/** The algorithm's code is what is being compared, so only another benchmark loop keeps a case out of the means. */
function markedMatches(sides: readonly Side[]): MarkedMatches {
  return withCodeMarks(matchVersions(sides), differInScenario);
}
