/** A run's findings on its page. Each stands with its table or its section, or else among the remaining ones. */

import { type Content, html } from '../../io/html/html.ts';
import type { Finding, LabResult } from '../../results/format/schema.ts';
import { findingInterval } from '../../results/text/interval-scope.ts';
import { renderCode } from './code.ts';
import type { FirstMention } from './first-mention.ts';
import type { Part } from './frame.ts';
import { splitLead } from './lead.ts';

/** Renders nothing if the page has stated the finding already. */
export function renderFinding(finding: Finding, record: LabResult, first: FirstMention): Content {
  if (!first.isNew(finding)) return false;
  const { remarks = [], cause = '' } = finding;
  // Two findings can have the same sentence, and an interval means nothing without it.
  const isRepeated = first.unsaid(finding.sentence) === '';
  const text = isRepeated
    ? first.unsaid([...remarks, cause].join(' ').trim())
    : html`<b>${finding.sentence}</b> ${explanation(finding, remarks, record, first)}`;
  const content = html`${text !== '' && html`<p>${text}</p>`}${renderAdvice(finding, first)}`;
  return content.text !== '' && content;
}

/** The cause, the interval and the note of a finding whose text the page has in its headline. */
export function renderExplanation(finding: Finding, record: LabResult, first: FirstMention): Content {
  return (
    first.isNew(finding) &&
    html`<p>${explanation(finding, [], record, first)} ${splitLead(record).remarks.join(' ')}</p>${renderAdvice(finding, first)}`
  );
}

/** Render it after all parts that have findings of their own. */
export function remainingFindingsPart(record: LabResult, first: FirstMention): Part {
  const remaining = record.overview.findings.map((finding) => renderFinding(finding, record, first)).filter(Boolean);
  return { id: 'findings', title: 'More findings', content: remaining.length > 0 && remaining };
}

function explanation(finding: Finding, remarks: readonly string[], record: LabResult, first: FirstMention): Content {
  const { cause = '' } = finding;
  const interval = findingInterval(finding, record);
  const text = first.unsaid([...remarks, cause].join(' ').trim());
  return html`${text} ${interval !== '' && html`<span class="small">(${interval})</span>`}`;
}

function renderAdvice({ note, code }: Finding, first: FirstMention): Content {
  const paragraphs = note?.split('\n').map((text) => first.unsaid(text)) ?? [];
  return [paragraphs.filter(Boolean).map((text) => html`<p>${text}</p>`), code !== undefined && renderCode(code)];
}
