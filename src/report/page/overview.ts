/** The lab's one screen on its page: the same tables, findings and choice. */

import { type Content, type Html, html } from '../../io/html/html.ts';
import type { Finding, LabResult, OverviewTable } from '../../results/format/schema.ts';
import { findingInterval } from '../../results/text/interval-scope.ts';
import { algorithmColour } from '../../results/text/series-style.ts';
import { SCENARIO_LAB } from '../../results/values/function-views.ts';
import { barShares, captionWithNotes, shownTable } from '../../results/values/overview-table.ts';
import { summarize } from '../../results/values/summary.ts';
import type { FirstMention } from './first-mention.ts';
import type { Part } from './frame.ts';
import { scrolling } from './section.ts';
import { renderTableSources } from './sources.ts';

export const OVERVIEW_SHEET = new URL('overview.css', import.meta.url);

/** The interval and the cause of the headline, whose sentence the page has above. */
export function renderHeadlineCause(record: LabResult, first: FirstMention): Content {
  const headline = record.overview?.findings.at(0);
  return headline !== undefined && html`<p>${first.unsaid(headline.cause ?? '')} ${interval(headline, record)}</p>`;
}

/** A table with the findings that rest on it, other than the headline. */
export function renderOverviewTable(record: LabResult, at: number, first: FirstMention): Html {
  const findings = (record.overview?.findings ?? []).slice(1).filter(({ table }) => table === at);
  const paragraphs = findings.map(
    (finding) =>
      html`<p><b>${first.unsaid(finding.sentence)}</b> ${first.unsaid(finding.cause ?? '')} ${interval(finding, record)}</p>`,
  );
  // The page has the tables in another order than the screen, so each note goes to its first table here.
  const table = shownTable(record, at);
  const notes = table.notes.map((note) => first.unsaid(note));
  return html`${renderTable({ ...table, notes }, record, first)}${paragraphs}${renderTableSources(record, table, first)}`;
}

/** Returns the indexes of the tables under the headline: the one that it rests on, then the screen's first. */
export function openingTables({ overview, lab }: LabResult): number[] {
  // The tables of a scenario's functions show the same trials.
  const further = lab.name === SCENARIO_LAB ? (overview?.tables.keys() ?? []) : [];
  return [...new Set([overview?.findings.at(0)?.table ?? 0, 0, ...further])];
}

/** The choice, after its table unless the page has opened with that. */
export function choicePart(record: LabResult, first: FirstMention): Part {
  const at = record.overview?.choice?.table;
  const content = at !== undefined && [
    !openingTables(record).includes(at) && renderOverviewTable(record, at, first),
    renderChoice(record, first),
  ];
  return { id: 'choice', title: 'What to use', content };
}

/** The tables that neither the opening nor the choice shows. */
export function conditionsPart(record: LabResult, first: FirstMention): Part {
  const { tables = [], choice } = record.overview ?? {};
  const others = [...tables.keys()].filter((at) => !openingTables(record).includes(at) && at !== choice?.table);
  const content = others.length > 0 && others.map((at) => renderOverviewTable(record, at, first));
  return { id: 'conditions', title: 'Under other conditions', content };
}

export function renderChoice({ overview }: LabResult, first: FirstMention): Content {
  const statements = [overview?.choice, overview?.choice?.alternative].filter((statement) => statement !== undefined);
  return statements.map(
    ({ sentence, code }) =>
      html`<p>${first.unsaid(sentence)}</p>${code !== undefined && html`<pre><code>${code}</code></pre>`}`,
  );
}

function interval(finding: Finding, record: LabResult): Content {
  const text = findingInterval(finding, record);
  return text !== '' && html`<span class="small">(${text})</span>`;
}

function renderTable(table: OverviewTable, record: LabResult, first: FirstMention): Html {
  const { title, heads, rows, barColumn } = table;
  const shares = barShares(table);
  const measured = summarize(record).flatMap((summary) => summary.rows);
  const cases = rows.map(({ cells }) => measured.find(({ cell }) => cells.includes(cell.id)));
  // Rows that share an algorithm differ in something else, which their names say.
  const isByAlgorithm = new Set(cases.map((row) => row?.cell.subject)).size === rows.length;
  const isDescribed = isByAlgorithm && rows.every(({ detail }) => detail === undefined);
  // A bar follows the value that it shows, so that the value cannot be taken for the end of an interval.
  const withBar = (cells: readonly Html[], bar: Html): readonly Html[] =>
    shares.length > 0 ? cells.toSpliced(barColumn + 1, 0, bar) : cells;
  const scale = table.bars === 'log' ? 'longer is faster (logarithmic)' : 'longer is faster';
  const head = withBar(
    heads.map((text) => (text === '' ? html`<td></td>` : html`<th scope="col" class="number">${text}</th>`)),
    html`<th scope="col" class="bar">${scale}</th>`,
  );
  const body = rows.map(({ name, detail, values }, at) => {
    const description = detail ?? (isDescribed && first.description(cases[at]?.cell.subject ?? ''));
    const colour = algorithmColour(cases[at]?.style ?? 0);
    const cells = withBar(
      values.map((value) => html`<td class="number">${value}</td>`),
      html`<td class="bar"><svg aria-hidden="true"><rect width="${(100 * shares[at]).toFixed(2)}%" height="100%" rx="2" fill="${colour}"/></svg></td>`,
    );
    return html`<tr><th scope="row"><b>${name}</b> <span>${description}</span></th>${cells}</tr>`;
  });
  const content = html`<table><thead><tr><th scope="col"><b>${title}</b></th>${head}</tr></thead><tbody>${body}</tbody></table>`;
  return html`<figure class="screen">${scrolling(title, content)}<figcaption>${captionWithNotes(table)}</figcaption></figure>`;
}
