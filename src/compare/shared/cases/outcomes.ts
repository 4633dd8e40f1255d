/** Cases that count outcomes instead of time, as litmus tests do: how often each side saw a reordering. */

import { counted, listed } from '../../../io/counted.ts';
import { reorderedOf, shareText } from '../../../results/values/outcomes.ts';
import type { ComparedOutcome, LabComparison } from '../schema.ts';
import type { Match } from './match-cells.ts';
import { candidateOf, cellsKey, sweptName } from './plan-tables.ts';

/** Those that two sides have counted, summed over the runs of each side. */
export function compareOutcomes(matches: readonly Match[]): ComparedOutcome[] {
  const counting = matches.filter(({ cell }) => cell.outcomes !== undefined);
  return [...Map.groupBy(counting, cellsKey).values()].flatMap(([match]) => {
    const seen = match.occurrences.map((own) => own.flatMap(({ cell }) => reorderedOf(cell) ?? []));
    if (seen.filter(({ length }) => length > 0).length < 2) return [];
    const sides = seen.map((runs) => {
      const sum = (key: 'times' | 'total') => runs.reduce((all, run) => all + run[key], 0);
      return runs.length === 0 ? null : { times: sum('times'), total: sum('total') };
    });
    const { record, section, cell } = match;
    const label = `${section.title}: ${sweptName(candidateOf(match))}`;
    return { lab: record.lab.name, label, backend: cell.backend, outcome: seen.flat()[0].name, sides };
  });
}

/** `Reorderings occurred in 4 of 20 tests on epyc and 11 of 20 tests on mac.` */
export function outcomesText({ outcomes, sides }: Pick<LabComparison, 'outcomes' | 'sides'>): string {
  const counts = sides.map(({ title }, side) => {
    const own = outcomes.flatMap((one) => one.sides[side] ?? []);
    return `${own.filter(({ times }) => times > 0).length} of ${counted(own.length, 'test')} on ${title}`;
  });
  return `Reorderings occurred in ${listed(counts)}.`;
}

/** A test's name and each side's share of reorderings; the tests in which one occurred come first. */
export function outcomeRows({ outcomes }: LabComparison): [name: string, shares: (string | null)[]][] {
  const occurred = ({ sides }: ComparedOutcome) => Number(sides.some((side) => side?.times));
  return outcomes
    .toSorted((a, b) => occurred(b) - occurred(a))
    .map(({ label, backend, sides }) => [`${label}, ${backend}`, sides.map((side) => (side ? shareText(side) : null))]);
}
