/** The lab's one screen on its page: the same tables, findings and choice. */
import { type Content, type Html, html } from '../../io/html/html.ts';
import type { Finding, LabResult, OverviewTable } from '../../results/format/schema.ts';
import { scopedInterval } from '../../results/text/interval-scope.ts';
import { algorithmColour } from '../../results/text/series-style.ts';
import { barShares, captionWithNotes, shownTables } from '../../results/values/overview-table.ts';
import { summarize } from '../../results/values/summary.ts';
import type { FirstMention } from './first-mention.ts';
import type { Part } from './frame.ts';
import { scrolling } from './section.ts';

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
  return html`${renderTable(shownTables(record)[at], record, first)}${paragraphs}`;
}

/** Returns the indexes of the tables under the headline: the screen's first, and the one that the headline rests on. */
export function openingTables({ overview }: LabResult): number[] {
  return [...new Set([0, overview?.findings.at(0)?.table ?? 0])];
}

/** The choice with its table, then the remaining tables. */
export function overviewParts(record: LabResult, first: FirstMention): Part[] {
  const { tables = [], choice } = record.overview ?? {};
  const remaining = [...tables.keys()].filter((at) => !openingTables(record).includes(at));
  const others = remaining.filter((at) => at !== choice?.table);
  return [
    {
      id: 'choice',
      title: 'What to use',
      content: choice !== undefined && [
        remaining.includes(choice.table) && renderOverviewTable(record, choice.table, first),
        renderChoice(record, first),
      ],
    },
    {
      id: 'conditions',
      title: 'Under other conditions',
      content: others.length > 0 && others.map((at) => renderOverviewTable(record, at, first)),
    },
  ];
}

export function renderChoice({ overview }: LabResult, first: FirstMention): Content {
  const statements = [overview?.choice, overview?.choice?.alternative].filter((statement) => statement !== undefined);
  return statements.map(
    ({ sentence, code }) =>
      html`<p>${first.unsaid(sentence)}</p>${code !== undefined && html`<pre><code>${code}</code></pre>`}`,
  );
}

function interval({ figure }: Finding, record: LabResult): Content {
  const text = scopedInterval(figure, record);
  return text !== '' && html`<span class="small">(${text})</span>`;
}

function renderTable(table: OverviewTable, record: LabResult, first: FirstMention): Html {
  const { title, heads, rows, barColumn } = table;
  const shares = barShares(table);
  const measured = summarize(record).flatMap((summary) => summary.rows);
  const cases = rows.map(({ cells }) => measured.find(({ cell }) => cells.includes(cell.id)));
  // Rows that share an algorithm differ in something else, which their names say.
  const isByAlgorithm = new Set(cases.map((row) => row?.cell.subject)).size === rows.length;
  // A bar follows the value that it shows, so that the value cannot be taken for the end of an interval.
  const withBar = (cells: readonly Html[], bar: Html): readonly Html[] =>
    shares.length > 0 ? cells.toSpliced(barColumn + 1, 0, bar) : cells;
  const scale = table.bars === 'log' ? 'longer is faster (logarithmic)' : 'longer is faster';
  const head = withBar(
    heads.map((text) => (text === '' ? html`<td></td>` : html`<th scope="col" class="number">${text}</th>`)),
    html`<th scope="col" class="bar">${scale}</th>`,
  );
  const body = rows.map(({ name, detail, values }, at) => {
    const description = (isByAlgorithm && first.description(cases[at]?.cell.subject ?? '')) || detail;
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
