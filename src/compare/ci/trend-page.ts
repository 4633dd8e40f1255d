/** The page of `npm run trend`: the geometric mean of each lab, then every case. */

import { counted } from '../../io/counted.ts';
import { type Html, html } from '../../io/html/html.ts';
import { moment } from '../../io/moment.ts';
import { duration, times } from '../../io/quantity.ts';
import { costAxis, logAxis } from '../../report/charts/axis.ts';
import { renderFramedPage } from '../../report/page/framed-page.ts';
import { drawView, folded, renderFigure, renderTwin, type Shown } from '../../report/page/section.ts';
import { isSimulated } from '../../results/caveats/model-error.ts';
import { sweptLabel } from '../../results/text/cell-name.ts';
import { rowLabels, sweepValue } from '../../results/text/row-label.ts';
import { backendName } from '../../results/text/series-style.ts';
import type { Source } from '../../results/values/shown-figure.ts';
import { keyOf } from '../shared/cases/cases.ts';
import { changedScenarios, changesSinceFirst, type LabTrend, type Trend, type TrendPoint } from './trend.ts';
import { type TrendLine, trendChart } from './trend-chart.ts';
import { type Transition, transitionsOf } from './trend-steps.ts';
import { trendNotes, trendTable } from './trend-summary.ts';

/** Lines in one chart: as many as there are colours. */
const MAX_LINES = 7;
/** The overview reaches at least this factor above and below 1, so that noise does not fill it. */
const MIN_SPAN = 1.5;

export function renderTrend(trend: Trend): string {
  const { steps, labs } = trend;
  const overview = overviewOf(trend);
  const summary = trendTable(trend);
  const charts = labs.map((lab, at) => caseCharts(lab, trend, `lab-${at}`));
  const opening = html`<h1>Trend over ${counted(steps.length, 'measurement')}</h1>
<p class="meta">${[...new Set(steps.map(({ machine }) => machine.cpu.model ?? 'unknown CPU'))].join(' · ')}</p>
${renderFigure(overview)}
${trend.changes.flat().length > 0 && html`<p class="note">A vertical line marks each change of the conditions.</p>`}
<p class="caption"><b>${summary.title}</b></p>
${renderTwin(summary.title, summary)}
${trendNotes(trend).map((text) => html`<p class="notice">${text}</p>`)}
<p class="note">Means are geometric. Identical code also differs between runs, so a trend gives no verdicts. The error bars below are 95 % confidence intervals, within the run for a single run and between runs for a series.</p>`;
  const parts = [
    ...labs.map((lab, at) => ({ id: `lab-${at}`, title: lab.name, content: charts[at].map(renderChart) })),
    { id: 'measurements', title: 'Measurements', content: renderSteps(trend) },
  ];
  const title = `Trend: ${labs.map(({ name }) => name).join(', ')}`;
  return renderFramedPage({ kind: 'trend', title, opening, parts, charts: [overview, ...charts.flat()] });
}

function ratioRange(transitions: readonly Transition[]): string {
  const ratios = transitions.map(({ ratio }) => ratio);
  const [low, high] = [times(Math.min(...ratios)), times(Math.max(...ratios))];
  return low === high ? low : `${low} to ${high}`;
}

/** Returns the transitions of all labs, by the step at which they end. */
function transitionsByStep(labs: readonly LabTrend[]): Map<number, Transition[]> {
  const all = labs.flatMap(({ points }) => transitionsOf(points));
  return Map.groupBy(all, ({ after }) => after.step);
}

function sourceOfTrend({ labs }: Trend): Source {
  const records = labs.flatMap(({ points }) => points.flatMap((point) => point.records));
  return records.some(isSimulated) ? 'simulated' : 'measured';
}

function overviewOf(trend: Trend): Shown {
  const lines = trend.labs.map(
    ({ name, points }): TrendLine => ({
      name,
      points: changesSinceFirst(points).flatMap((change, at) => {
        if (change === null) return [];
        const text = `${times(change.ratio)} over ${counted(change.cases, 'case')}`;
        return { step: points[at].step, figure: { estimate: change.ratio, low: null, high: null }, text };
      }),
    }),
  );
  const title = 'time relative to the first measurement';
  const chart = trendChart(lines, trend, (values) =>
    logAxis(Math.min(1 / MIN_SPAN, ...values), Math.max(MIN_SPAN, ...values), {
      title,
      measure: { quantity: title, unit: 'x' },
    }),
  );
  return drawView(
    'overview',
    { title },
    { sentence: `Each lab's ${title}; lower is faster.`, chart, table: null },
    sourceOfTrend(trend),
  );
}

interface NamedCase {
  readonly key: string;
  readonly name: string;
  /** Its section and backend. */
  readonly group: string;
}

/** Each case once, as the latest run that has it names it. */
function namedCases(points: readonly TrendPoint[]): NamedCase[] {
  const all = points.toReversed().flatMap(({ records, times }) =>
    records.flatMap((record) =>
      record.sections.flatMap((section) => {
        const cells = record.cells.filter((cell) => section.cells.includes(cell.id) && times.has(keyOf(cell)));
        const labels = rowLabels(cells, section);
        return cells.map((cell) => ({
          key: keyOf(cell),
          name: sweptLabel({ label: labels.get(cell.id) ?? cell.id, x: sweepValue(cell, section.x) }, section),
          group: `${section.title}, in ${backendName(cell)}`,
        }));
      }),
    ),
  );
  return [...Map.groupBy(all, ({ key }) => key).values()].map(([latest]) => latest);
}

/** Of the cases that were timed twice or more. Without pictures, as there may be hundreds; each has its table. */
function caseCharts({ points }: LabTrend, trend: Trend, id: string): Shown[] {
  const groups = [...Map.groupBy(namedCases(points), ({ group }) => group)].flatMap(([title, cases]) => {
    const lines = cases.map((one) => lineOf(one, points)).filter(({ points }) => points.length > 1);
    const count = Math.ceil(lines.length / MAX_LINES);
    return Array.from({ length: count }, (_, at) => ({
      title: count === 1 ? title : `${title} (${at + 1} of ${count})`,
      lines: lines.slice(Math.ceil((at * lines.length) / count), Math.ceil(((at + 1) * lines.length) / count)),
    }));
  });
  const changed = new Set(changedScenarios(points));
  return groups.map(({ title, lines }, at) => {
    const chart = trendChart(lines, trend, (values) => costAxis(values, { title: 'per operation' }));
    const rows = lines.map(({ key, name, points }) => {
      const [first, last] = [points[0], points[points.length - 1]];
      const ratio = times(last.figure.estimate / first.figure.estimate);
      return [name, first.text, last.text, changed.has(key) ? `${ratio}, other loop` : ratio];
    });
    const table = { head: ['', 'first', 'latest', 'latest / first'], rows };
    return {
      id: `${id}-${at}`,
      title,
      result: { sentence: `${title}: time per operation`, chart, table },
      source: sourceOfTrend(trend),
      image: null,
    };
  });
}

function lineOf({ key, name }: NamedCase, points: readonly TrendPoint[]): TrendLine & { readonly key: string } {
  return {
    key,
    name,
    points: points.flatMap(({ step, times }) => {
      const figure = times.get(key)?.figure;
      return figure ? { step, figure, text: duration(figure.estimate) } : [];
    }),
  };
}

function renderChart(shown: Shown): Html {
  const { id, title, result } = shown;
  return html`<h3>${title}</h3>${renderFigure(shown)}
${result.table !== null && folded('First and latest values', renderTwin(`${title}, ${id}`, result.table))}`;
}

function renderSteps({ steps, changes, labs }: Trend): Html {
  const ratios = new Map([...transitionsByStep(labs)].map(([step, own]) => [step, ratioRange(own)]));
  return renderTwin('Measurements', {
    head: ['', 'started', 'time / previous', 'label', 'commit', 'Node.js', 'changed'],
    rows: steps.map(({ startedAt, machine, lab }, at) => [
      String(at + 1),
      moment(startedAt),
      ratios.get(at) ?? '–',
      machine.label ?? '–',
      lab.commit?.slice(0, 7) ?? '–',
      machine.runtime.node,
      changes[at].join('; ') || '–',
    ]),
  });
}
