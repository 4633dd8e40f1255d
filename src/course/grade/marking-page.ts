/** The marking sheet as a page to read or print. */
import { renderDocument } from '../../io/html/document.ts';
import { type Html, html } from '../../io/html/html.ts';
import type { MarkedRow, MarkedSheet } from './carry-marks.ts';
import type { SheetQuestion } from './marking-sheet.ts';
import { type MarkTotal, markTotals } from './marking-totals.ts';

const WITHOUT_ANSWER = {
  blank: 'No answer',
  'other version': 'Answered another version of this question, below',
  unreadable: 'The submission cannot be read',
  'see file': 'Look for the answer in:',
} as const;

export function markingPage({ sections: sheet, rows }: MarkedSheet): string {
  const links = sheet.map(({ title }, index) => html`<li><a href="#handout-${index}">${title}</a></li>`);
  const sections = sheet.map(
    ({ title, questions }, index) =>
      html`<section id="handout-${index}"><h2>${title}</h2>${questions.map(renderQuestion)}</section>`,
  );
  const body = html`<header><h1>Marking sheet</h1>
<p class="meta">Type the marks into marking.csv, which has the same rows. Grading into this folder again keeps them, and adds them up.</p></header>
${sheet.length > 1 && html`<nav><ul>${links}</ul></nav>`}
<main>${rows.some(({ mark }) => mark !== '') && renderTotals(markTotals(rows))}${sections}</main>`;
  return renderDocument({ title: 'Marking sheet', sheets: [new URL('./marking-page.css', import.meta.url)], body });
}

function renderTotals(totals: readonly MarkTotal[]): Html {
  const rows = totals.map((row) => html`<tr>${renderStudent(row)}<td>${row.total}</td><td>${row.unmarked}</td></tr>\n`);
  return html`<section><h2>Totals</h2>
<table><thead><tr><th>student</th><th>total</th><th>unmarked</th></tr></thead><tbody>${rows}</tbody></table></section>`;
}

function renderQuestion({ heading, question, modelAnswer, rows }: SheetQuestion<MarkedRow>): Html {
  return html`<h3>${heading}</h3><p>${question}</p>
${modelAnswer !== '' && html`<p class="model"><strong>Model answer:</strong> ${modelAnswer}</p>`}
<table><thead><tr><th>student</th><th>answer</th><th class="mark">mark</th></tr></thead>
<tbody>${rows.map(renderRow)}</tbody></table>`;
}

function renderStudent({ student, name }: Pick<MarkedRow, 'student' | 'name'>): Html {
  const submission = name !== '' && name !== student && html`<div class="small">${student}</div>`;
  return html`<th scope="row">${name || student}${submission}</th>`;
}

function renderRow(row: MarkedRow): Html {
  const { status, answer, mark, review } = row;
  const cell =
    status === 'answered'
      ? html`<td class="answer" dir="auto">${answer}</td>`
      : html`<td class="quiet"><i>${WITHOUT_ANSWER[status]}</i>${answer !== '' && ` ${answer.replaceAll('\n', ', ')}`}</td>`;
  return html`<tr>${renderStudent(row)}${cell}<td class="mark">${mark || review}</td></tr>\n`;
}
