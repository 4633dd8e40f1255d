/** For a terminal: a line for each test, and how often an outcome occurred that no interleaving explains. */
import { styleText } from 'node:util';
import { padWidth, printable, rowLines, textWidth, wrapWidth } from '../../io/text-width.ts';
import { backendName } from '../../results/text/series-style.ts';
import { outcomesOf, overlapSentence, reorderedOf, shareText } from '../../results/values/outcomes.ts';
import type { SectionSummary, SummaryRow } from '../../results/values/summary.ts';

const GAP = 2;
const INDENT = '  ';
const BACKENDS = ['js', 'wasm'] as const;

export function renderOutcomeTable(
  summary: SectionSummary,
  { columns, colour }: { readonly columns: number; readonly colour: boolean },
): string {
  const { section, rows } = summary;
  const backends = BACKENDS.filter((backend) => rows.some(({ cell }) => cell.backend === backend));
  const lines = [...Map.groupBy(rows, ({ label }) => label)].map(([label, own]) => [
    INDENT + printable(`${label} ${reorderedName(own)}`.trim()),
    ...backends.map((backend) => cellText(own.find(({ cell }) => cell.backend === backend))),
  ]);
  const table = [
    [printable(section.title), ...backends.map((backend) => backendName({ ...rows[0].cell, backend }))],
    ...lines,
  ];
  const widths = table[0].map((_, column) => Math.max(...table.map((line) => textWidth(line[column]))));
  const figures = widths.slice(1).reduce((sum, width) => sum + width + GAP, 0);
  const nameWidth = Math.max(1, Math.min(widths[0], columns - figures));
  const [head, ...body] = table.map(([name, ...cells]) => {
    const texts = cells.map((text, column) => ' '.repeat(GAP) + padWidth(text, widths[column + 1], 'right'));
    return rowLines(name, texts.join(''), nameWidth, columns);
  });
  const paint = (style: 'bold' | 'dim', text: string) =>
    colour ? styleText(style, text, { validateStream: false }) : text;
  const indented = (text: string) =>
    wrapWidth(printable(text), Math.max(10, columns - INDENT.length)).map((part) => INDENT + part);
  const failures = rows.flatMap(({ label, failure, cell }) =>
    failure === null ? [] : indented(`${label} in ${backendName(cell)}: ${failure}`),
  );
  const note = `share of outcomes that only a reordering explains. ${overlapSentence(summary)}`;
  return [
    ...head.map((text) => paint('bold', text)),
    ...body.flat(),
    ...failures,
    ...indented(note.trim()).map((text) => paint('dim', text)),
  ].join('\n');
}

function reorderedName(rows: readonly SummaryRow[]): string {
  return rows.map(({ cell }) => reorderedOf(cell)?.name).find((name) => name !== undefined) ?? '';
}

function cellText(row: SummaryRow | undefined): string {
  if (row === undefined) return '–';
  const reordered = reorderedOf(row.cell);
  if (reordered === null) return outcomesOf(row.cell).length > 0 ? 'none' : 'no result';
  return `${shareText(reordered)}${reordered.grade === 'forbidden' && reordered.times > 0 ? ' FORBIDDEN' : ''}`;
}
