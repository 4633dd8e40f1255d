/** The chart of a recommendation: the algorithms that competed in its situation, best first, as a table with bars. */

import { type Content, type Html, html } from '../../io/html/html.ts';
import {
  CI,
  duration,
  formatInterval,
  inScale,
  OF_RATIO,
  type Scale,
  significant,
  singular,
  times,
} from '../../io/quantity.ts';
import type { Advice, Cell, LabResult, Subject } from '../../results/format/schema.ts';
import { outcomeOf, recommendedId } from '../../results/text/advice-text.ts';
import { intervalScope } from '../../results/text/interval-scope.ts';
import { paramText } from '../../results/text/param-text.ts';
import { withDetails } from '../../results/text/row-label.ts';
import { sectionScale } from '../../results/text/section-scale.ts';
import { algorithmColour, backendName } from '../../results/text/series-style.ts';
import { subjectName } from '../../results/text/subject-name.ts';
import { type BarScale, barScaleText, needsLogScale, shareOnScale } from '../../results/values/bar-scale.ts';
import type { Ratio, SectionSummary, SummaryRow } from '../../results/values/summary.ts';
import { barAxis } from '../charts/axis.ts';
import type { CaptionedChart } from '../charts/picture.ts';
import { barRows } from '../charts/row-chart.ts';
import { shownRatio } from '../charts/shown-summaries.ts';
import type { FirstMention } from './first-mention.ts';

export interface Ranking {
  readonly summary: SectionSummary;
  /** Best first; all have a result. */
  readonly rows: readonly SummaryRow[];
  readonly advice: Advice;
  /** The case that the advice names first. */
  readonly best: SummaryRow;
  /** What speedups refer to. */
  readonly reference: SummaryRow;
  /** `2 threads`: what tells these rows from the others of the section. */
  readonly situation: readonly string[];
  /** Slower algorithms for which the first screen has no room. */
  readonly omitted: number;
  /** Whether the section has nothing else but controls and the other backend. */
  readonly isWholeSection: boolean;
}

const MAX_ROWS = 12;
/** A confidence interval is cut off at this multiple of the longest bar, so that it does not shrink all bars. */
const MAX_REACH = 1.3;

/** `null` where no section has a result of the recommended case. */
export function rankingOf(advice: Advice, record: LabResult, summaries: readonly SectionSummary[]): Ranking | null {
  const { use, gain, section } = advice;
  const measured = (summary: SectionSummary | undefined, id: string | undefined) =>
    summary?.rows.find(({ cell, median }) => cell.id === id && median !== null);
  const summary = summaries.find((one) => measured(one, use[0]) && (section ?? one.section.id) === one.section.id);
  const best = measured(summary, use[0]);
  if (summary === undefined || best === undefined) return null;
  const rival = measured(summary, gain?.cells[1]);
  const varied = variedSettings(summary);
  // Controls are measured for comparison; no program would use one.
  const isCompetitor = ({ cell, median }: SummaryRow) =>
    median !== null && !hasFact(cell, 'control', record) && competes(cell, best.cell, varied, record);
  // Beside other libraries, ours competes as they do: through its objects, not through an algorithm's raw functions.
  const isOfLibraries =
    hasFact(best.cell, 'object', record) && summary.rows.some(({ cell }) => hasFact(cell, 'peer', record));
  const isLibrary = ({ cell }: SummaryRow) => hasFact(cell, 'object', record) || hasFact(cell, 'peer', record);
  const all = summary.rows
    .filter((row) => row === rival || row === best || (isCompetitor(row) && (!isOfLibraries || isLibrary(row))))
    .sort((a, b) => (a.perOpNs ?? 0) - (b.perOpNs ?? 0));
  const reference = rival ?? all.find((row) => row === summary.baseline) ?? best;
  const kept = new Set([...new Set([best, reference, ...all])].slice(0, MAX_ROWS));
  const { x } = summary.section;
  const own = settingsOf(best.cell);
  return {
    summary,
    rows: all.filter((row) => kept.has(row)),
    advice,
    best,
    reference,
    situation: [...new Set(['threads', ...(x === null ? varied : [x])])].flatMap((name) => own.get(name) ?? []),
    omitted: all.length - kept.size,
    isWholeSection:
      summary.rows.every(
        ({ label, cell }) =>
          hasFact(cell, 'control', record) ||
          [...kept].some((row) => row.label === label && row.cell.threads === cell.threads),
      ) && x === null,
  };
}

function hasFact(cell: Cell, fact: 'control' | 'peer' | 'object', record: LabResult): boolean {
  return factsOf(cell, record)[fact] !== undefined;
}

function factsOf({ subject }: Cell, { subjects }: LabResult): Subject['facts'] {
  return subjects.find(({ name }) => name === subject)?.facts ?? {};
}

function settingsOf({ params, threads, placement }: Cell): Map<string, string> {
  const numbers = Object.entries({ ...params, threads }).map(
    ([name, value]) => [name, paramText(name, value)] as const,
  );
  return new Map([...numbers, ['placement', `placement ${placement.policy}`]]);
}

/** Those in which the cases of one algorithm differ. Other differences belong to the algorithms: tunables, a server thread. */
function variedSettings({ rows }: SectionSummary): string[] {
  const varied = [...Map.groupBy(rows, ({ cell }) => cell.subject).values()].flatMap((own) => {
    const [first, ...others] = own.map(({ cell }) => settingsOf(cell));
    return [...first.keys()].filter((name) => others.some((other) => other.get(name) !== first.get(name)));
  });
  return [...new Set(varied)];
}

/** A third-party baseline or an object of the library, which has only one backend, competes in that. */
function competes(cell: Cell, best: Cell, varied: readonly string[], record: LabResult): boolean {
  const [ours, theirs] = [cell, best].map(settingsOf);
  const isComparable =
    cell.backend === best.backend || hasFact(cell, 'peer', record) || hasFact(cell, 'object', record);
  return isComparable && varied.every((name) => ours.get(name) === theirs.get(name));
}

export function renderRanking(ranking: Ranking, record: LabResult, first: FirstMention): Html {
  const { summary, rows, advice, best } = ranking;
  const { metric, backend } = best.cell;
  const recommended = recommendedId(advice);
  const scale = sectionScale({ rows });
  const values = barValues(rows);
  const barScale: BarScale = { isTime: metric.unit === 'ns', isLogarithmic: needsLogScale(values) };
  const shareOf = shareOnScale([...values, axisEnd(rows)], barScale);
  const hasIntervals = rows.some(({ low }) => low !== null);
  const line = (row: SummaryRow) => {
    const { cell } = row;
    const ratio = speedupOf(row, ranking, record);
    const mark = markOf(cell, ranking);
    const notes = [first.description(cell.subject) ?? [], notesOf(cell, backend, record)].flat();
    return html`<tr${cell.id === recommended && html` class="recommended"`}>
<th scope="row"><b>${subjectName(cell.subject)}</b>${mark !== null && html` <mark>${mark}</mark>`} <span>${notes.join(', ')}</span></th>
<td class="bar">${bar(row, shareOf, scale)}</td>
<td class="number">${valueText(row, scale)}</td>
<td class="number">${ratio === null ? '–' : times(ratio.estimate)}</td>
${hasIntervals && html`<td class="number interval">${ratio && formatInterval(ratio, OF_RATIO)}</td>`}</tr>`;
  };
  const remarks = caption(ranking, record);
  return html`<figure class="ranking"><table>
<thead><tr><th scope="col"><b>${summary.section.title}</b> <span>${settingText(ranking)}</span></th>
<th scope="col" class="bar">${barScaleText(barScale)}</th>
<th scope="col" class="number unit">${metric.unit === 'ns' ? `per ${singular(metric.ops)}` : scale.unit}</th>
<th scope="col" class="number">speedup</th>${hasIntervals && html`<th scope="col" class="number interval">${CI} ${intervalScope(record.cells)}</th>`}</tr></thead>
<tbody>${rows.map(line)}</tbody></table>
${remarks !== '' && html`<figcaption>${remarks}</figcaption>`}</figure>`;
}

/** The same bars for Chart.js, to be saved as a picture. */
export function rankingChart(ranking: Ranking, record: LabResult): CaptionedChart {
  const { summary, rows, best } = ranking;
  const { metric, backend } = best.cell;
  const scale = sectionScale({ rows });
  const largest = axisEnd(rows);
  const names = rows.map(({ cell }) => {
    const notes = [markOf(cell, ranking) ?? [], notesOf(cell, backend, record)].flat();
    return withDetails(subjectName(cell.subject), notes);
  });
  const data = rows.map((row) => {
    const { median, low, high } = row;
    const ratio = speedupOf(row, ranking, record);
    const figure = `${valueText(row, scale)}${ratio === null ? '' : ` (${times(ratio.estimate)})`}`;
    if (low === null || high === null) return { x: median, figure };
    return { x: median, xMin: low, xMax: Math.min(high, largest), figure: high > largest ? `» ${figure}` : figure };
  });
  const borderColor = rows.map(({ style }) => algorithmColour(style));
  const datasets = [{ data, borderColor, borderWidth: 1, isTinted: true, errorBarColor: 'var(--ink)' }];
  const title =
    metric.unit === 'ns'
      ? `${scale.unit} per ${singular(metric.ops)}, lower is better`
      : `${scale.unit}, higher is better`;
  const x = barAxis(barValues(rows), largest, { title, divisor: scale.divisor });
  const key = [
    settingText(ranking),
    'speedup in parentheses',
    rows.some(({ low }) => low !== null) && `whiskers are 95 % confidence intervals ${intervalScope(record.cells)}`,
    rows.some((row) => (row.high ?? 0) > largest) && '» marks one that is cut off',
  ];
  return {
    chart: barRows({ names, datasets, x }),
    title: summary.section.title,
    notes: [key.filter(Boolean).join(' · ')],
  };
}

function barValues(rows: readonly SummaryRow[]): number[] {
  return rows.map(({ median }) => median ?? 0);
}

function axisEnd(rows: readonly SummaryRow[]): number {
  const longest = Math.max(...barValues(rows));
  return Math.min(MAX_REACH * longest, Math.max(longest, ...rows.map(({ high }) => high ?? 0)));
}

function valueText({ cell, median }: SummaryRow, { divisor }: Scale): string {
  return cell.metric.unit === 'ns' ? duration(median ?? 0) : significant((median ?? 0) / divisor);
}

function settingText({ situation, best: { cell } }: Ranking): string {
  return [...situation, ...(cell.simulated ? [] : [backendName(cell)])].join(', ');
}

function speedupOf({ cell }: SummaryRow, { reference }: Ranking, record: LabResult): Ratio | null {
  return cell === reference.cell ? { estimate: 1, low: null, high: null } : shownRatio(cell, reference.cell, record);
}

function notesOf(cell: Cell, backend: Cell['backend'], record: LabResult): string[] {
  return [
    factsOf(cell, record).publishes === 'several' ? 'withholds items' : null,
    cell.backend === backend ? null : backendName(cell),
  ].filter((note) => note !== null);
}

function caption({ summary, rows, advice, best, reference, omitted }: Ranking, record: LabResult): string {
  // Advice may be stored, while the rows are estimated anew from the trials.
  const ratio = advice.gain?.cells[1] === reference.cell.id ? shownRatio(best.cell, reference.cell, record) : null;
  const isRevised = ratio !== null && times(ratio.estimate) !== times(advice.gain?.estimate ?? 0);
  const excluded = rows
    .slice(0, rows.indexOf(best))
    .filter((row) => row !== reference && !advice.use.includes(row.cell.id))
    .map(({ cell }) => subjectName(cell.subject));
  const savesLittle = advice.closest !== undefined && outcomeOf(advice.closest) === 'faster';
  return [
    isRevised && 'The recommendation keeps the estimate of the version that recorded the run; the table uses today’s.',
    !savesLittle && excluded.length > 0 && `Not among the candidates for this use: ${excluded.join(', ')}.`,
    omitted > 0 && `“${summary.section.title}” below has ${omitted} more.`,
  ]
    .filter(Boolean)
    .join(' ');
}

function markOf({ id }: Cell, { advice, best }: Ranking): string | null {
  const { use, inconclusive = [] } = advice;
  const recommended = recommendedId(advice);
  if (id === recommended) return 'recommended';
  if (recommended !== best.cell.id) return null;
  if (inconclusive.includes(id)) return 'inconclusive';
  return use.includes(id) ? 'tie' : null;
}

/** The page's policy forbids style attributes, so lengths are SVG attributes. */
function bar(row: SummaryRow, shareOf: (value: number) => number, { unit, divisor }: Scale): Content {
  const { median, low, high } = row;
  const at = (value: number | null) => `${(100 * Math.min(1, shareOf(value ?? 0))).toFixed(2)}%`;
  const colour = algorithmColour(row.style);
  const rect = html`<rect width="${at(median)}" height="100%" rx="2" fill="${colour}" stroke="${colour}"/>`;
  if (low === null || high === null) return html`<svg aria-hidden="true">${rect}</svg>`;
  const cap = (value: number): Html => html`<line x1="${at(value)}" x2="${at(value)}" y1="25%" y2="75%"/>`;
  const arrow = shareOf(high) > 1 && html`<svg x="100%" y="50%"><path d="M1 0l-6-3v6z"/></svg>`;
  return html`<svg role="img"><title>${CI} ${formatInterval(row, inScale({ divisor }))} ${unit}</title>${rect}<line x1="${at(low)}" x2="${at(high)}" y1="50%" y2="50%"/>${cap(low)}${arrow || cap(high)}</svg>`;
}
