/**
 * A section as a table for a terminal: a line for each subject, the two backends beside each other; in a sweep, a line for each subject and
 * backend and a column for each value. Costs carry their unit, so that no legend is needed.
 */

import { styleText } from 'node:util';
import { duration, scaleFor, significant, times } from '../../io/quantity.ts';
import { padWidth, printable, rowLines, textWidth, wrapWidth } from '../../io/text-width.ts';
import type { Section } from '../../results/format/schema.ts';
import { timeText } from '../../results/text/caption.ts';
import { paramText, paramValue } from '../../results/text/param-text.ts';
import { backendName } from '../../results/text/series-style.ts';
import { isOpenLoop } from '../../results/values/load.ts';
import { countsOutcomes } from '../../results/values/outcomes.ts';
import type { SectionSummary, SummaryRow } from '../../results/values/summary.ts';
import { emptyTrialsText } from '../../results/values/value.ts';
import { failureLines } from './failure-lines.ts';
import { renderLoadTable } from './load-table.ts';
import { renderOutcomeTable } from './outcome-table.ts';

export interface TableOptions {
  /** Width of the terminal. */
  readonly columns: number;
  readonly colour: boolean;
}

interface Line {
  readonly name: string;
  /** One for each column; `null`: not measured. */
  readonly rows: readonly (SummaryRow | null)[];
}

interface Grid {
  readonly heads: readonly string[];
  readonly lines: readonly Line[];
}

/** What a cell of the table says, the part first that stays longest in a narrow terminal. */
type Part = (row: SummaryRow) => string;

const GAP = 2;
const INDENT = 2;
const NARROWEST_NAME = 12;
/** Of more columns than this, the table is split sooner than names get lines of their own. */
const FEW_COLUMNS = 4;
const BACKENDS = ['js', 'wasm'] as const;

/** Where it is too wide it loses the throughput, then the ratios, and then continues in further tables. */
export function renderTable(
  summary: SectionSummary,
  { columns, colour }: TableOptions,
  statedFailures?: ReadonlySet<string>,
): string {
  if (countsOutcomes(summary)) return renderOutcomeTable(summary, { columns, colour });
  if (isOpenLoop(summary)) return renderLoadTable(summary, { columns, colour });
  const { section, rows } = summary;
  const whole = section.x === null ? byBackend(rows) : bySweep(rows, section);
  const allParts = partsOf(summary);
  const parts = allParts.filter((_, at) => at === 0 || fits(whole, allParts.slice(0, at + 1), columns));
  const failures = failureLines(rows, statedFailures);
  const hidden = allParts.slice(parts.length).map((part) => (part === rateText ? 'throughput' : 'speedups'));
  const hasValues = summary.rows.some(({ failure }) => failure === null);
  return [
    ...split(whole, parts, columns).flatMap((grid) => gridLines(section, grid, parts, { columns, colour })),
    ...[...failures, ...missingRatios(summary)].flatMap((text) => indented(text, columns)),
    ...(hasValues ? indented(noteOf(summary, parts), columns) : []).map((text) => paint(colour, 'dim', text)),
    ...(hidden.length === 0
      ? []
      : indented(`Not shown at this width: ${hidden.join(', ')}. The report has all columns.`, columns)),
  ].join('\n');
}

function paint(colour: boolean, style: 'bold' | 'dim', text: string): string {
  return colour ? styleText(style, text, { validateStream: false }) : text;
}

function gridLines(
  section: Section,
  { heads, lines }: Grid,
  parts: readonly Part[],
  { columns, colour }: TableOptions,
): string[] {
  const texts = columnTexts({ heads, lines }, parts);
  const rest = columns - texts.reduce((sum, [head]) => sum + textWidth(head) + GAP, 0);
  const names = [printable(section.title), ...lines.map(({ name }) => ' '.repeat(INDENT) + name)];
  const nameWidth = Math.max(1, Math.min(rest, Math.max(...names.map(textWidth))));
  return names.flatMap((name, line) => {
    const figures = texts.map((column) => ' '.repeat(GAP) + column[line]).join('');
    const own = rowLines(name, figures, nameWidth, columns);
    return line === 0 ? own.map((text) => paint(colour, 'bold', text)) : own;
  });
}

/** Why rows that have a score have no speedup. */
function missingRatios({ baseline, rows }: SectionSummary): string[] {
  if (!rows.some(({ ratio, verdict }) => ratio === null && verdict === 'inconclusive')) return [];
  return rows.flatMap((row) => {
    const empty = row.failure === null ? emptyTrialsText(row.cell) : null;
    return empty === null ? [] : [`No speedup ${row === baseline ? 'over' : 'for'} ${row.label}: ${empty}`];
  });
}

/** Each column from its head down, all equally wide, its parts below each other. */
function columnTexts({ heads, lines }: Grid, parts: readonly Part[]): string[][] {
  return heads.map((head, at) => {
    const cells = lines.map(({ rows }) => rows[at]);
    const found = parts.map((part) => cells.map((row) => (row === null ? '' : part(row))));
    const shown = found.filter((texts) => texts.some((text) => text !== ''));
    const widths = shown.map((texts) => Math.max(...texts.map(textWidth)));
    const rows = cells.map((row, line) =>
      row === null
        ? '–'
        : shown.map((texts, part) => padWidth(texts[line], widths[part], 'right')).join(' '.repeat(GAP)),
    );
    const width = Math.max(...[head, ...rows].map(textWidth));
    return [head, ...rows].map((text) => padWidth(text, width, 'right'));
  });
}

function indented(text: string, columns: number): string[] {
  return wrapWidth(printable(text), Math.max(10, columns - INDENT)).map((part) => ' '.repeat(INDENT) + part);
}

/** A line for each label, best first; those without a score last. */
function byBackend(rows: readonly SummaryRow[]): Grid {
  const examples = BACKENDS.flatMap((backend) => rows.find(({ cell }) => cell.backend === backend)?.cell ?? []);
  const lines = [...Map.groupBy(rows, ({ label }) => label)].map(([name, own]) => ({
    name: printable(name),
    rows: examples.map(({ backend }) => own.find(({ cell }) => cell.backend === backend) ?? null),
  }));
  const cost = ({ rows }: Line) => rows.find((row) => row?.perOpNs != null)?.perOpNs ?? Number.POSITIVE_INFINITY;
  return { heads: examples.map(backendName), lines: lines.sort((a, b) => cost(a) - cost(b)) };
}

function bySweep(rows: readonly SummaryRow[], section: Section): Grid {
  const name = section.x ?? '';
  const values = [...new Set(rows.flatMap(({ x }) => x ?? []))].sort((a, b) => a - b);
  const several = new Set(rows.map(({ cell }) => cell.backend)).size > 1;
  const lines = Map.groupBy(rows, ({ label, cell }) => `${cell.backend} ${label}`);
  return {
    heads: values.map((value, at) => printable(at === 0 ? paramText(name, value) : paramValue(name, value))),
    lines: [...lines.values()].map((own) => ({
      name: printable(own[0].label) + (several ? `, ${own[0].cell.backend}` : ''),
      rows: values.map((value) => own.find(({ x }) => x === value) ?? null),
    })),
  };
}

/** In a sweep the cost alone: ratios between its columns are in the report. */
function partsOf({ section, baseline, rows }: SectionSummary): Part[] {
  const cost: Part = ({ perOpNs, verdict }) => (perOpNs === null ? (verdict ?? 'no result') : duration(perOpNs));
  if (section.x !== null) return [cost];
  const isCompared = baseline !== null && rows.some(({ label }) => label !== baseline.label);
  return [cost, ...(isCompared ? [ratioText] : []), rateText];
}

function ratioText({ ratio, verdict }: SummaryRow): string {
  if (verdict === 'baseline') return `${times(1)} `;
  return ratio === null ? '' : `${times(ratio.estimate)}${verdict === 'inconclusive' ? '?' : ' '}`;
}

/** Only where the metric is a rate. */
function rateText({ cell, median }: SummaryRow): string {
  if (median === null || cell.metric.unit === 'ns') return '';
  const { unit, divisor } = scaleFor({ ...cell.metric, ops: '' }, median);
  return `${significant(median / divisor)} ${unit.replace(' /', '/')}`;
}

function fits(grid: Grid, parts: readonly Part[], columns: number): boolean {
  const { heads, lines } = grid;
  const width = columnTexts(grid, parts).reduce((sum, [head]) => sum + GAP + textWidth(head), 0);
  const nameWidth =
    heads.length > FEW_COLUMNS ? INDENT + Math.max(...lines.map(({ name }) => textWidth(name))) : NARROWEST_NAME;
  return width + nameWidth <= columns || heads.length < 2;
}

function split(grid: Grid, parts: readonly Part[], columns: number): Grid[] {
  if (fits(grid, parts, columns)) return [grid];
  const middle = Math.ceil(grid.heads.length / 2);
  return [[0, middle], [middle]].flatMap(([from, to]) => {
    const lines = grid.lines.map((line) => ({ ...line, rows: line.rows.slice(from, to) }));
    return split({ heads: grid.heads.slice(from, to), lines }, parts, columns);
  });
}

/** Says what the times and the ratios are. */
function noteOf({ baseline, rows }: SectionSummary, parts: readonly Part[]): string {
  const values = `The values are the ${timeText(rows.map(({ cell }) => cell))}`;
  const backends = [...new Set(rows.map(({ cell }) => backendName(cell)))];
  if (baseline === null || !parts.includes(ratioText))
    return `${values}${backends.length === 1 ? `, in ${backends[0]}` : ''}.`;
  const isOpen = rows.some(({ ratio, verdict }) => ratio !== null && verdict === 'inconclusive');
  const ratios = `A ratio is the speedup over ${baseline.label} in ${backendName(baseline.cell)}`;
  return `${values}. ${ratios}${isOpen ? ', and ? marks an inconclusive one' : ''}.`;
}
