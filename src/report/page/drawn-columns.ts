/** A table whose columns show different costs of the same cases, each with its own bars or dots. */
import { type Content, type Html, html } from '../../io/html/html.ts';
import type { OverviewTable, TableValue } from '../../results/format/schema.ts';
import { captionWithNotes, type LabRow, type LabTable } from '../../results/values/overview-table.ts';
import type { Compared } from '../charts/table-bars.ts';
import { dotScale, renderDotAxis, renderDots, renderTrials } from './dots.ts';
import { folded, scrolling } from './section.ts';
import { csvAttribute, tableEntries } from './table-csv.ts';

/** The cells that follow a column's values. */
interface Drawing {
  cell(row: LabRow, tone: string | undefined): Html;
  readonly foot: Html;
}

export function hasDrawnColumns({ columns }: Pick<OverviewTable, 'columns'>): boolean {
  return columns.some(({ view }) => view !== undefined);
}

/** @param recommended - the name of the row that the lab recommends. */
export function renderDrawnColumns(table: LabTable, recommended: string | undefined, compared: Compared): Html {
  const { title, heads, columns, rows } = table;
  const drawings = columns.map((_, column) => drawingOf(table, column));
  const head = heads.map(
    (text, column) =>
      html`<th scope="col" class="number">${text}</th>${drawings[column] && html`<td class="${columns[column].view}"></td>`}`,
  );
  const body = rows.map((row) => {
    const cells = row.values.map((text, column) => {
      const isAlarming = row.figures[column]?.problem !== undefined;
      const tone = isAlarming ? 'alarming' : row.name === recommended ? 'compared' : undefined;
      const value = isAlarming ? html`<strong>${text}</strong>` : text;
      return html`<td class="number">${isCompared(row.figures[column], compared) ? html`<mark>${value}</mark>` : value}</td>${drawings[column]?.cell(row, tone)}`;
    });
    return html`<tr><th scope="row"><b>${row.name}</b> <span>${row.detail}</span></th>${cells}</tr>`;
  });
  const hasDots = columns.some(({ view }, column) => view === 'dots' && drawings[column]);
  const foot =
    hasDots && html`<tfoot><tr><td></td>${drawings.map((drawing) => html`<td></td>${drawing?.foot}`)}</tr></tfoot>`;
  const content = html`<table><thead><tr><td></td>${head}</tr></thead><tbody>${body}</tbody>${foot}</table>`;
  return html`<figure class="screen drawn"${csvAttribute(tableEntries(table))}><p class="caption"><b>${title}</b></p>${scrolling(title, content)}<figcaption>${captionWithNotes(table)} ${keyOf(table, recommended, compared)}</figcaption></figure>`;
}

/** A fold with the value of each dot, if the table has any. */
export function renderColumnTrials({ heads, columns, rows }: LabTable): Content {
  const tables = columns.flatMap(({ view }, column) => {
    const trials = rows.flatMap(({ name, figures }) => {
      const value = figures[column];
      return value?.trials ? { name, unit: value.unit, values: value.trials } : [];
    });
    return view === 'dots' && trials.length > 0 ? renderTrials(`${heads[column]} in each trial`, trials) : [];
  });
  return tables.length > 0 && folded('The trials as numbers', tables);
}

function isCompared(value: TableValue | null, { cells, quantity }: Compared): boolean {
  return value !== null && value.quantity === quantity && cells.includes(value.cells[0]);
}

function keyOf({ heads, columns, rows }: LabTable, recommended: string | undefined, compared: Compared): Content {
  const dotted = heads.filter((_, column) => columns[column].view === 'dots');
  const problems = new Set(rows.flatMap(({ figures }) => figures.flatMap((value) => value?.problem ?? [])));
  const hasFrames = rows.some(({ figures }) => figures.some((value) => isCompared(value, compared)));
  const sentences = [
    hasFrames && 'A frame marks each value that the text compares.',
    ...dotted.map((head) => `Each dot is the ${head} in one trial, and the number is their median.`),
    ...[...problems].map((problem) => `Orange marks ${problem}.`),
    rows.some(({ name }) => name === recommended) && `Blue marks ${recommended}, whose cost the recommendation states.`,
  ];
  return sentences.filter(Boolean).join(' ');
}

function drawingOf({ columns, rows }: LabTable, column: number): Drawing | undefined {
  const { view, trialNs } = columns[column];
  const values = rows.flatMap(({ figures }) => figures[column] ?? []);
  if (view === 'bars') return barsOf(values, column);
  return view === 'dots' ? dotsOf(values, column, trialNs) : undefined;
}

function barsOf(values: readonly TableValue[], column: number): Drawing {
  const largest = Math.max(...values.map(({ estimate }) => estimate));
  return {
    cell({ figures }, tone) {
      const share = largest > 0 ? (figures[column]?.estimate ?? 0) / largest : 0;
      return html`<td class="bars"><svg aria-hidden="true"><rect class="${tone}" width="${(100 * share).toFixed(2)}%" height="100%" rx="2"/></svg></td>`;
    },
    foot: html`<td class="bars"></td>`,
  };
}

function dotsOf(values: readonly TableValue[], column: number, trialNs: number | undefined): Drawing | undefined {
  const all = values.flatMap(({ trials = [] }) => trials);
  if (!all.some((value) => value > 0)) return undefined;
  const scale = dotScale(
    all,
    values[0].unit,
    trialNs === undefined ? undefined : { value: trialNs, label: 'whole trial' },
  );
  return {
    cell: ({ figures }, tone) =>
      html`<td class="dots">${renderDots(scale, [{ values: figures[column]?.trials ?? [], tone }])}</td>`,
    foot: html`<td class="dots">${renderDotAxis(scale)}</td>`,
  };
}
