/** A comparison as GitHub-flavoured Markdown, for a job summary or a comment on a pull request. */

import { markdownTable } from '../../io/markdown-table.ts';
import { printable } from '../../io/text-width.ts';
import { captionWithNotes } from '../../results/values/overview-table.ts';
import { printedValues, type ShownTable, withIntervals } from '../../results/values/shown-table.ts';
import type { GateRemark } from '../shared/schema.ts';
import type { NamedCase } from '../shared/tables/case-table.ts';
import { withInlineFactors } from '../shared/tables/speed-table.ts';
import { isApart, runsText, sideLabel, titleOf } from '../shared/words.ts';
import type { Answer } from '../shown-answer.ts';
import { gateHeadline, gateRemarks } from '../versions/gate-words.ts';

/** Keeps the text short enough for a comment, whatever the number of cases. */
const MAX_ROWS = 40;
/** Of each finding of the gate. */
const MAX_ITEMS = 10;

export function renderMarkdown(answer: Answer): string {
  const { comparison, opening, cases, words } = answer;
  const { gate, sides } = comparison;
  const changed = new Set(opening.changedCases.filter(isApart));
  const { decided = [], others = [] } = Object.groupBy(cases, ({ row }) => (changed.has(row) ? 'decided' : 'others'));
  const [first, ...further] = opening.tables.map(renderTable);
  const origins = sides.map((side) => `${sideLabel(side)}: ${runsText(side)}, ${side.machine.summary}.`);
  const blocks = [
    `## ${escaped(titleOf(comparison))}`,
    opening.premise && `**${escaped(opening.premise)}**`,
    gate && `**${escaped(gateHeadline(gate))}**`,
    ...opening.lead.map(escaped),
    words.sides && escaped(words.sides),
    decided.length > 0 && changeTable(decided, answer),
    ...(gate ? gateRemarks(gate).map(findingText) : []),
    first,
    ...opening.conclusions.map(escaped),
    ...further,
    ...words.caveats.map(escaped),
    others.length > 0 && folded(decided.length > 0 ? 'Other cases' : 'Cases', changeTable(others, answer)),
    folded('Runs and method', list([...origins, ...words.remarks])),
  ];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}

function renderTable(shown: ShownTable): string {
  const { title, heads, columns, rows } = withInlineFactors(withIntervals(shown));
  const head = [title, ...heads.map((text, at) => [text, columns[at].detail].filter(Boolean).join(' '))];
  const body = rows.flatMap((row, at) => {
    const line = [row.name, ...printedValues(row)].map(escaped);
    if (row.group === undefined || row.group === rows[at - 1]?.group) return [line];
    return [[`**${escaped(row.group)}**`, ...heads.map(() => '')], line];
  });
  return `${markdownTable(head.map(escaped), body)}\n\n${escaped(captionWithNotes(shown))}`.trimEnd();
}

/** The largest changes first. */
function changeTable(changes: readonly NamedCase[], { caseTable }: Answer): string {
  const shown = changes.slice(0, MAX_ROWS);
  const left = changes.length - shown.length;
  const more = left > 0 ? `\n\nThe page of the comparison has ${left} more.` : '';
  return renderTable(caseTable('Time per operation', shown)) + more;
}

function findingText({ reason, items, remedy }: GateRemark): string {
  const left = items.length - MAX_ITEMS;
  const shown = [...items.slice(0, MAX_ITEMS), ...(left > 0 ? [`and ${left} more`] : [])];
  return `**${escaped(reason)}.** ${escaped(remedy)}\n\n${list(shown)}`;
}

function list(items: readonly string[]): string {
  return items.map((item) => `- ${escaped(item)}`).join('\n');
}

function folded(summary: string, content: string): string {
  return `<details><summary>${summary}</summary>\n\n${content}\n\n</details>`;
}

/** Labels and names come from files, and must stay text on one line: no markup, no list, no link and no mention. */
function escaped(text: string): string {
  return (
    printable(text)
      .trim()
      .replaceAll(/[\\`*_[\]<>&~#$]|^[-+=]|(?<=^\d+)[.)](?= |$)|(?<=www)\.|:(?=\/\/|[\w+-]+:)/gi, '\\$&')
      // Addresses and mentions are found after escapes are resolved, so only a node between their parts stops them.
      .replaceAll(/@(?=\S)/g, '@<!-- -->')
  );
}
