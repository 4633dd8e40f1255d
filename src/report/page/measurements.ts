/** The table of all cases of a section. */

import { counted } from '../../io/counted.ts';
import { type Content, type Html, html } from '../../io/html/html.ts';
import {
  CI,
  duration,
  formatInterval,
  inScale,
  OF_DURATION,
  percent,
  ratioText,
  significant,
  times,
} from '../../io/quantity.ts';
import { caseWarnings } from '../../results/caveats/relevant-warnings.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { captionText, objectsNote, SUMMED_NOTE } from '../../results/text/caption.ts';
import { intervalScope } from '../../results/text/interval-scope.ts';
import { operationName } from '../../results/text/operation-name.ts';
import { paramTitle, paramWords } from '../../results/text/param-text.ts';
import { sectionScale } from '../../results/text/section-scale.ts';
import { backendName } from '../../results/text/series-style.ts';
import type { Ratio } from '../../results/values/compare-cells.ts';
import type { SectionSummary, SummaryRow, VerdictWord } from '../../results/values/summary.ts';
import { sumsThreads } from '../../results/values/thread-shares.ts';
import type { FirstMention } from './first-mention.ts';
import { scrolling } from './section.ts';

interface Column {
  readonly head: string;
  readonly style: 'number' | 'word' | 'trials';
  readonly text: (row: SummaryRow) => Content;
}

export function measurementsTable(summary: SectionSummary, record: LabResult, first: FirstMention): Html {
  const { section, rows } = summary;
  const columns = columnsOf(summary, record);
  const line = (row: SummaryRow) => html`
<tr><th scope="row">${row.label}</th>${columns.map(({ style, text }) => html`<td class="${style}">${text(row)}</td>`)}</tr>${failureLine(row, 1 + columns.length)}`;
  const table = scrolling(
    `${section.title}, all measurements`,
    html`<table class="cases"><thead><tr><th scope="col">algorithm</th>${columns.map(({ head, style }) => html`<th scope="col" class="${style}">${head}</th>`)}</tr></thead><tbody>${rows.map(line)}</tbody></table>`,
  );
  const note = first.unsaid(speedupNote(summary));
  return html`${table}<div class="note">${sectionCaption(record, summary)} ${note}</div>`;
}

/** Columns and axes name their units, but do not say that a time is divided among all threads' operations. */
export function sectionCaption(record: LabResult, { section, rows }: SectionSummary): string {
  const cells = rows.map(({ cell }) => cell);
  const sentences = [
    captionText(record, cells, true),
    cells.some(sumsThreads) && SUMMED_NOTE,
    objectsNote(record, cells),
  ];
  return sentences.filter(Boolean).join(' ');
}

/** What a speedup includes besides the algorithm, and why a verdict may be weaker than its interval. */
function speedupNote(summary: SectionSummary): string {
  const { section, rows, baseline, floor } = summary;
  if (baseline === null) return '';
  const compared = rows.filter(({ ratio }) => ratio !== null);
  const differs = (value: (row: SummaryRow) => unknown): boolean =>
    compared.some((row) => value(row) !== value(baseline));
  const changes = [
    differs(({ cell }) => cell.backend) && 'backend',
    differs(({ cell }) => cell.threads) && 'thread count',
    section.x !== null && section.x !== 'threads' && differs(({ x }) => x) && paramWords(section.x),
  ].filter((change) => change !== false);
  const isNarrowlyOpen = compared.some(
    ({ ratio, verdict }) => verdict === 'inconclusive' && ((ratio?.low ?? 1) > 1 || (ratio?.high ?? 1) < 1),
  );
  return [
    changes.length > 0 &&
      `Where a table has a baseline row, all its speedups are relative to that row, so they can include the effect of a different ${changes.join(' or ')}.`,
    isNarrowlyOpen &&
      `“Faster” and “slower” require the whole interval to lie beyond the noise floor of ${percent(floor.ratio)}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

function columnsOf(summary: SectionSummary, record: LabResult): Column[] {
  const { section, rows, baseline } = summary;
  if (rows.length === 0) return [];
  const { unit, divisor } = sectionScale(summary);
  const { metric, simulated, backend } = rows[0].cell;
  const isWide = reachesFar(summary);
  const perOperation = `per ${operationName(metric)}`;
  const compared = rows.length > 1 ? baseline : null;
  const number = (head: string, text: (row: SummaryRow) => string | number | null): Column => ({
    head,
    style: 'number',
    text: (row) => text(row) ?? '–',
  });
  const word = (head: string, text: Column['text']): Column => ({ head, style: 'word', text });
  const timeHead = `${hasMedians(summary) ? 'median ' : ''}${isWide ? '' : `${unit} `}${perOperation}`;
  const valueHead = metric.unit === 'ns' ? timeHead : unit;
  const valueText = (value: number): string => (isWide ? duration(value) : significant(value / divisor));
  const trials: Column = {
    head: `each trial, ${valueHead}`,
    style: 'trials',
    text: ({ values }) => values.filter(Number.isFinite).map((value) => html`<span>${valueText(value)}</span> `),
  };
  return [
    rows.some(({ cell }) => cell.backend !== backend) && word('backend', ({ cell }) => backendName(cell)),
    section.x !== null && number(paramTitle(section.x), ({ x }) => x),
    number(valueHead, ({ median }) => (median === null ? null : valueText(median))),
    rows.some(({ low }) => low !== null) &&
      number(
        `${CI} ${intervalScope(rows.map(({ cell }) => cell))}`,
        (row) => formatInterval(row, isWide ? OF_DURATION : inScale({ divisor })) || null,
      ),
    metric.unit === 'ops/s' && number(perOperation, ({ perOpNs }) => (perOpNs === null ? null : duration(perOpNs))),
    compared !== null && number(speedupHead(compared, summary), ({ ratio, verdict }) => ratioCell(ratio, verdict)),
    (compared !== null || rows.some(({ failure }) => failure !== null)) && word('verdict', verdictText),
    !simulated && trials,
    rows.some((row) => caseWarnings(record, row).length > 0) && word('warnings', (row) => warningCodes(row, record)),
  ].filter((column) => column !== false);
}

/** A sampled trial with a value of its own gives its median, which a long tail puts far below the mean. */
function hasMedians({ rows }: SectionSummary): boolean {
  return rows.some(({ cell }) => Boolean(cell.latency) && cell.trials.some(({ value }) => value !== undefined));
}

/** Rows may differ from the baseline in more than the algorithm, which the head must say. */
function speedupHead({ cell, x }: SummaryRow, { rows }: SectionSummary): string {
  if (rows.some((row) => row.x !== x || row.cell.threads !== cell.threads)) return 'speedup over the baseline row';
  const isMixed = rows.some((row) => row.cell.backend !== cell.backend);
  return isMixed ? `speedup over ${backendName(cell)} baseline` : 'speedup';
}

/** From nanoseconds to milliseconds: no unit suits all rows. */
function reachesFar({ rows }: SectionSummary): boolean {
  const medians = rows.flatMap(({ median, cell }) => (median === null || cell.metric.unit !== 'ns' ? [] : [median]));
  return Math.max(...medians) > 10_000 * Math.min(...medians);
}

/** Below the row that it is about, across the table. */
function failureLine({ failure }: SummaryRow, width: number): Content {
  return failure !== null && html`<tr class="below"><td colspan="${width}"><div>${failure}</div></td></tr>`;
}

/** The page's warnings explain the codes, and a tooltip has the evidence. */
function warningCodes(row: SummaryRow, record: LabResult): Content {
  return caseWarnings(record, row).map(
    ({ code, text }) => html`<abbr class="small" title="${code}: ${text}">${code.split('/').at(-1)}</abbr> `,
  );
}

function ratioCell(ratio: Ratio | null, verdict: VerdictWord | null): string {
  if (verdict === 'baseline') return times(1);
  return ratio === null ? '–' : ratioText(ratio);
}

const TONES: Readonly<Record<VerdictWord, string>> = {
  faster: 'good',
  slower: 'bad',
  same: '',
  inconclusive: 'quiet',
  baseline: 'quiet',
  broken: 'bad',
  'no result': 'bad',
  'not modelled': '',
  'below limit': '',
  'CPUs moved': '',
};

function verdictText({ verdict, moreTrials }: SummaryRow): Content {
  if (verdict === null) return '';
  const hint = moreTrials === null ? '' : html` <span class="small">(+${counted(moreTrials, 'trial')})</span>`;
  return html`<span class="${TONES[verdict]}">${verdict}</span>${hint}`;
}
