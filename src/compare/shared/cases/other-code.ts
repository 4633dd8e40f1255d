/** Cases in which the sides ran different code, so that their ratio says little about what is being compared. */

import { counted, listed } from '../../../io/counted.ts';
import { predatesFinalTier } from '../../../results/format/method.ts';
import type { OtherCode } from '../schema.ts';
import type { Occurrence } from './cases.ts';
import { type CaseCode, caseCode, isSameCode, isSameScenario } from './code-identity.ts';
import { isShared, type Match } from './match-cells.ts';
import { unequalWorkIn, worksOf } from './workloads.ts';

const MAX_NAMED = 4;

/** Returns whether the runs had different code in the algorithm, the library or the benchmark loop. */
export function differInCode(runs: readonly Occurrence[]): boolean {
  return anyPairDiffers(runs, isSameCode);
}

/** Returns whether the runs had different benchmark loops, warmed them up differently, or counted different things. */
export function differInScenario(runs: readonly Occurrence[]): boolean {
  const warmUps = new Set(runs.map(({ cell, record }) => predatesFinalTier(cell, record)));
  const units = new Set(runs.flatMap(({ cell }) => (cell.functions ? [cell.metric.ops] : [])));
  return warmUps.size > 1 || units.size > 1 || anyPairDiffers(runs, isSameScenario);
}

/** Each pair has its own most exact hashes. Files without hashes differ from none. */
function anyPairDiffers(runs: readonly Occurrence[], isSame: (a: CaseCode, b: CaseCode) => boolean): boolean {
  const all = runs.flatMap((run) => caseCode(run) ?? []);
  // A trend has thousands of runs, but few versions of a case.
  const codes = [...new Map(all.map((code) => [JSON.stringify(code), code])).values()];
  return codes.some((a, at) => codes.slice(0, at).some((b) => !isSame(a, b)));
}

export interface MarkedMatches {
  readonly matches: readonly Match[];
  readonly otherCode: OtherCode | null;
}

/**
 * Marks the matches that their code keeps out of all means. If no mean would remain, none is marked, and the headline says so.
 *
 * @param differ - returns whether the code of a case differs in a way that distorts the comparison.
 * @param candidatesIn - returns the timed cases that a mean may include.
 */
export function withCodeMarks(
  matches: readonly Match[],
  differ: (runs: readonly Occurrence[]) => boolean,
  candidatesIn: (timed: readonly Match[]) => readonly Match[] = (timed) => timed,
): MarkedMatches {
  const timed = matches.filter((match) => isShared(match) && match.cell.outcomes === undefined);
  const changed = new Set(timed.filter(({ occurrences }) => differ(occurrences.flat())));
  if (changed.size === 0) return { matches, otherCode: null };

  const averaged = candidatesIn(timed).filter((match) => unequalWorkIn(worksOf(match)) === undefined);
  const isLeftOut = averaged.some((match) => !changed.has(match) && !match.cell.simulatedNetwork);
  // Sections share cells.
  const cells = [...new Set([...changed].map(({ cell }) => cell))];
  const subjects = [...new Set(cells.map(({ subject }) => subject))];
  return {
    matches: matches.map((match) => (isLeftOut && changed.has(match) ? { ...match, isLeftOutForCode: true } : match)),
    otherCode: { cases: cells.length, subjects, isLeftOut },
  };
}

/** `3 cases, of mcs and ticket. The means leave them out.` */
export function otherCodeText({ cases, subjects, isLeftOut }: OtherCode): string {
  const named = subjects.length > MAX_NAMED ? [...subjects.slice(0, MAX_NAMED - 1), 'others'] : subjects;
  const effect = isLeftOut
    ? `The means leave ${cases === 1 ? 'it' : 'them'} out.`
    : 'That alone can explain the differences.';
  return `${counted(cases, 'case')}, of ${listed(named)}. ${effect}`;
}
