import { type Content, type Html, html } from '../../io/html/html.ts';
import { scrolling } from '../../report/page/section.ts';
import { barScaleSentence } from '../../results/values/bar-scale.ts';
import { columnGroups, legendOf, type MachineTable, type MachineValue, valueText } from '../machine-table.ts';
import type { LabComparison } from '../schema.ts';
import { sideName } from './figures.ts';

export function renderMachineTable(table: MachineTable, comparison: LabComparison): Content {
  const { title, rows, columns, conclusion, barScale } = table;
  const names = comparison.sides.map((side) => side.title);
  const groups = columnGroups(table).map(({ 0: { head, side }, length }) =>
    side === null || head === '' ? html`<td colspan="${length}"></td>` : html`<th colspan="${length}">${head}</th>`,
  );
  const hasGroups = columns.some(({ head, side }) => side !== null && head !== '');
  const heads = columns.map(
    ({ head, side }) => html`<th scope="col">${side === null ? head : sideName(comparison, side)}</th>`,
  );
  const body = rows.map(
    ({ name, detail }, at) =>
      html`<tr><th scope="row">${name} <span class="small">${detail}</span></th>${columns.map(({ values, side }) => renderValue(values[at], side, names))}</tr>`,
  );
  const head = html`${hasGroups && html`<tr><td></td>${groups}</tr>`}<tr><th scope="col"><b>${title}</b></th>${heads}</tr>`;
  const hasBars = columns.some(({ values }) => values.some(({ bar }) => bar));
  return html`${scrolling(title, html`<table class="machines"><thead>${head}</thead><tbody>${body}</tbody></table>`)}
<p class="note">${hasBars && barScale && barScaleSentence(barScale)} ${legendOf(table)}</p>
${conclusion && html`<p>${conclusion}</p>`}`;
}

function renderValue(own: MachineValue, side: number | null, names: readonly string[]): Html {
  const { details = [], bar, isClear } = own;
  const text = valueText(own, names);
  const value = [isClear ? html`<b>${text}</b>` : text, details.map((line) => html`<br><small>${line}</small>`)];
  if (bar === undefined)
    return html`<td class="${side === null && 'winner'} ${isClear === false && 'quiet'}">${value}</td>`;
  return html`<td class="speed side-${(side ?? 0) % 7}"><span>${value}</span><svg aria-hidden="true"><rect width="${(100 * bar).toFixed(1)}%" height="100%" rx="2"/></svg></td>`;
}
