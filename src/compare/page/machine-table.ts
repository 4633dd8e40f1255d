import { type Content, type Html, html } from '../../io/html/html.ts';
import { scrolling } from '../../report/page/section.ts';
import { columnGroups, legendOf, type MachineTable, type MachineValue } from '../machine-table.ts';
import type { LabComparison } from '../schema.ts';
import { sideName } from './figures.ts';

export function renderMachineTable(table: MachineTable | undefined, comparison: LabComparison): Content {
  if (table === undefined || table.rows.length === 0) return null;
  const { title, rows, columns, conclusion } = table;
  const groups = columnGroups(table).map(({ 0: { head, side }, length }) =>
    side === null || head === '' ? html`<td colspan="${length}"></td>` : html`<th colspan="${length}">${head}</th>`,
  );
  const hasGroups = columns.some(({ head, side }) => side !== null && head !== '');
  const heads = columns.map(
    ({ head, side }) =>
      html`<th scope="col">${side === null ? head : [sideName(comparison, side), ` (${comparison.sides[side].name})`]}</th>`,
  );
  const body = rows.map(
    ({ name, detail }, at) =>
      html`<tr><th scope="row">${name} <span class="small">${detail}</span></th>${columns.map(({ values, side }) => renderValue(values[at], side))}</tr>`,
  );
  const head = html`${hasGroups && html`<tr><td></td>${groups}</tr>`}<tr><th scope="col"><b>${title}</b></th>${heads}</tr>`;
  const hasBars = columns.some(({ values }) => values.some(({ bar }) => bar));
  return html`${scrolling(title, html`<table class="machines"><thead>${head}</thead><tbody>${body}</tbody></table>`)}
<p class="note">${hasBars && `Longer bars are faster${table.isLogarithmic ? ' (logarithmic)' : ''}.`} ${legendOf(table)}</p>
${conclusion && html`<p>${conclusion}</p>`}`;
}

function renderValue({ text, details = [], bar, isClear }: MachineValue, side: number | null): Html {
  const value = [isClear ? html`<b>${text}</b>` : text, details.map((line) => html`<br><small>${line}</small>`)];
  if (bar === undefined) return html`<td class="${isClear === false && 'quiet'}">${value}</td>`;
  return html`<td class="speed side-${(side ?? 0) % 7}"><span>${value}</span><svg aria-hidden="true"><rect width="${(100 * bar).toFixed(1)}%" height="100%" rx="2"/></svg></td>`;
}
