/** The stored `headline`, `highlight`, `answers` and `advice`. They restate a run's conclusions, and decide nothing. */

import type { Advice, Figure, Overview } from '../../results/format/schema.ts';
import { recommendedId } from '../../results/text/advice-text.ts';
import { cellsOf } from '../../results/text/words.ts';
import type { LabSpec } from '../spec.ts';
import { isObject } from '../subject-predicates.ts';
import { answerFrom, type Conclusion, decisionOf, highlightOf } from './answers.ts';
import { notModelledIn, REAL_MACHINE } from './claims.ts';
import { contestAdvice } from './contest-advice.ts';
import { widerRun } from './evidence.ts';
import { fastestRowFinding } from './fastest-row.ts';
import type { Findings } from './findings.ts';
import { canAdvise } from './interrupted.ts';
import type { Chosen } from './overview-choice.ts';
import type { Grid } from './overview-grid.ts';
import { pick } from './pick.ts';
import type { Takeaway } from './section-takeaways.ts';
import { usageOf } from './usage.ts';

interface Statements {
  readonly grids: readonly Grid[];
  readonly overview: Overview;
  readonly chosen: Chosen | undefined;
  readonly takeaways: readonly Takeaway[];
  /** What the advice rests on, if not on the headline's figures. */
  readonly contests: readonly Figure[] | undefined;
}

type HeadlineFields = Pick<Conclusion, 'headline' | 'highlight' | 'answers' | 'advice'>;

/** The headline is the run's first statement, in the order of findings, choice and takeaways. */
export function headlineFields(found: Findings, lab: LabSpec, statements: Statements): HeadlineFields {
  const first = firstStatement(found, lab, statements);
  if (first === undefined || !canAdvise(found.record, first.figures ?? []))
    return { headline: withoutStatement(found, lab), answers: [], advice: [] };

  const { section, cause, ...answer } = first;
  const { figures = [] } = answer;
  const highlight = highlightOf(
    found.record,
    section,
    figures.flatMap(({ cells }) => cells),
  );
  const { chosen, contests = figures } = statements;
  const advice = chosen?.advice ?? contestAdvice(found, highlight.section, contests, lab.overview?.choice);
  const winners = advice.filter((entry) => recommendedId(entry) === entry.use[0]);
  // A sweep has advice for several points, and so no one piece of code.
  const code = answer.code ?? (advice.length === 1 ? recommendedCode(found, highlight.section, advice[0]) : undefined);
  const conditions = new Set(winners.map(({ note }) => note));
  const note = [cause, answer.note, ...conditions].filter(Boolean).join('\n');
  return {
    headline: answer.answer.replace(/\.$/, ''),
    highlight,
    answers: [{ ...answer, ...(note && { note }), ...(code && { code }) }],
    advice: advice.length > 0 ? [...advice] : adviceWithoutObject(found, lab, statements.grids),
  };
}

/** If the run cannot tell a challenger from the library's object, a program should keep the object. */
function recommendedCode(found: Findings, section: string, advice: Advice): string | undefined {
  const id = recommendedId(advice);
  if (id === advice.use[0]) return advice.code;
  const baseline = pick(found, { section, where: ({ cell }) => cell.id === id });
  if (baseline === undefined) return undefined;
  const subject = found.subject(baseline);
  return isObject(subject) ? (usageOf(subject, baseline.cell) ?? undefined) : undefined;
}

/** A lab with a choice has advice even if the run lacks its object: the fastest row, if possible of the choice's table. */
function adviceWithoutObject(found: Findings, { overview }: LabSpec, grids: readonly Grid[]): Advice[] {
  const choice = overview?.choice;
  if (choice === undefined) return [];
  const own = grids.filter(({ spec }) => spec === choice.of[0].table);
  return fastestRowFinding(found, [...own, ...grids]).flatMap(({ figure }) => {
    const section = found.record.sections.find(({ cells }) => figure.cells.every((id) => cells.includes(id)));
    return section ? contestAdvice(found, section.id, [figure], choice) : [];
  });
}

function firstStatement(
  { record }: Findings,
  lab: LabSpec,
  { overview, chosen, takeaways }: Statements,
): Takeaway | undefined {
  const decision = decisionOf(overview, chosen);
  if (decision === undefined) return takeaways.at(0);
  return { section: record.sections[0].id, ...answerFrom(decision, lab.question, cellsOf(record)) };
}

function withoutStatement(found: Findings, { sections, withoutAnswer }: LabSpec): string {
  if (withoutAnswer !== undefined && found.record.complete) return withoutAnswer;
  const isUnmodelled = sections.some(({ takeaways = [] }) => takeaways.some((spec) => notModelledIn(found, spec)));
  return `No recommendation yet: it needs ${isUnmodelled && found.record.complete ? REAL_MACHINE : widerRun(found)}`;
}
