/** The report of one run as one HTML file that needs no network: renders from the record alone. */
import { renderDocument } from '../../io/html/document.ts';
import { html } from '../../io/html/html.ts';
import type { LabResult } from '../../results/format/schema.ts';
import type { CaptionedChart } from '../charts/picture.ts';
import { shownSummaries } from '../charts/shown-summaries.ts';
import { renderTraffic, TRAFFIC_SHEETS } from '../traffic/block.ts';
import { buildViews } from './build-views.ts';
import { pageScripts } from './chart-scripts.ts';
import { type PageSource, renderDetails } from './facts.ts';
import { renderFindings, renderHypotheses } from './findings.ts';
import { firstChartOf } from './first-chart.ts';
import { FirstMention, namedSubjects } from './first-mention.ts';
import { FRAME_SHEET, type Part, renderFrame } from './frame.ts';
import { renderSection } from './lab-section.ts';
import { leadOf, titleOf } from './lead.ts';
import { mainChartOf, renderOpening } from './opening.ts';
import { anchor, chartData, drawView } from './section.ts';
import { renderWarnings } from './warnings.ts';

export type { PageSource };

/** @throws InvalidResult when a section asks for a view that does not exist. */
export async function renderPage(record: LabResult, source: PageSource): Promise<string> {
  return (await renderReport(record, source)).page;
}

/** The page, and the first chart on it, if it has any. */
export async function renderReport(
  record: LabResult,
  source: PageSource,
): Promise<{ page: string; chart: CaptionedChart | null }> {
  const summaries = shownSummaries(record);
  const lead = leadOf(record);
  const built = await Promise.all(summaries.map((summary) => buildViews(record, summary, lead)));
  const views = built.map((own) => own.map((view) => drawView(view.id, view, view.result)));
  const main = mainChartOf(record, lead, summaries, views);
  const first = new FirstMention(namedSubjects(record));
  const opening = renderOpening(record, lead, main, first);
  const parts: Part[] = [
    { id: 'traffic', title: 'Cache lines as messages', content: renderTraffic(record) },
    ...summaries.map((summary, at) => ({
      id: anchor(summary.section.id),
      title: summary.section.title,
      content: renderSection(record, summary, views[at], main, first),
    })),
    { id: 'findings', title: 'More findings', content: renderFindings(record, lead, first) },
    { id: 'claims', title: 'Hypotheses', content: renderHypotheses(record, first) },
    { id: 'warnings', title: 'Warnings', content: renderWarnings(record, summaries, first) },
    { id: 'method', title: 'Machine and method', content: renderDetails(record, source) },
  ].filter(({ content }) => content !== false);
  const page = renderDocument({
    title: `${titleOf(record)}: ${record.headline}`,
    sheets: [FRAME_SHEET, ...TRAFFIC_SHEETS],
    body: html`${renderFrame(record.lab.name, opening, parts)}\n${chartData(views.flat())}`,
    scripts: pageScripts(),
  });
  return { page, chart: firstChartOf(record, main, summaries, views) };
}
