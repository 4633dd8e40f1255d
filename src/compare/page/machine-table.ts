import { type Content, type Html, html } from '../../io/html/html.ts';
import { withUnbrokenIntervals } from '../../io/html/intervals.ts';
import { renderMachineBoards } from '../../report/page/scoreboard.ts';
import { scrolling } from '../../report/page/section.ts';
import { seriesColour } from '../../results/text/series-style.ts';
import { barScaleSentence } from '../../results/values/bar-scale.ts';
import type { ComparedLab } from '../layouts.ts';
import {
  columnGroups,
  legendOf,
  type MachineColumn,
  type MachineTable,
  type MachineValue,
  valueText,
} from '../machine-table.ts';
import type { LabComparison } from '../schema.ts';
import { sideHeading, sideName } from './figures.ts';

/** With more machines, the table of winners stands alone. */
export const MAX_MACHINES_WITH_VALUES = 4;

/** A shaded first table stands once for each machine. */
export function renderLabTables({ tables, shaded, workloads }: ComparedLab, comparison: LabComparison): Content[] {
  const rendered = tables.map((table) => renderMachineTable(table, comparison));
  if (shaded.length === 0 || workloads.length === 0) return rendered;
  if (shaded.length > MAX_MACHINES_WITH_VALUES) return rendered.with(0, null);
  const shown = workloads.filter(({ workload }) => shaded.some((values) => values?.table.heads.includes(workload)));
  const machines = shaded.map((values, side) => ({
    values,
    heading: sideHeading(comparison, side),
    winners: shown.map(({ verdict, sides }) => (verdict === 'differs' ? sides[side]?.best : undefined)),
  }));
  const rows = shown.map(({ workload, verdict }) => ({ name: workload, differs: verdict === 'differs' }));
  return rendered.with(0, renderMachineBoards(rows, machines));
}

/** @param nameOf - heads the columns of a side. */
export function renderMachineTable(
  table: MachineTable,
  comparison: LabComparison,
  nameOf: typeof sideName = sideName,
): Content {
  const { title, rows, columns, barScale } = table;
  const names = comparison.sides.map((side) => side.title);
  const groups = columnGroups(table).map(({ 0: { head, side }, length }) =>
    side === null || head === '' ? html`<td colspan="${length}"></td>` : html`<th colspan="${length}">${head}</th>`,
  );
  const hasGroups = columns.some(({ head, side }) => side !== null && head !== '');
  const heads = columns.map(
    ({ head, side }) => html`<th scope="col">${side === null ? head : nameOf(comparison, side)}</th>`,
  );
  const body = rows.map(
    ({ name, detail, isHeading }, at) =>
      html`<tr${isHeading && html` class="heading"`}>${name ? html`<th scope="row">${name} <span class="small">${detail}</span></th>` : html`<td></td>`}${columns.map((column) => renderValue(column.values[at], column, names))}</tr>`,
  );
  const head = html`${hasGroups && html`<tr><td></td>${groups}</tr>`}<tr><th scope="col"><b>${title}</b></th>${heads}</tr>`;
  const hasBars = columns.some(({ values }) => values.some(({ bar }) => bar));
  return html`${scrolling(title, html`<table class="machines"><thead>${head}</thead><tbody>${body}</tbody></table>`)}
<p class="note">${hasBars && barScale && barScaleSentence(barScale)} ${legendOf(table)}</p>`;
}

function renderValue(own: MachineValue, { side, isText }: MachineColumn, names: readonly string[]): Html {
  const { details = [], bar, isClear, tone = isClear === false && 'quiet', remark } = own;
  const text = withUnbrokenIntervals(valueText(own, names));
  const value = [isClear ? html`<b>${text}</b>` : text, details.map((line) => html`<br><small>${line}</small>`)];
  if (bar === undefined)
    return html`<td class="${(side === null || isText || remark) && 'words'} ${tone}">${value}${remark && html` <span class="small">${remark}</span>`}</td>`;
  return html`<td class="speed"><span>${value}</span><svg aria-hidden="true"><rect width="${(100 * bar).toFixed(1)}%" height="100%" rx="2" fill="${seriesColour(side ?? 0)}"/></svg></td>`;
}
