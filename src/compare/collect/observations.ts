/** What machines have seen, for labs that count outcomes: on how many of them, and how often. */
import { type Html, html } from '../../io/html/html.ts';
import { scrolling } from '../../report/page/section.ts';
import { rowLabels } from '../../results/text/row-label.ts';
import { BACKEND_NAMES } from '../../results/text/series-style.ts';
import { shareText } from '../../results/values/outcomes.ts';
import type { Comparison, Observation } from './collection.ts';

export function renderObservations({ section, observations }: Comparison): Html {
  const cells = [...observations].map(([key, { cell }]) => ({ ...cell, id: key }));
  const labels = rowLabels(cells, section);
  const rows = [...observations].map(([key, one]) => renderObservation(labels.get(key) ?? one.cell.subject, one));
  const heads = html`<th scope="col">test</th><th scope="col">outcome</th><th scope="col" class="number">seen on</th><th scope="col" class="number">share</th>`;
  return html`<h3>${section.title}</h3>
<p class="question">${section.question}</p>
<p>Outcomes that only a reordering explains: on how many machines they occurred, and their least and greatest share.</p>
${scrolling(section.title, html`<table><thead><tr>${heads}</tr></thead><tbody>${rows}</tbody></table>`)}`;
}

function renderObservation(label: string, { cell, reordered }: Observation): Html {
  const seen = [...reordered.values()].sort((a, b) => a.times / a.total - b.times / b.total);
  const [{ name, grade }] = seen;
  const times = seen.filter(({ times }) => times > 0).length;
  const count = `${times} of ${seen.length}`;
  const shares = new Set([seen[0], seen[seen.length - 1]].map(shareText));
  return html`<tr><th scope="row">${label}<br><span class="small">${BACKEND_NAMES[cell.backend]}</span></th><td>${name}</td>
<td class="number">${grade === 'forbidden' && times > 0 ? html`<span class="bad">${count}</span>` : count}</td><td class="number">${[...shares].join(' to ')}</td></tr>`;
}
