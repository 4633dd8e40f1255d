/** What machines have seen, for labs that count outcomes: on how many of them, and how often. */
import { type Html, html } from '../../io/html/html.ts';
import { renderTable } from '../../report/page/table.ts';
import { rowLabels } from '../../results/text/row-label.ts';
import { BACKEND_NAMES } from '../../results/text/series-style.ts';
import { shareText } from '../../results/values/outcomes.ts';
import { type ShownValue, tableFromColumns } from '../../results/values/shown-table.ts';
import type { Comparison, Observation } from './collection.ts';

export function renderObservations({ section, observations }: Comparison): Html {
  const cells = [...observations].map(([key, { cell }]) => ({ ...cell, id: key }));
  const labels = rowLabels(cells, section);
  const names = cells.map(({ id, subject, backend }) => ({
    name: labels.get(id) ?? subject,
    detail: BACKEND_NAMES[backend],
  }));
  const rows = [...observations.values()].map(valuesOf);
  const table = tableFromColumns(section.title, names, [
    { head: 'outcome', isText: true, values: rows.map(({ outcome }) => outcome) },
    { head: 'seen on', values: rows.map(({ seenOn }) => seenOn) },
    { head: 'share', values: rows.map(({ share }) => share) },
  ]);
  return html`<h3>${section.title}</h3>
<p class="question">${section.question}</p>
<p>Outcomes that only a reordering explains: on how many machines they occurred, and their least and greatest share.</p>
${renderTable(table)}`;
}

function valuesOf({ reordered }: Observation): Record<'outcome' | 'seenOn' | 'share', ShownValue> {
  const seen = [...reordered.values()].sort((a, b) => a.times / a.total - b.times / b.total);
  const [{ name, grade }] = seen;
  const machines = seen.filter(({ times }) => times > 0).length;
  const shares = new Set([seen[0], seen[seen.length - 1]].map(shareText));
  return {
    outcome: { text: name },
    seenOn: { text: `${machines} of ${seen.length}`, tone: grade === 'forbidden' && machines > 0 ? 'bad' : undefined },
    share: { text: [...shares].join(' to ') },
  };
}
