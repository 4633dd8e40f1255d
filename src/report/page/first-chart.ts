/** The first chart of a report, captioned for use without the page. */
import { isBusy } from '../../results/caveats/disturbance.ts';
import type { LabResult } from '../../results/format/schema.ts';
import type { SectionSummary } from '../../results/values/summary.ts';
import type { CaptionedChart } from '../charts/picture.ts';
import { titleOf } from './lead.ts';
import { type MainChart, originText } from './opening.ts';
import { rankingChart } from './ranking.ts';
import type { Shown } from './section.ts';

/**
 * The main chart; where the page opens with a table, the first chart of a section.
 *
 * @param views - for each summary.
 */
export function firstChartOf(
  record: LabResult,
  main: MainChart | null,
  summaries: readonly SectionSummary[],
  views: readonly (readonly Shown[])[],
): CaptionedChart | null {
  if (main !== null && 'ranking' in main) return withOrigin(record, rankingChart(main.ranking, record));
  const others = summaries.flatMap((summary, at) => views[at].map((view) => ({ view, summary })));
  for (const { view, summary } of main === null ? others : [main, ...others]) {
    const { chart } = view.result;
    const { title } = summary.section;
    if (chart !== null && !view.isDiagnostic)
      return withOrigin(record, { chart, title, notes: view.title === title ? [] : [view.title] });
  }
  return null;
}

function withOrigin(record: LabResult, captioned: CaptionedChart): CaptionedChart {
  const parts = [
    titleOf(record),
    originText(record),
    isBusy(record) && 'provisional: the machine was busy',
    !record.complete && 'interrupted run',
  ];
  return { ...captioned, notes: [...captioned.notes, parts.filter(Boolean).join(' · ')] };
}
