/** A comparison as GitHub-flavoured Markdown, for a job summary or a comment on a pull request. */
import { markdownTable } from '../../io/markdown-table.ts';
import { duration, ratioText, times } from '../../io/quantity.ts';
import { printable } from '../../io/text-width.ts';
import { gateHeadline, gateRemarks } from '../gate-words.ts';
import { headlineOf } from '../headline.ts';
import { hasSingleScore, workloadTable, workloadTableTitle } from '../mean-words.ts';
import type { GateRemark, LabComparison, Row } from '../schema.ts';
import { caveats, isApart, largestChanges, remarks, runsText, titleOf, verdictText } from '../words.ts';

/** Keeps the text short enough for a comment, whatever the number of cases. */
const MAX_ROWS = 40;
/** Of each finding of the gate. */
const MAX_ITEMS = 10;

export function renderMarkdown(comparison: LabComparison): string {
  const { gate, sides } = comparison;
  const [lead, ...workloads] = headlineOf(comparison);
  const changes = largestChanges(comparison);
  const decided = changes.filter(({ row }) => isApart(row));
  const others = changes.filter(({ row }) => !isApart(row));
  const origins = sides.map((side) => `${side.title}: ${runsText(side)}, ${side.machine.summary}.`);
  const blocks = [
    `## ${escaped(titleOf(comparison))}`,
    gate && `**${escaped(gateHeadline(gate))}**`,
    escaped(lead),
    list(workloads),
    ...caveats(comparison).map(escaped),
    decided.length > 0 && caseTable(decided, comparison),
    ...(gate ? gateRemarks(gate).map(findingText) : []),
    hasSingleScore(comparison) ? labTable(comparison) : workloadsText(comparison),
    others.length > 0 && folded(decided.length > 0 ? 'Other cases' : 'Cases', caseTable(others, comparison)),
    folded('Runs and method', list([...origins, ...remarks(comparison)])),
  ];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}

function labTable({ labs, sides: [first, ...others] }: LabComparison): string {
  const head = ['lab', 'cases', ...others.map(({ title }) => `speed of ${title} / ${first.title}, geometric mean`)];
  const rows = labs.map(({ title, cases, speed }) => [
    title,
    String(cases),
    ...speed.slice(1).map((ratio) => (ratio === null ? '–' : times(ratio))),
  ]);
  return table(head, rows);
}

function workloadsText(comparison: LabComparison): string {
  const { head, rows } = workloadTable(comparison);
  return `${escaped(workloadTableTitle(comparison))}:\n\n${table(head, rows)}`;
}

/** The largest changes first. */
function caseTable(changes: ReturnType<typeof largestChanges>, comparison: LabComparison): string {
  const [first, ...others] = comparison.sides;
  const head = ['case', first.title, ...others.flatMap(({ title }) => [title, 'speed (95 % CI)', 'verdict'])];
  const rows = changes.slice(0, MAX_ROWS).map(({ name, row }) => [
    name,
    timeText(row.sides[0]),
    ...others.flatMap((side, at) => {
      const against = row.against.find((one) => one.side === side.name);
      return [
        timeText(row.sides[at + 1]),
        against ? ratioText(against.ratio) : '–',
        against ? verdictText(against, comparison) : '–',
      ];
    }),
  ]);
  const left = changes.length - rows.length;
  return `${table(head, rows)}${left > 0 ? `\n\nThe page of the comparison has ${left} more.` : ''}`;
}

function timeText(side: Row['sides'][number]): string {
  if (side?.figure) return duration(side.figure.estimate);
  return side?.failure === undefined ? '–' : 'failed';
}

function findingText({ reason, items, remedy }: GateRemark): string {
  const left = items.length - MAX_ITEMS;
  const shown = [...items.slice(0, MAX_ITEMS), ...(left > 0 ? [`and ${left} more`] : [])];
  return `**${escaped(reason)}.** ${escaped(remedy)}\n\n${list(shown)}`;
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return markdownTable(
    head.map(escaped),
    rows.map((row) => row.map(escaped)),
  );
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
