/** The terminal output of `npm run compare`: machines, conclusions, ratios, and last what is sure. */
import { GATE_HEADLINES } from '../../compare/gate-words.ts';
import type { FigureWithin, Gate, LabComparison, Row, Table } from '../../compare/schema.ts';
import { isApart, runsText, summary, tableNote } from '../../compare/words.ts';
import { duration, ratioText } from '../../io/quantity.ts';
import { table as tableLines, tableWidth } from '../../io/table.ts';
import { fitWidth, printable, wrapWidth } from '../../io/text-width.ts';
import { paint, paragraph, type TextOutput } from '../terminal/output-text.ts';

/** With more rows, only those are printed in which the sides surely differ. */
const MOST_ROWS = 40;
/** Of each finding of the gate. */
const MAX_ITEMS = 10;

export function printComparison(output: TextOutput, comparison: LabComparison): void {
  const { sides, tables, noiseFloor } = comparison;
  for (const side of sides) printAfter(output, `${side.name}  `, `${side.from}: ${runsText(side)}`);
  output.line();
  printFacts(output, comparison);
  printConclusions(output, comparison);
  const isLong = tables.reduce((sum, { rows }) => sum + rows.length, 0) > MOST_ROWS;
  for (const table of tables) {
    const rows = isLong ? table.rows.filter((row) => isApart(table, row, noiseFloor.ratio)) : table.rows;
    if (rows.length > 0) printTable(output, table, rows, comparison);
  }
  const [answer, ...notes] = summary(comparison);
  if (tables[0].quantity === 'cost')
    paragraph(
      output,
      `Ratios are speeds: above 1 is faster than ${sides[0].name}. They leave out trials in which the machine was in another phase.`,
      'dim',
    );
  paragraph(output, answer, 'bold');
  if (isLong) paragraph(output, 'Only rows that differ are printed; --out DIR writes a page with all.');
  for (const note of notes) paragraph(output, note);
}

/** Why a gate did not pass goes to stderr, where scripts that keep stdout still show it. */
export function printGate(output: TextOutput, { outcome, findings }: Gate): void {
  const errors = { line: (text = '') => process.stderr.write(`${text}\n`), columns: output.columns, colour: false };
  const target = outcome === 'passed' ? output : errors;
  target.line();
  paragraph(target, GATE_HEADLINES[outcome], 'bold');
  for (const { reason, items, remedy } of findings) {
    target.line();
    paragraph(target, `${reason}:`);
    for (const item of items.slice(0, MAX_ITEMS)) printAfter(target, '  - ', item);
    if (items.length > MAX_ITEMS) indented(target, `and ${items.length - MAX_ITEMS} more; --out DIR lists all.`, 2);
    paragraph(target, remedy);
  }
}

function printFacts(output: TextOutput, { sides, facts, isSameMachine }: LabComparison): void {
  const title = isSameMachine ? 'One machine' : 'Different machines';
  if (facts.length === 0) {
    paragraph(output, `${title}; no recorded fact differs.`);
  } else {
    const rows = facts.map(({ name, values }) => [`  ${name}`, ...values.map((value) => value ?? '–')]);
    printGrid(output, [[title, ...sides.map(({ name }) => name)], ...rows], 'left');
  }
  output.line();
}

function printConclusions(output: TextOutput, { sides, conclusions }: LabComparison): void {
  if (conclusions.length === 0) return;
  output.line(paint(output, 'bold', 'Different conclusions'));
  for (const { lab, question, answers, goesWith } of conclusions) {
    indented(output, `${question} (${lab})`, 2);
    for (const [at, answer] of answers.entries()) printAfter(output, `    ${sides[at].name}  `, answer ?? '–');
    if (goesWith.length > 0) indented(output, `goes with: ${goesWith.join(', ')}`, 4);
  }
  output.line();
}

/** In a narrow terminal a table of costs has the ratios only. */
function printTable(output: TextOutput, table: Table, rows: readonly Row[], comparison: LabComparison): void {
  const isCost = table.quantity === 'cost';
  const [first, ...others] = comparison.sides.map(({ name }) => name);
  const figures = [
    [first, ...others],
    ...rows.map(({ sides }) =>
      sides.map((side) => figureText(side, isCost ? ({ estimate }) => duration(estimate) : ratioText)),
    ),
  ];
  const names = ['', ...rows.map(({ label, backend }) => `  ${label}, ${backend}`)];
  const isMarked = (row: Row) => isApart(table, row, comparison.noiseFloor.ratio);
  const verdicts = isCost
    ? [
        others.flatMap((name) => [`${name} over ${first}`, '']),
        ...rows.map((row) => others.flatMap((name) => verdictOf(row, name))),
      ]
    : [[''], ...rows.map((row) => [isMarked(row) ? '≠' : ''])];
  const full = names.map((name, at) => [name, ...figures[at], ...verdicts[at]]);
  const isTooWide = isCost && tableWidth(full) > output.columns;
  output.line(paint(output, 'bold', fitWidth(printable(table.title), output.columns)));
  for (const line of tableLines(isTooWide ? names.map((name, at) => [name, ...verdicts[at]]) : full, {
    columns: output.columns,
  }))
    output.line(line);
  if (!isCost) indented(output, `${tableNote(table)}${rows.some(isMarked) ? '; ≠ = differs' : ''}`, 2, 'dim');
  output.line();
}

function figureText(side: Row['sides'][number], text: (figure: FigureWithin) => string): string {
  if (side?.figure) return text(side.figure);
  return side?.failure === undefined ? '–' : 'failed';
}

function verdictOf({ against }: Row, name: string): [ratio: string, verdict: string] {
  const found = against.find(({ side }) => side === name);
  return found ? [ratioText(found.ratio), found.obstacle === null ? found.verdict : ''] : ['', ''];
}

function printGrid(output: TextOutput, rows: readonly (readonly string[])[], align: 'left' | 'right'): void {
  const [head, ...lines] = tableLines(rows, { columns: output.columns, align });
  output.line(paint(output, 'bold', head));
  for (const line of lines) output.line(line);
}

/** Further lines begin below the text. */
function printAfter(output: TextOutput, lead: string, text: string): void {
  for (const [at, line] of wrapWidth(printable(text), output.columns - lead.length).entries())
    output.line((at === 0 ? lead : ' '.repeat(lead.length)) + line);
}

function indented(output: TextOutput, text: string, spaces: number, format?: Parameters<typeof paint>[1]): void {
  for (const line of wrapWidth(printable(text), output.columns - spaces))
    output.line(' '.repeat(spaces) + (format ? paint(output, format, line) : line));
}
