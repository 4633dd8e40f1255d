/** A table of the overview that is a curve by thread count, as the page and the slide draw it. */

import type { LabResult } from '../../results/format/schema.ts';
import { figuresOf, screenFindings } from '../../results/text/finding-text.ts';
import { type LabRow, type LabTable, shownTable } from '../../results/values/overview-table.ts';
import { type CurveLine, type CurvePoint, type Curves, MAX_LINES_PER_PANEL } from '../charts/curves.ts';
import { lineStyles } from '../charts/line-styles.ts';
import { type DrawnCurves, drawCurves } from './curves.ts';
import type { FirstMention } from './first-mention.ts';
import { anchor } from './section.ts';

/** Returns `null` unless the table is a curve with a line to draw. */
export function tableCurves(record: LabResult, at: number): Curves | null {
  const table = shownTable(record, record.overview.tables[at]);
  const { curve, title, columns, caption, onScreen } = table;
  const rows = table.rows.filter((row) => pointsOf(table, row).length > 0);
  if (curve === undefined || !rows.some((row) => pointsOf(table, row).length > 1)) return null;

  const boundaries = columns.flatMap(({ threads, boundary }) =>
    threads !== undefined && boundary !== undefined ? { count: threads, name: boundary } : [],
  );
  const families = familiesOf(rows, (row) => isCited(record, at, row));
  const panels = families.map((family) => ({
    title: families.length > 1 ? [...new Set(family.flatMap(({ group }) => group ?? []))].join(' · ') : '',
    lines: family.map((row) => lineOf(record, at, table, row)),
    boundaries,
  }));
  const { heads } = record.overview.tables[at];
  const aside = heads[asideColumn(table)];
  return {
    title,
    panels,
    countLabels: new Map(columns.flatMap(({ threads }, column) => (threads ? [[threads, heads[column]]] : []))),
    hasIdeal: curve.quantity === 'speedup',
    notes: [caption ?? [], aside ? `The labels give “${aside}” in parentheses.` : [], onScreen?.notes ?? []].flat(),
  };
}

/** Its ids name the lab, because a suite's summary has the curves of several. */
export function drawTableCurves(record: LabResult, at: number, curves: Curves, first?: FirstMention): DrawnCurves {
  return drawCurves(anchor(`${record.lab.name}-curve-${at}`), curves, first);
}

/** The charts of all curves of a run, for the page's `chartData`. */
export function tableCurveCharts(record: LabResult): DrawnCurves['charts'] {
  return record.overview.tables.flatMap((_, at) => {
    const curves = tableCurves(record, at);
    return curves === null ? [] : drawTableCurves(record, at, curves).charts;
  });
}

/** Returns the rows of each panel. Few rows share one, and the first panel has all rows that the finding names. */
function familiesOf(rows: readonly LabRow[], isNamed: (row: LabRow) => boolean): LabRow[][] {
  if (rows.length <= MAX_LINES_PER_PANEL) return [[...rows]];
  const named = rows.filter(isNamed);
  const related = rows.filter((row) => named.some(({ group }) => group === row.group));
  const first = related.length <= MAX_LINES_PER_PANEL ? related : named;
  const others = byFamily(rows.filter((row) => !first.includes(row)));
  return first.length === 0 ? others : [first, ...others];
}

/** A family with a single row joins the one before it. */
function byFamily(rows: readonly LabRow[]): LabRow[][] {
  const families: LabRow[][] = [];
  for (const family of Map.groupBy(rows, ({ group }) => group).values()) {
    const previous = families.at(-1);
    if (previous !== undefined && family.length === 1) previous.push(...family);
    else families.push(family);
  }
  return families;
}

/** Returns the column that counts something at the curve's end, such as how often a lock changes hands, or -1. */
function asideColumn({ columns }: LabTable): number {
  return columns.findIndex(({ isCount }) => isCount);
}

function isCited({ overview }: LabResult, at: number, row: LabRow): boolean {
  const finding = screenFindings(overview).find((own) => own.table === at);
  return finding !== undefined && figuresOf(finding).some(({ cells }) => cells.some((id) => row.cells.includes(id)));
}

function lineOf(record: LabResult, at: number, table: LabTable, row: LabRow): CurveLine {
  const column = asideColumn(table);
  const aside = row.figures[column];
  return {
    name: row.name,
    style: lineStyles(record, table.rows)[table.rows.indexOf(row)],
    isEmphasized: isCited(record, at, row),
    aside: aside ? { name: table.heads[column], text: row.values[column], value: aside } : undefined,
    points: pointsOf(table, row),
  };
}

function pointsOf({ columns }: LabTable, { figures }: LabRow): CurvePoint[] {
  return columns.flatMap(({ threads }, column) => {
    const value = figures[column];
    if (threads === undefined || !value || value.estimate <= 0) return [];
    // The error of a simulation is that of its model, and not that of its trials.
    return { count: threads, value: value.source === 'simulated' ? { ...value, low: null, high: null } : value };
  });
}
