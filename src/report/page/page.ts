/** The report of one run as one HTML file that needs no network: renders from the record alone. */
import { renderDocument } from '../../io/html/document.ts';
import { type Content, type Html, html } from '../../io/html/html.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { placementSentence, smtCaveat } from '../../results/text/placement-span.ts';
import { takeawaysOf } from '../../results/text/words.ts';
import { countsOutcomes } from '../../results/values/outcomes.ts';
import type { SectionSummary } from '../../results/values/summary.ts';
import { shownSummaries } from '../charts/shown-summaries.ts';
import { buildViews } from './build-views.ts';
import { pageScripts } from './chart-scripts.ts';
import { type PageSource, renderDetails } from './facts.ts';
import { renderFindings, renderHypotheses } from './findings.ts';
import { FirstMention, namedSubjects } from './first-mention.ts';
import { FRAME_SHEET, type Part, renderFrame } from './frame.ts';
import { leadOf, titleOf } from './lead.ts';
import { measurementsTable } from './measurements.ts';
import { inverseThroughputNote } from './method.ts';
import { type MainChart, mainChartOf, renderOpening } from './opening.ts';
import { outcomesTable } from './outcomes.ts';
import {
  anchor,
  chartData,
  drawView,
  folded,
  renderChartOrTable,
  renderFigure,
  renderTwin,
  type Shown,
  scrolling,
} from './section.ts';
import { renderWarnings } from './warnings.ts';

export type { PageSource };

/** @throws InvalidResult when a section asks for a view that does not exist. */
export async function renderPage(record: LabResult, source: PageSource): Promise<string> {
  const summaries = shownSummaries(record);
  const lead = leadOf(record);
  const built = await Promise.all(summaries.map((summary) => buildViews(record, summary, lead)));
  const views = built.map((own) => own.map((view) => drawView(view.id, view, view.result)));
  const main = mainChartOf(record, lead, summaries, views);
  const first = new FirstMention(namedSubjects(record));
  const opening = renderOpening(record, lead, main, first);
  const parts: Part[] = [
    { id: 'findings', title: 'More findings', content: renderFindings(record, lead, first) },
    ...summaries.map((summary, at) => ({
      id: anchor(summary.section.id),
      title: summary.section.title,
      content: renderSection(record, summary, views[at], main, first),
    })),
    { id: 'claims', title: 'Hypotheses', content: renderHypotheses(record, first) },
    { id: 'warnings', title: 'Warnings', content: renderWarnings(record, summaries, first) },
    { id: 'method', title: 'Machine and method', content: renderDetails(record, source) },
  ].filter(({ content }) => content !== false);
  return renderDocument({
    title: `${titleOf(record)}: ${record.headline}`,
    sheets: [FRAME_SHEET],
    body: html`${renderFrame(record.lab.name, opening, parts)}\n${chartData(views.flat())}`,
    scripts: pageScripts(),
  });
}

function isMain(view: Shown, main: MainChart | null): boolean {
  return main !== null && 'view' in main && main.view === view;
}

/** One chart is open, and the rest is folded. The table of all cases is open where a case failed, or nothing else shows. */
function renderSection(
  record: LabResult,
  summary: SectionSummary,
  views: readonly Shown[],
  main: MainChart | null,
  first: FirstMention,
): Html {
  const { section, rows } = summary;
  const { title, law } = section;
  const rest = views.filter((view) => !isMain(view, main));
  const ranking = main !== null && 'ranking' in main ? main.ranking : null;
  const repeated = ranking?.summary === summary && ranking.isWholeSection ? views[0] : undefined;
  const open = rest.find((view) => view !== repeated && !view.isDiagnostic);
  const sentence = ({ result }: Shown) => html`<p class="note">${first.unsaid(result.sentence)}</p>`;
  const twin = ({ title: name, result: { table } }: Shown) => table !== null && renderTwin(`${title}, ${name}`, table);
  const tableOf = (view: Shown): Content =>
    view.result.chart !== null && view.result.table !== null && folded(`${view.title}, as a table`, twin(view));
  const table = measurementsTable(summary, record, first);
  const cells = rows.map(({ cell }) => cell);
  const placement = first.unsaid(placementSentence(cells, record));
  const timeNote = first.unsaid(inverseThroughputNote(cells));
  const isAbove = rest.length < views.length || repeated !== undefined;
  const isBare = open === undefined && !isAbove;
  const isTableOpen = rows.some(({ failure }) => failure !== null) || (isBare && !countsOutcomes(summary));
  return html`<p class="question">${first.unsaid(section.question)}</p>
${takeawaysOf(record, section).map((text) => html`<p>${text}</p>`)}
${timeNote !== '' && html`<p class="note">${timeNote}</p>`}
${placement !== '' && html`<p class="note">${placement} ${first.unsaid(smtCaveat(cells, record))}</p>`}
${open === undefined && isAbove && html`<p>The <a href="#content">summary</a> has the chart of this section.</p>`}
${open !== undefined && [html`<p class="caption"><b>${open.title === title ? '' : open.title}</b></p>`, renderChartOrTable(title, open), sentence(open)]}
${isTableOpen && table}
${first.key(rows.map(({ cell }) => cell.subject))}
${law !== null && html`<p class="note">${first.unsaid(`Model: ${law}.`)}</p>`}
<div class="folds">
${views.map((view) => (view === open || isMain(view, main) ? tableOf(view) : folded(view.title, [sentence(view), renderFigure(view), twin(view)])))}
${countsOutcomes(summary) && folded('All outcomes', scrolling(`${title}, outcomes`, outcomesTable(record, summary)))}
${!isTableOpen && folded('All measurements', table)}
</div>`;
}
