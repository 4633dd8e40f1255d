/** What a comparison of versions shows: the verdicts, the means, and the cases that have changed most. */

import { percent } from '../../io/quantity.ts';
import { meansOf } from '../shared/cases/means.ts';
import { outcomesText } from '../shared/cases/outcomes.ts';
import type { CompareOptions } from '../shared/compare-cases.ts';
import { distanceDifference, recordsOf } from '../shared/runs/common-distance.ts';
import { withFunctionCases } from '../shared/runs/function-cases.ts';
import { ROUND_TRIP_FACT } from '../shared/runs/machine-facts.ts';
import type { Side } from '../shared/runs/read-sides.ts';
import type { Row, VersionComparison } from '../shared/schema.ts';
import { casesBySize } from '../shared/tables/case-table.ts';
import { keyTable } from '../shared/tables/key-table.ts';
import { ownTables } from '../shared/tables/own-tables.ts';
import { costRows, hasFailed, isApart, sidesText, sizeOfChange, topicOf, withBusyMark } from '../shared/words.ts';
import type { Answer, Opening, Wording } from '../shown-answer.ts';
import { processorDifference, versionCaveats, versionRemarks } from './caveats.ts';
import { compareVersions, versionSections } from './compare-versions.ts';
import { gateOf } from './gate.ts';
import { meanTable, versionCaseTable } from './tables.ts';
import { changeText, hasVerdicts, meanSentences } from './verdict.ts';

export interface VersionOptions extends CompareOptions {
  /** Asks for the regression gate. `problems` has a sentence for each file that was left out. */
  readonly gate?: { readonly problems: readonly string[]; readonly isStrict: boolean } | undefined;
}

/** @throws Incomparable with the reason. */
export function answerForVersions(unsplitSides: readonly Side[], options: VersionOptions): Answer {
  const sides = withFunctionCases(unsplitSides);
  const comparison = compareVersions(sides, options);
  const gate = options.gate && gateOf(sides, comparison, options.gate.problems, options.gate);
  const sections = versionSections(sides, comparison);
  const words = wordingOf(comparison);
  const opening = openingOf(comparison, sides, words.caveats);
  return {
    sides,
    unsplitSides,
    comparison: { ...comparison, headline: opening.brief, bestStrategies: [], ...(gate && { gate }) },
    opening,
    sections,
    cases: casesBySize(comparison, sections).sort((a, b) => Number(isApart(b.row)) - Number(isApart(a.row))),
    caseTable: (title, cases, format) => versionCaseTable(comparison, title, cases, format),
    words,
  };
}

function openingOf(comparison: VersionComparison, sides: readonly Side[], notices: readonly string[]): Opening {
  const titles = comparison.sides.map(({ title }) => title);
  const premise = processorDifference(sides, titles);
  // Another processor has other distances between its cores anyway.
  const moved = premise === undefined ? distanceDifference(sides.map(recordsOf), titles) : [];
  const own = ownTables(sides, titles);
  const verdicts = own === undefined || hasVerdicts(comparison) ? [verdictOf(comparison)] : [];
  const answer = [...moved, ...withBusyMark([...verdicts, ...(own ? [own.sentence] : [])], comparison)].join(' ');
  const tables = own ? [own.table] : [keyTable(comparison, sides), meanTable(comparison)];
  return {
    premise,
    lead: [answer],
    brief: premise === undefined ? answer : `${premise} ${answer}`,
    tables: tables.filter(({ rows }) => rows.length > 0),
    conclusions: [],
    cited: [],
    labs: [],
    changedCases: byChange(comparison),
    // The title and the answer give the core-to-core round trips where they matter.
    changedFacts: comparison.facts.filter(({ name }) => name !== ROUND_TRIP_FACT),
    notices,
    pageNotices: notices,
  };
}

function verdictOf(comparison: VersionComparison): string {
  return comparison.labs.length === 0 ? outcomesText(comparison) : changeText(comparison);
}

/** The cases that failed, then those with a verdict of faster or slower, then the others; each by the size of the change. */
function byChange(comparison: VersionComparison): Row[] {
  const rank = (row: Row): number => 2 * Number(hasFailed(row)) + Number(isApart(row));
  return costRows(comparison).sort((a, b) => rank(b) - rank(a) || sizeOfChange(b) - sizeOfChange(a));
}

function wordingOf(comparison: VersionComparison): Wording {
  const { sides, noiseFloor } = comparison;
  return {
    screenTitle: `${topicOf(comparison)} on one machine: ${sidesText(comparison)}`,
    factsTitle: 'Properties of the runs',
    caveats: versionCaveats(comparison),
    remarks: versionRemarks(comparison),
    method: [
      `A verdict needs 5 runs on each side, a difference beyond the noise floor of ${percent(noiseFloor.ratio)}, and p < 0.01 (Welch’s t-test, or runs that do not overlap), at a false discovery rate of 2 %. With 2 to 4 runs, only a difference beyond 2x counts.`,
      'On one machine, the threshold is multiplied by its drift, and trials are compared only where the core-to-core latency was similar on both sides.',
    ],
    aboutSection: ({ rows }) => [
      ...meanSentences(meansOf(rows, sides.length), comparison),
      `Speed is relative to ${sides[0].title}.`,
    ],
  };
}
