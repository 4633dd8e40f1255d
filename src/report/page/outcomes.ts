/** The page's table of a section that counted outcomes: for each test its program, and each outcome with its grade. */
import { type Content, type Html, html } from '../../io/html/html.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { backendName } from '../../results/text/series-style.ts';
import { outcomesOf, type SeenOutcome, shareRange, shareText } from '../../results/values/outcomes.ts';
import type { SectionSummary, SummaryRow } from '../../results/values/summary.ts';

const BACKENDS = ['js', 'wasm'] as const;

export function outcomesTable({ subjects }: LabResult, { rows }: SectionSummary): Html {
  const backends = BACKENDS.filter((backend) => rows.some(({ cell }) => cell.backend === backend));
  const tests = [...Map.groupBy(rows, ({ label }) => label)].map(([label, own]) => {
    const facts = subjects.find(({ name }) => name === own[0].cell.subject)?.facts ?? {};
    return testRows(label, facts, own, backends);
  });
  return html`<table><thead><tr><th scope="col">outcome</th><th scope="col">grade</th>
${backends.map((backend) => html`<th scope="col" class="number">${backendName({ ...rows[0].cell, backend })}</th>`)}</tr></thead>${tests}</table>`;
}

function testRows(
  label: string,
  facts: Readonly<Record<string, string | number>>,
  rows: readonly SummaryRow[],
  backends: readonly (typeof BACKENDS)[number][],
): Html {
  const seen = backends.map((backend) => {
    const row = rows.find(({ cell }) => cell.backend === backend);
    return row === undefined ? [] : outcomesOf(row.cell);
  });
  const names = [...new Map(seen.flat().map((outcome) => [outcome.name, outcome])).values()];
  const program = Object.hasOwn(facts, 'program') ? html` <code>${facts.program}</code>` : null;
  return html`
<tbody><tr><th scope="rowgroup" colspan="${2 + backends.length}">${label}${program}</th></tr>
${names.map(
  ({ name, grade, why }) => html`<tr><th scope="row">${name}</th><td class="word">${grade}</td>
${seen.map((outcomes) => share(outcomes.find((one) => one.name === name)))}</tr>
${grade !== 'allowed' && html`<tr class="below"><td colspan="${2 + backends.length}"><div>${why}</div></td></tr>`}`,
)}</tbody>`;
}

/** With the 95 % interval below it, where that says more. */
function share(outcome: SeenOutcome | undefined): Content {
  if (outcome === undefined) return html`<td class="number">–</td>`;
  const text = shareText(outcome);
  const range = shareRange(outcome);
  const isWrong = outcome.grade === 'forbidden' && outcome.times > 0;
  return html`<td class="number">${isWrong ? html`<span class="bad">${text}</span>` : text}${range !== text && html`<br><span class="small">${range}</span>`}</td>`;
}
