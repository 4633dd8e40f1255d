/** The finding that answers each section's question: the lab's takeaway, else a finding about its cases, else one that needs no particular algorithm. */

import { isRankable } from '../../results/caveats/ranking-rule.ts';
import { crowdedId } from '../../results/format/crowded-section.ts';
import type { Figure, Finding, TableFinding } from '../../results/format/schema.ts';
import { sweptLabel } from '../../results/text/cell-name.ts';
import { statedValue } from '../../results/text/figure-text.ts';
import { statementOf } from '../../results/text/finding-text.ts';
import { operationName } from '../../results/text/operation-name.ts';
import { subjectName } from '../../results/text/subject-name.ts';
import { cellsOf, figuresSentence } from '../../results/text/words.ts';
import { directionOf, exceedsTie, isClearGain } from '../../results/values/contest.ts';
import { sumsThreads } from '../../results/values/thread-shares.ts';
import { lacksSecondCore } from '../plan/placement-needs.ts';
import type { LabSpec, SectionSpec } from '../spec.ts';
import { supportsCause } from './causes.ts';
import { notModelledIn, type TakeawaySpec } from './claims.ts';
import { oversubscriptionCost } from './crowded-takeaway.ts';
import { figuresFrom } from './evidence.ts';
import { inReportOnly } from './finding-order.ts';
import type { Findings } from './findings.ts';
import { canAdvise } from './interrupted.ts';
import { clearGain, pickAll } from './pick.ts';
import { crossoverOf } from './sweep-takeaways.ts';

/** Marks the findings that answer a section's question, and adds one for each other section. Those are in the report only. */
export function withSectionFindings(found: Findings, lab: LabSpec, ofTables: readonly TableFinding[]): Finding[] {
  const measured = new Set(found.record.sections.map(({ id }) => id));
  const hasSubstitutes = lab.overview?.findings !== undefined || lab.sections.some(({ custom }) => custom);
  const findings: Finding[] = [...ofTables];
  const add = (finding: Finding | undefined): void => {
    if (finding !== undefined) findings.push(inReportOnly(finding));
  };

  for (const section of lab.sections.filter(({ id }) => measured.has(id))) {
    const { id, takeaways = [] } = section;
    const own = firstOf(found, id, takeaways);
    const isModelled = [section, ...takeaways.slice(0, 1)].every((spec) => !notModelledIn(found, spec));
    if (own !== undefined || !hasSubstitutes || !isModelled) {
      add(own);
      continue;
    }
    const at = ofTables.findIndex((finding) => homeOf(found, finding) === id);
    if (at >= 0) findings[at] = { ...ofTables[at], section: id };
    else add(genericFinding(found, section));
  }

  for (const { id, furtherFindings = [] } of lab.sections)
    for (const spec of measured.has(id) ? furtherFindings : []) add(findingFrom(found, id, spec));

  const crowded = lab.sections.map(({ id }) => crowdedId(id)).filter((id) => measured.has(id));
  for (const id of crowded.filter((own) => !lab.sections.some((section) => section.id === own)))
    add(firstOf(found, id, [oversubscriptionCost(id)]));
  return findings;
}

/** Sections share cases, so a finding belongs only to the first one that has all of its own. */
function homeOf({ record }: Findings, { figure }: TableFinding): string | undefined {
  return record.sections.find(({ cells }) => figure.cells.every((id) => cells.includes(id)))?.id;
}

/** Returns the first takeaway whose cases the run has. */
function firstOf(found: Findings, section: string, specs: readonly TakeawaySpec[]): Finding | undefined {
  for (const spec of specs) {
    const finding = findingFrom(found, section, spec);
    if (finding !== undefined) return finding;
  }
  return undefined;
}

/** Returns nothing if the run lacks the figures, or was interrupted before it could compare or advise. */
function findingFrom(found: Findings, section: string, spec: TakeawaySpec): Finding | undefined {
  if (notModelledIn(found, spec)) return undefined;
  const { record, floor } = found;
  const figures = figuresFrom(found, section, spec.figures);
  const [figure, ...furtherFigures] = figures;
  const advises = figures.some(({ cells }) => cells.length > 1) || spec.note !== undefined;
  if (figure === undefined || (advises && !canAdvise(record, figures))) return undefined;

  const sentence = spec.sentence?.(figures, found) || figuresSentence(figures, cellsOf(record), floor);
  const cause = confirmedCause(found, spec, figures);
  const note = spec.note?.(found);
  return {
    ...statementOf(record, sentence, figures),
    ...(cause && { cause }),
    ...(note && { note }),
    figure,
    ...(furtherFigures.length > 0 && { furtherFigures }),
    section,
  };
}

function genericFinding(found: Findings, { id, x, y, label }: SectionSpec): Finding | undefined {
  const isCurve = x !== undefined && y === undefined && label === undefined;
  return firstOf(found, id, [...(isCurve ? [crossoverOf({ section: id, over: [] })] : []), fastestCase(found, id)]);
}

/** Calls a case the fastest only if it clearly beats the next one. */
function fastestCase(found: Findings, id: string): TakeawaySpec {
  const [row, next] = pickAll(found, { section: id, where: ({ cell }) => isRankable(cell, found.record) });
  const [section] = found.record.sections.filter((one) => one.id === id);
  return {
    figures: () =>
      next && !canAdvise(found.record, []) ? [] : [...found.figure(row), ...(next ? found.figure(row, next) : [])],
    sentence([time]) {
      const operation = operationName(row.cell.metric);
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
  const isBaselineFaster = baseline && directionOf(found.record, first) === 'loss' && exceedsTie(1 / first.estimate);
  const isExplained = isBaselineFaster && challenger && (spec.explains?.(challenger, baseline, found) ?? true);
  return isExplained ? cause[baseline.subject] : undefined;
}
