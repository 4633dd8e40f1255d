/** Which one is best: bars with intervals, both backends side by side, best first. */

import { wrapWidth } from '../../io/text-width.ts';
import { isRankable } from '../../results/caveats/ranking-rule.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { cellName, sharedTraits } from '../../results/text/cell-name.ts';
import { operationName } from '../../results/text/operation-name.ts';
import { sectionScale } from '../../results/text/section-scale.ts';
import { algorithmColour, backendName } from '../../results/text/series-style.ts';
import { subjectName } from '../../results/text/subject-name.ts';
import type { SectionSummary, SummaryRow } from '../../results/values/summary.ts';
import { TIME } from '../charts/axis.ts';
import { type Bar, groupedBars } from '../charts/grouped-bars.ts';
import { type ChartSpec, noChart, type View } from '../charts/view.ts';

/** What fits below the bars on a phone. */
const MAX_TITLE_COLUMNS = 22;

export default {
  name: 'strategies',
  title: 'Comparison',
  build(record, _section, summary) {
    const scored = summary.rows.filter((row) => row.median !== null).sort(bestFirst);
    if (scored.length === 0) return noChart('no case has a result');
    const note = controlNote(record, scored);
    return {
      sentence: caption(summary, scored),
      chart: chart(record, summary, scored),
      ...(note !== undefined && { chartNote: note }),
      table: null,
      repeatsMeasurements: true,
    };
  },
} satisfies View;

function bestFirst(a: SummaryRow, b: SummaryRow): number {
  const difference = (b.median ?? 0) - (a.median ?? 0);
  return a.cell.metric.better === 'higher' ? difference : -difference;
}

function caption({ rows }: SectionSummary, scored: readonly SummaryRow[]): string {
  const { metric } = scored[0].cell;
  const what = metric.unit === 'ns' ? `Time per ${operationName(metric)}` : 'Throughput';
  const failed = rows.length - scored.length;
  const missing = failed === 0 ? '' : ` ${failed} ${failed === 1 ? 'case has' : 'cases have'} no result.`;
  return `${what}; a ${metric.unit === 'ns' ? 'shorter' : 'longer'} bar is faster.${missing}`;
}

function controlsOf({ subjects }: LabResult): Set<string> {
  return new Set(subjects.flatMap(({ name, facts }) => (facts.control === undefined ? [] : name)));
}

/** Without it, the mark of the fastest bar would seem to be misplaced. */
function controlNote(record: LabResult, scored: readonly SummaryRow[]): string | undefined {
  const controls = controlsOf(record);
  const [{ cell: best }] = scored;
  const competing = scored.filter(({ cell }) => !controls.has(cell.subject));
  if (!controls.has(best.subject) || competing.length < 2) return undefined;
  return `${subjectName(best.subject)} is only a baseline, so it is not ranked.`;
}

function chart(record: LabResult, summary: SectionSummary, scored: readonly SummaryRow[]): ChartSpec {
  const controls = controlsOf(record);
  const { baseline } = summary;
  const scale = sectionScale(summary);
  const isTime = scored[0].cell.metric.unit === 'ns';
  // Cells without a score come last and are named as such.
  const rows = [...scored, ...summary.rows.filter((row) => row.median === null)];
  const byName = Map.groupBy(rows, (row) => cellName(row, summary, 'backend'));
  const isControl = ({ cell }: SummaryRow): boolean => controls.has(cell.subject);
  const isReference = (row: SummaryRow): boolean => isControl(row) && !rows.every(isControl);
  const competing = scored.filter((row) => !isControl(row) && isRankable(row.cell, record));
  const fastest = competing.length > 1 ? competing[0] : undefined;
  const backends = (['js', 'wasm'] as const).filter((backend) => rows.some(({ cell }) => cell.backend === backend));
  const colours = [...byName.values()].map(([{ style }]) => algorithmColour(style));
  const series = backends.map((backend, at) => ({
    style: {
      label: backendName({ ...rows[0].cell, backend }),
      // The colour is the algorithm's, so a second backend has hollow bars.
      ...(at === 0 ? { isTinted: true } : { backgroundColor: 'var(--paper)' }),
      borderColor: colours,
      borderWidth: 1.5,
      borderSkipped: false,
      pointStyle: 'rect',
    },
    bars: [...byName.values()].map((own) => {
      const row = own.find(({ cell }) => cell.backend === backend);
      return row === undefined ? null : bar(row, cellName(row, summary), row === fastest);
    }),
  }));
  const hasLine = baseline?.median != null && scored.length > 1 && !isReference(baseline);
  const traits = sharedTraits(summary);
  const { metric } = rows[0].cell;
  const unit = isTime ? `${scale.unit} per ${operationName(metric)}` : scale.unit;
  const oneLine = [unit, ...traits].join(' · ');
  const title = [
    ...(oneLine.length <= MAX_TITLE_COLUMNS ? [oneLine] : [unit, traits.join(' · ')]),
    ...(hasLine ? [`dashed: ${cellName(baseline, summary)}`] : []),
  ].flatMap((line) => wrapWidth(line, MAX_TITLE_COLUMNS));
  return groupedBars({
    names: [...byName.keys()],
    series,
    scale,
    measure: isTime ? TIME : { quantity: 'throughput', unit: `${metric.ops ?? 'ops'}/s` },
    title,
    baseline: hasLine ? baseline.median : null,
  });
}

function bar({ median, low, high, verdict, failure }: SummaryRow, name: string, isFastest: boolean): Bar {
  return median === null
    ? { name, value: null, word: verdict, why: failure }
    : { name, value: median, low, high, isFastest };
}
