/** Tables for pandas, R and spreadsheets: CSV by RFC 4180, in UTF-8, with `.` in numbers. */

import { placementMarks } from '../caveats/placement-doubts.ts';
import type { SectionSummary, SummaryRow } from '../values/summary.ts';
import type { Cell, LabResult } from './schema.ts';

export type CsvValue = string | number | boolean | null | undefined;

/** Excel reads a CSV file as UTF-8 only if the file begins with this mark. */
export const BYTE_ORDER_MARK = '\ufeff';

/** Spreadsheets run what begins like this; the wide forms are typed with East Asian keyboards. */
const FORMULA = /^\s*[=+\-@＝＋－＠]/;
/** A spreadsheet that splits at semicolons or tabs does not see our quotes: a cell begins after each, and after a line end. */
const INNER_FORMULA = /[;\t\r\n](?=(?:[^\S\t\r\n]|")*[=+\-@＝＋－＠])/g;

/**
 * One line with its end. Numbers have all their digits; what is missing or not finite is empty. A text that a
 * spreadsheet would take for a formula begins with an apostrophe, so that it stays text, whatever the separator.
 */
export function csvLine(values: readonly CsvValue[]): string {
  return `${values.map(csvCell).join(',')}\n`;
}

function csvCell(value: CsvValue): string {
  if (value === null || value === undefined) return '';
  if (typeof value === 'number') return Number.isFinite(value) ? String(value) : '';
  const text = String(value).replaceAll('\0', '\ufffd'); // R ends a text there
  const safe = (FORMULA.test(text) ? `'${text}` : text).replaceAll(INNER_FORMULA, "$&'");
  return /[",;\t\r\n]|^\s|\s$/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

type Figures = Pick<SummaryRow, 'cell' | 'n' | 'median' | 'low' | 'high' | 'ratio' | 'failure'>;
type Column = (row: Figures, summary: Pick<SectionSummary, 'section'>, record: LabResult) => CsvValue;

/** A line per cell and section: a cell in two sections may be compared with two baselines. */
const CELL_COLUMNS: Readonly<Record<string, Column>> = {
  run: (_, __, { runId }) => runId,
  series: (_, __, { seriesId }) => seriesId,
  started: (_, __, { startedAt }) => startedAt,
  complete: (_, __, { complete }) => complete,
  machine: (_, __, { machine }) => machine.id,
  label: (_, __, { machine }) => machine.label,
  profile: (_, __, { machine }) => machine.profile,
  lab: (_, __, { lab }) => lab.name,
  section: (_, { section }) => section.id,
  cell: ({ cell }) => cell.id,
  subject: ({ cell }) => cell.subject,
  backend: ({ cell }) => cell.backend,
  threads: ({ cell }) => cell.threads,
  placement: ({ cell }) => cell.placement.policy,
  params: ({ cell }) => paramsText(cell),
  metric: ({ cell }) => cell.metric.name,
  unit: ({ cell }) => cell.metric.unit,
  better: ({ cell }) => cell.metric.better,
  n: ({ n }) => n,
  median: ({ median }) => median,
  low: ({ low }) => low,
  high: ({ high }) => high,
  baseline: (_, { section }) => section.baseline,
  ratio: ({ cell, ratio }, { section }) => (cell.id === section.baseline ? 1 : ratio?.estimate),
  ratio_low: ({ ratio }) => ratio?.low,
  ratio_high: ({ ratio }) => ratio?.high,
  failure: ({ failure }) => failure,
  placement_warnings: ({ cell }, _, record) => placementMarks(cell, record).join(', '),
};

export const CELL_HEADER = csvLine(Object.keys(CELL_COLUMNS));

/** The line of a cell, under `CELL_HEADER`. Ratios above 1 are better than the baseline, whatever the metric. */
export function cellLine(row: Figures, summary: Pick<SectionSummary, 'section'>, record: LabResult): string {
  return csvLine(Object.values(CELL_COLUMNS).map((column) => column(row, summary, record)));
}

/** `batch=64 capacitySlots=1024` */
export function paramsText({ params }: Cell): string {
  return Object.entries(params)
    .map(([name, value]) => `${name}=${value}`)
    .join(' ');
}
