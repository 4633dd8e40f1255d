/** What to use in each further situation, a row each, with its code folded below. */
import { type Content, type Html, html } from '../../io/html/html.ts';
import type { Advice } from '../../results/format/schema.ts';
import { adviceParts, outcomeOf } from '../../results/text/advice-text.ts';
import type { Cells } from '../../results/text/figure-text.ts';
import type { FirstMention } from './first-mention.ts';
import { folded } from './section.ts';

/** The id of the case to use: the usual choice where the best candidate is slower. `null`: no clear winner. */
export function recommendedId({ gain, use }: Advice): string | null {
  if (gain === null) return use[0];
  return { faster: use[0], slower: gain.cells[1], inconclusive: null }[outcomeOf(gain)];
}

export function renderAdviceTable(advice: readonly Advice[], cells: Cells, first: FirstMention): Content {
  if (advice.length === 0) return null;
  return html`<table class="advice"><thead><tr>${['situation', 'use', 'difference'].map((head) => html`<th scope="col">${head}</th>`)}</tr></thead>
<tbody>${advice.map((one) => adviceRow(one, cells, first))}</tbody></table>`;
}

function adviceRow(advice: Advice, cells: Cells, first: FirstMention): Html {
  const { when, use, ties, inconclusive, gain, closest, isFastest, interval, backend, caveat } = adviceParts(
    advice,
    cells,
  );
  const id = recommendedId(advice);
  const isFirst = id === advice.use[0];
  // Without a winner, `ties` leaves out the baseline, which is as close.
  const tiesLead = id === null ? 'other close alternatives:' : `${closest || caveat ? `${use} ` : ''}ties with`;
  const remarks = [
    [interval, cells.get(advice.use[0])?.simulated ? '' : backend].filter(Boolean).join(', '),
    caveat && `the gain ${caveat}`,
    ties.length > 0 && `${tiesLead} ${ties.join(', ')}`,
    inconclusive.length > 0 && `too noisy to rule out ${inconclusive.join(', ')}`,
  ].filter(Boolean);
  const kept = [isFastest ? 'it is fastest' : 'none is significantly faster', closest].filter(Boolean).join('; ');
  const difference = gain === '' ? kept : isFirst ? gain : `${use} is ${gain}`;
  return html`<tr><th scope="row">${when || 'in general'}</th>
<td>${id === null ? 'no clear winner' : html`<b>${cells.get(id)?.subject}</b>`}</td>
<td>${difference} <span class="small">${remarks.join('; ')}</span>${isFirst && (advice.code ?? advice.note) !== undefined && folded('Usage', renderUsage(advice, first))}</td></tr>`;
}

/** The code to paste, and what to mind. */
export function renderUsage({ code, note }: Pick<Advice, 'code' | 'note'>, first: FirstMention): Html {
  return html`${code !== undefined && html`<pre><code>${code}</code></pre>`}
${note !== undefined && html`<p class="note">${first.unsaid(note)}</p>`}`;
}
