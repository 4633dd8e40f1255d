/** A user's scenarios are concluded once for each function, and the conclusions share one screen. */
import type { Finding, LabResult } from '../../../results/format/schema.ts';
import type { FunctionView } from '../../../results/values/function-views.ts';
import type { LabSpec } from '../../spec.ts';
import type { Conclusion } from '../answers.ts';
import { leadingWith } from '../overview-findings.ts';
import { SPEED } from '../quantities.ts';
import { FAILED_CASES } from './failures.ts';

/** @param views - the leading function's first. */
export function concludeByFunction(
  lab: LabSpec,
  views: readonly FunctionView[],
  conclude: (lab: LabSpec, record: LabResult) => Conclusion,
): Conclusion {
  let tableCount = 0;
  const conclusions = views.map((view) => {
    const [{ title }] = view.record.sections;
    const tables = lab.overview?.tables.slice(0, 1).map((table) => ({ ...table, name: title })) ?? [];
    const conclusion = conclude({ ...lab, overview: { ...lab.overview, tables } }, view.record);
    const firstTable = tableCount;
    tableCount += conclusion.overview?.tables.length ?? 0;
    return view.group.name === null ? conclusion : attributed(conclusion, view, firstTable);
  });
  const [leading] = conclusions;
  if (conclusions.length === 1 || leading.overview === undefined) return leading;

  const tables = conclusions.flatMap(({ overview }) => overview?.tables ?? []);
  const failures = leading.overview.findings.filter(isFailure);
  const byFunction = conclusions.map(
    ({ overview }) => overview?.findings.filter((finding) => !isFailure(finding)) ?? [],
  );
  const firsts = byFunction.flatMap((own) => own.slice(0, 1));
  // The first finding is the headline, which belongs to the leading function.
  const findings =
    leading.overview.findings.length > 0 ? [...failures, ...leadingWith(firsts, [], byFunction.flat())] : [];
  const { otherDistance } = leading.overview;
  return { ...leading, overview: { tables, findings, ...(otherDistance && { otherDistance }) } };
}

function isFailure({ figure }: Finding): boolean {
  return figure.quantity === FAILED_CASES;
}

/** Names the function in each statement, except in those about a failure, which ends the whole row. */
function attributed(conclusion: Conclusion, { group, record }: FunctionView, firstTable: number): Conclusion {
  const { headline, answers, takeaways = [], overview } = conclusion;
  if (overview === undefined || answers.length === 0) return conclusion;
  // A ratio holds for all functions that keep step, but a time is still that of one.
  const holdsForAll = group.standsForAll && overview.findings.length > 0;
  // A caveat may follow the first sentence.
  const named = (text: string): string =>
    holdsForAll ? text : text.replace(/\. |\.?$/, (stop) => ` (${record.sections[0].title})${stop}`);
  const findings = overview.findings.map((finding): Finding => {
    if (isFailure(finding)) return finding;
    const { sentence, figure, table } = finding;
    const quantity = figure.quantity === SPEED.id ? `rate-of-function-${group.position}` : figure.quantity;
    return { ...finding, sentence: named(sentence), figure: { ...figure, quantity }, table: firstTable + table };
  });
  const namedAnswer = <Answer extends Conclusion['answers'][number]>(own: Answer): Answer => {
    const { note: _, ...answer } = own; // it repeats the findings
    return { ...answer, answer: named(own.answer), ...(own.template && { template: named(own.template) }) } as Answer;
  };
  return {
    ...conclusion,
    ...(!findings.some(isFailure) && { headline: named(headline), answers: answers.map(namedAnswer) }),
    takeaways: takeaways.map(namedAnswer),
    overview: { ...overview, findings },
  };
}
