/** The one sentence of each section: the lab's own, else a finding about its cases, else one that needs no particular algorithm. */

import { singular } from '../../io/quantity.ts';
import { canWin } from '../../results/caveats/ranking-rule.ts';
import { crowdedId } from '../../results/format/crowded-section.ts';
import type { Figure, Finding, LabResult } from '../../results/format/schema.ts';
import { sweptLabel } from '../../results/text/cell-name.ts';
import { statedValue } from '../../results/text/figure-text.ts';
import { subjectName } from '../../results/text/subject-name.ts';
import { cellsOf } from '../../results/text/words.ts';
import { directionOf, isClearGain, MAX_TIE_RATIO } from '../../results/values/contest.ts';
import { sumsThreads } from '../../results/values/thread-shares.ts';
import { lacksSecondCore } from '../plan/placement-needs.ts';
import type { SectionSpec } from '../spec.ts';
import { answerOf } from './answers.ts';
import { supportsCause } from './causes.ts';
import { notModelledIn, type TakeawaySpec } from './claims.ts';
import { oversubscriptionCost } from './crowded-takeaway.ts';
import type { Findings } from './findings.ts';
import { canAdvise } from './interrupted.ts';
import { clearGain, pickAll } from './pick.ts';
import { crossoverOf } from './sweep-takeaways.ts';

export type Takeaway = NonNullable<LabResult['takeaways']>[number];

/** @param findings - `null`: a section without a takeaway of its own gets none. */
export function sectionTakeaways(
  found: Findings,
  sections: readonly SectionSpec[],
  findings: readonly Finding[] | null,
): Takeaway[] {
  const measured = new Map(found.record.sections.map((section) => [section.id, section]));
  const own = sections
    .filter(({ id }) => measured.has(id))
    .map(
      (section) =>
        firstOf(found, section, section.takeaways ?? []) ?? (findings && substitute(found, section, findings)),
    );
  const crowded = sections
    .flatMap(({ id }) => measured.get(crowdedId(id)) ?? [])
    .filter(({ id }) => !sections.some((section) => section.id === id))
    .map((section) => firstOf(found, section, [oversubscriptionCost(section.id)]));
  return [...own, ...crowded].flatMap((takeaway) => takeaway ?? []);
}

/** Returns the first takeaway whose cases the run has. */
function firstOf(
  found: Findings,
  { id, question }: Pick<SectionSpec, 'id' | 'question'>,
  specs: readonly TakeawaySpec[],
): Takeaway | undefined {
  for (const spec of specs) {
    const answer = answerOf(found, id, { ...spec, question }, cellsOf(found.record)).at(0);
    if (answer === undefined) continue;
    const cause = confirmedCause(found, spec, answer.figures ?? []);
    return { section: id, ...answer, ...(cause && { cause }) };
  }
  return undefined;
}

function substitute(found: Findings, section: SectionSpec, findings: readonly Finding[]): Takeaway | undefined {
  const { id, question, x, y, label, takeaways = [] } = section;
  if ([section, ...takeaways.slice(0, 1)].some((spec) => notModelledIn(found, spec))) return undefined;

  // Sections share cases, so a finding belongs only to the first one that has all of its own.
  const homeOf = ({ figure }: Finding): string | undefined =>
    found.record.sections.find(({ cells }) => figure.cells.every((cell) => cells.includes(cell)))?.id;
  const finding = findings.find((candidate) => homeOf(candidate) === id);
  if (finding !== undefined) {
    const { sentence, figure, cause } = finding;
    const template = sentence.slice(0, -1);
    return { section: id, question, answer: sentence, template, figures: [figure], ...(cause && { cause }) };
  }

  const isCurve = x !== undefined && y === undefined && label === undefined;
  return firstOf(found, section, [
    ...(isCurve ? [crossoverOf({ section: id, over: [] })] : []),
    fastestCase(found, id),
  ]);
}

/** Calls a case the fastest only if it clearly beats the next one. */
function fastestCase(found: Findings, id: string): TakeawaySpec {
  const [row, next] = pickAll(found, { section: id, where: ({ cell }) => canWin(cell, found.record) });
  const [section] = found.record.sections.filter((one) => one.id === id);
  return {
    figures: () =>
      next && !canAdvise(found.record, []) ? [] : [...found.figure(row), ...(next ? found.figure(row, next) : [])],
    sentence([time]) {
      const operation = singular(row.cell.metric.ops);
      const predicate = sumsThreads(row.cell)
        ? `completes one ${operation} every ${statedValue(time)}, over all threads`
        : `takes ${statedValue(time)} per ${operation}`;
      if (!next) return `${subjectName(row.cell.subject)} ${predicate}`;
      const name = sweptLabel(row, section);
      return clearGain(found, row, next)
        ? `The fastest case, ${name}, ${predicate}`
        : `${name} ${predicate}, and no case is clearly faster`;
    },
  };
}

/** Returns the takeaway's cause if the run confirms its effect. The causes describe threads on different cores. */
function confirmedCause(found: Findings, spec: TakeawaySpec, figures: readonly Figure[]): string | undefined {
  const { cause } = spec;
  const first = figures.at(0);
  if (cause === undefined || first === undefined || lacksSecondCore(found)) return undefined;
  if (typeof cause === 'string')
    return (first.unit === 'x' ? supportsCause(found, first, spec) : first.estimate > 0) ? cause : undefined;
  // With --subjects, the baseline may be any algorithm.
  if (found.record.request?.choice.subjects) return undefined;
  const gain = figures.findLast((figure) => figure.unit === 'x' && isClearGain(found.record, figure));
  const [challenger, baseline] = (gain ?? first).cells.map((id) => cellsOf(found.record).get(id));
  if (gain !== undefined) return challenger && supportsCause(found, gain, spec) ? cause[challenger.subject] : undefined;
  const isBaselineFaster =
    baseline && directionOf(found.record, first) === 'loss' && first.estimate < 1 / MAX_TIE_RATIO;
  return isBaselineFaster ? cause[baseline.subject] : undefined;
}
