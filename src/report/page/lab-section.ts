/** A section of a lab's report: its chart, one sentence on what that means, and everything else folded. */
import { type Content, type Html, html } from '../../io/html/html.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { placementSentence, smtCaveat } from '../../results/text/placement-span.ts';
import { takeawaysOf } from '../../results/text/words.ts';
import { countsOutcomes } from '../../results/values/outcomes.ts';
import type { SectionSummary } from '../../results/values/summary.ts';
import { type FirstMention, sentencesOf } from './first-mention.ts';
import { measurementsTable } from './measurements.ts';
import { inverseThroughputNote } from './method.ts';
import type { MainChart } from './opening.ts';
import { outcomesTable } from './outcomes.ts';
import { folded, renderChartOrTable, renderFigure, renderTwin, type Shown, scrolling } from './section.ts';

/** The table of all cases is open where a case failed, or nothing else shows. */
export function renderSection(
  record: LabResult,
  summary: SectionSummary,
  views: readonly Shown[],
  main: MainChart | null,
  first: FirstMention,
): Html {
  const { section, rows } = summary;
  const { title } = section;
  const above = views.find((view) => main !== null && 'view' in main && main.view === view);
  const isRanked =
    main !== null && 'ranking' in main && main.ranking.summary === summary && main.ranking.isWholeSection;
  const isAbove = above !== undefined || isRanked;
  const candidates = isAbove ? [] : views.filter(({ isDiagnostic }) => !isDiagnostic);
  const open =
    candidates.find(({ result, isSupporting }) => result.chart !== null && !isSupporting) ?? candidates.at(0);
  const isBare = open === undefined && !isAbove && !countsOutcomes(summary);
  const isTableOpen = isBare || rows.some(({ failure }) => failure !== null);
  const [opening = '', ...more] = takeawaysOf(record, section).flatMap(sentencesOf);
  const takeaway = first.unsaid(opening);
  const notes = renderNotes(record, summary, [more.join(' '), (above ?? open)?.result.sentence ?? ''], first);
  const table = measurementsTable(summary, record, first);
  const fold = (view: Shown): Content => {
    const { chart, table, sentence } = view.result;
    const twin = table !== null && renderTwin(`${title}, ${view.title}`, table);
    if (view === open || view === above) return chart !== null && twin && folded(`${view.title}, as a table`, twin);
    return folded(view.title, [renderFigure(view), note(first.unsaid(sentence)), twin]);
  };
  return html`${isAbove && html`<div class="note"><a href="#content">↑ Chart in the summary</a></div>`}
${open !== undefined && renderChartOrTable(title, open)}
${isTableOpen && table}
${takeaway !== '' && html`<p>${takeaway}</p>`}
<div class="folds inline">
${folded('Notes', notes)}
${views.map(fold)}
${countsOutcomes(summary) && folded('All outcomes', scrolling(`${title}, outcomes`, outcomesTable(record, summary)))}
${!isTableOpen && folded('All measurements', table)}
</div>`;
}

function renderNotes(
  record: LabResult,
  { section, rows }: SectionSummary,
  remarks: readonly string[],
  first: FirstMention,
): Content {
  const cells = rows.map(({ cell }) => cell);
  const placement = placementSentence(cells, record);
  const texts = [
    ...remarks,
    inverseThroughputNote(cells),
    placement && `${placement} ${smtCaveat(cells, record)}`,
    section.law === null ? '' : `Model: ${section.law}.`,
  ];
  return [
    html`<p class="note">${first.unsaid(section.question)}</p>`,
    texts.map((text) => note(first.unsaid(text))),
    first.key(cells.map(({ subject }) => subject)),
  ];
}

function note(text: string): Content {
  return text !== '' && html`<p class="note">${text}</p>`;
}
