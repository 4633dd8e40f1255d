/** A comparison as GitHub-flavoured Markdown, for a job summary or a comment on a pull request. */

import { markdownTable } from '../../io/markdown-table.ts';
import { printable } from '../../io/text-width.ts';
import { captionWithNotes } from '../../results/values/overview-table.ts';
import { printedValues, type ShownTable, withIntervals } from '../../results/values/shown-table.ts';
import type { Answer } from '../answer.ts';
import type { GateRemark, LabComparison } from '../shared/schema.ts';
import { caseTable } from '../shared/tables/time-tables.ts';
import { caveats, isApart, largestChanges, remarks, runsText, sideLabel, sidesText, titleOf } from '../shared/words.ts';
import { gateHeadline, gateRemarks } from '../versions/gate-words.ts';

/** Keeps the text short enough for a comment, whatever the number of cases. */
const MAX_ROWS = 40;
/** Of each finding of the gate. */
const MAX_ITEMS = 10;

export function renderMarkdown({ comparison, opening }: Answer): string {
  const { gate, sides, isSameMachine } = comparison;
  const changes = largestChanges(comparison);
  const decided = changes.filter(({ row }) => isSameMachine && isApart(row));
  const others = changes.filter((change) => !decided.includes(change));
  const summary = opening.tables.map(renderTable);
  const origins = sides.map((side) => `${sideLabel(side)}: ${runsText(side)}, ${side.machine.summary}.`);
  const blocks = [
    `## ${escaped(titleOf(comparison))}`,
    opening.premise && `**${escaped(opening.premise)}**`,
    gate && `**${escaped(gateHeadline(gate))}**`,
    ...opening.lead.map(escaped),
    ...(isSameMachine ? [] : [escaped(`The machines are ${sidesText(comparison)}.`), ...summary]),
    ...caveats(comparison).map(escaped),
    decided.length > 0 && changeTable(decided, comparison),
    ...(gate ? gateRemarks(gate).map(findingText) : []),
    ...(isSameMachine ? summary : []),
    others.length > 0 && folded(decided.length > 0 ? 'Other cases' : 'Cases', changeTable(others, comparison)),
    folded('Runs and method', list([...origins, ...remarks(comparison)])),
  ];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}

function renderTable(shown: ShownTable): string {
  const { title, heads, columns, rows } = withIntervals(shown);
  const head = [title, ...heads.map((text, at) => [text, columns[at].detail].filter(Boolean).join(' '))];
  const body = rows.flatMap((row, at) => {
    const line = [row.name, ...printedValues(row)].map(escaped);
    if (row.group === undefined || row.group === rows[at - 1]?.group) return [line];
    return [[`**${escaped(row.group)}**`, ...heads.map(() => '')], line];
  });
  return `${markdownTable(head.map(escaped), body)}\n\n${escaped(captionWithNotes(shown))}`.trimEnd();
}

/** The largest changes first. */
function changeTable(changes: ReturnType<typeof largestChanges>, comparison: LabComparison): string {
  const shown = changes.slice(0, MAX_ROWS);
  const left = changes.length - shown.length;
  const more = left > 0 ? `\n\nThe page of the comparison has ${left} more.` : '';
  return renderTable(caseTable('case', shown, comparison)) + more;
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
