/** Reads a page as a user would, and holds it against the screen's tables and against its own CSV files. */

import { parse } from 'csv-parse/sync';
import { expect } from 'vitest';
import { screenOf } from '../../src/cli/lab/print.ts';
import { renderComparison } from '../../src/compare/page/page.ts';
import type { Answer } from '../../src/compare/shown-answer.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import type { SavedChart } from '../../src/report/charts/view.ts';
import { chartEntries } from '../../src/report/page/chart-entries.ts';
import { figureCsv } from '../../src/report/page/figure-csv.ts';
import { renderReport } from '../../src/report/page/page.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { subjectName } from '../../src/results/text/subject-name.ts';
import { shownTables } from '../../src/results/values/overview-table.ts';
import type { ShownTable } from '../../src/results/values/shown-table.ts';
import { chartsOf, withoutLibraries } from '../compare/page-text.ts';
import { registry } from '../labs/invented-runs.ts';

type Line = Record<string, string>;

interface PageValue {
  readonly group: string;
  readonly row: string;
  readonly column: string;
  readonly text: string;
}

interface PageTable {
  readonly title: string;
  readonly caption: string;
  /** Its rows are the screen's columns. */
  readonly isShaded: boolean;
  readonly values: readonly PageValue[];
  readonly lines: readonly Line[];
}

/** Returns the source that a line of a figure's CSV file must have, or nothing if the test cannot tell. */
type SourceRule = (line: Line, title: string) => string | undefined;

const ENTITIES: Line = { amp: '&', lt: '<', gt: '>', quot: '"', '#39': "'", '#x27': "'" };
const unescaped = (text: string) => text.replaceAll(/&([\w#]+);/g, (whole, name) => ENTITIES[name] ?? whole);
/** Names are kept from breaking by invisible characters. */
const plain = (text: string) => text.replaceAll('\u2060', '').replaceAll('\u2011', '-').replaceAll(/\s+/g, ' ').trim();
const textOf = (markup = '') => plain(unescaped(markup.replaceAll(/<(svg|small)\b.*?<\/\1>|<[^>]+>/gs, '')));
const linesOf = (csv: string): Line[] => parse(csv, { columns: true });

function tablesOn(page: string): PageTable[] {
  const figures = withoutLibraries(page).matchAll(/<figure class="((?:screen|board)[^"]*)"([^>]*)>(.*?)<\/figure>/gs);
  return [...figures].map(([, kind, attributes, content]) => ({
    title: textOf(/<p class="caption">(.*?)<\/p>/s.exec(content)?.[1]),
    caption: textOf(/<figcaption.*/s.exec(content)?.[0]),
    isShaded: kind === 'board',
    values: [...content.matchAll(/<table>.*?<\/table>/gs)].flatMap(([table]) => valuesIn(table)),
    lines: linesOf(unescaped(/data-csv="([^"]*)"/.exec(attributes)?.[1] ?? '')),
  }));
}

function valuesIn(table: string): PageValue[] {
  const [head, body] = table.split('<tbody>');
  const cellsOf = (row: string) => [...row.matchAll(/<t[hd]\b.*?<\/t[hd]>/gs)].map(([cell]) => cell);
  const heads = cellsOf(head.slice(head.lastIndexOf('<tr'))).map(textOf);
  let [group] = heads;
  return [...body.split('</tbody>')[0].matchAll(/<tr.*?<\/tr>/gs)].flatMap(([row]) => {
    const [name, ...cells] = cellsOf(row);
    if (row.startsWith('<tr class="group"')) group = textOf(name);
    return cells.flatMap((cell, at) => {
      if (!/^<td class="(number|words)/.test(cell)) return [];
      // A comparison has each machine's factor below its value.
      const [text, factor] = cell.split(/(?=<div class="factor)/).map((part) => textOf(part));
      const value = { group, row: textOf(/<b>.*?<\/b>/s.exec(name)?.[0]), column: heads[at + 1], text };
      return factor ? [value, { ...value, column: `${value.column}, factor`, text: factor }] : value;
    });
  });
}

/** Returns the values of the screen's table that no table of that title on the page has under the same names. */
function missingValues({ title, heads, rows }: ShownTable, onPage: readonly PageTable[]): string[] {
  const namesakes = onPage.filter((table) => table.title === plain(title));
  if (namesakes.length === 0) return [`the table “${title}”`];
  const isOnPage = (group: string, row: string, column: string, text: string) =>
    namesakes.some(({ isShaded, values }) =>
      values.some((value) => {
        // A page adds intervals, and in a shaded table what it knows about the rank.
        if (!isShaded)
          return (
            value.group === group &&
            value.row === row &&
            value.column === column &&
            `${value.text} `.startsWith(`${text} `)
          );
        return value.row === column && value.column === row && [text, `${text}†`, `(${text})`].includes(value.text);
      }),
    );
  return rows.flatMap(({ group = '', name, values }) =>
    values.flatMap((text, at) =>
      !text || isOnPage(plain(group), plain(name), plain(heads[at]), plain(text))
        ? []
        : `${title}: ${name}, ${heads[at]}: ${text}`,
    ),
  );
}

/** The factor from a printed unit to the units that a CSV file may have. */
const FACTORS: Record<string, Record<string, number>> = {
  ns: { ns: 1 },
  µs: { ns: 1e3 },
  ms: { ns: 1e6 },
  s: { ns: 1e9 },
  'M/s': { 'M/s': 1 },
  'k/s': { 'M/s': 1e-3 },
  '/s': { 'M/s': 1e-6 },
  '%': { share: 0.01, '%': 1, 'per million': 1e4 },
  x: { x: 1 },
};
const NUMBER = /(\d[\d,]*(?:\.\d+)?) ?([nµm]?s\b|[Mk]?\/s|%|x)?/;

/** Returns whether the first number of a text is the line's value, rounded. Without a unit, its scale may be in a title. */
function states(text: string, { value, low, high, unit, column }: Line): boolean {
  const [, digits, printedUnit] = NUMBER.exec(text) ?? [];
  const [printed, exact] = [Number(digits.replaceAll(',', '')), Number(value || low || high)];
  const lastDigit = 10 ** -(digits.split('.')[1]?.length ?? 0);
  const factors = printedUnit ? [FACTORS[printedUnit][unit]] : [1, 1e3, 1e6, 1e9, 0.01];
  return factors.some((factor) => {
    const scaled = exact / factor;
    if (text.startsWith('<') && value !== '') return scaled <= printed;
    // A machine's factor is printed as the quotient of two times, each rounded to three digits.
    const ofTimes = column.endsWith(', factor') ? 0.01 * printed : 0;
    return Math.abs(scaled - printed) <= Math.max(0.051 * printed, 0.51 * lastDigit) + ofTimes;
  });
}

const MARKS = { noisy: /^\(?~/, 'lower bound': /^≥/, 'upper bound': /^< /, undecided: /[†?]( \(.*\))?$/ };

function tableFaults({ title, values, lines }: PageTable, sourceOf: SourceRule): string[] {
  // A table of words, or one that has no button.
  if (lines.length === 0) return [];
  const numbers = values.filter(({ text }) => /^[(~≥<* ]*\d/.test(text));
  const faults = numbers.flatMap(({ group, row, column, text }) => {
    const place = `${title}: ${row}, ${column}: ${text}`;
    const own = lines.filter(
      (line) => [line.group, line.row, line.column].map(plain).join() === [group, row, column].join(),
    );
    // "Near and far" says "2x faster" for a slowdown of 0.5.
    const inverse = (line: Line) =>
      text.includes('faster') ? { ...line, value: String(1 / Number(line.value)) } : line;
    const line = own.find((candidate) => states(text, inverse(candidate)));
    if (line === undefined) return `${place} is not in the CSV file, which has ${JSON.stringify(own)}`;
    const wrong = Object.entries(MARKS).filter(([mark, sign]) => sign.test(text) !== line.marks.includes(mark));
    return wrong.map(([mark]) => `${place} differs from the CSV file in the mark “${mark}”`);
  });
  return [...faults, ...sourceFaults(title, lines, sourceOf)];
}

function sourceFaults(title: string, lines: readonly Line[], sourceOf: SourceRule): string[] {
  const wrong = lines.filter((line) => line.quantity === '' || line.source !== (sourceOf(line, title) ?? line.source));
  return wrong.slice(0, 1).map((line) => `${title} has a wrong source or no quantity in ${JSON.stringify(line)}`);
}

interface Dataset {
  readonly label?: string;
  readonly endLabel?: readonly string[];
  readonly borderColor?: string | readonly string[];
  readonly data?: readonly ({ readonly text?: string; readonly figure?: string; readonly y?: unknown } | null)[];
}

function chartFaults(chart: SavedChart, sourceOf: SourceRule): string[] {
  const lines = linesOf(figureCsv(chartEntries(chart)));
  const datasets = chart.data.datasets as readonly Dataset[];
  const title = `the chart of ${datasets.map(({ label }) => label)}`;
  const points = datasets.flatMap(({ data = [] }) => data.filter((point) => point !== null));
  // A line's last label is its value and what that costs, as in "24 M/s (33 %)".
  const ends = datasets.flatMap(({ endLabel = [], label = '', data = [] }) =>
    data[0]?.text
      ? endLabel
          .slice(1)
          .slice(-1)
          .filter((text) => !label.includes(text))
      : [],
  );
  const labels = [...points.flatMap(({ figure }) => figure ?? []), ...ends.flatMap((text) => text.split(' ('))];
  return [
    ...labels
      .filter((text) => /^[~<]?\d/.test(text) && !lines.some((line) => states(text, line)))
      .map((text) => `${title} shows ${text}, which its CSV file lacks`),
    ...points
      .filter(({ text }) => text !== undefined && !lines.some(({ description }) => description.endsWith(text)))
      .map(({ text }) => `${title} has the point ${text}, which its CSV file lacks`),
    ...sourceFaults(title, lines, sourceOf),
  ];
}

function csvFaults(page: string, sourceOf: SourceRule): string[] {
  const charts = chartsOf(page) as SavedChart[];
  return [
    ...tablesOn(page).flatMap((table) => tableFaults(table, sourceOf)),
    ...charts.flatMap((chart) => chartFaults(chart, sourceOf)),
  ];
}

/** Grey stands for a control, or for the other lines of a full chart. */
function colourFaults(page: string, { subjects }: LabResult): string[] {
  const names = subjects.map(({ name }) => subjectName(name));
  const coloured = chartsOf(page).flatMap(({ data }) =>
    (data.datasets as readonly Dataset[]).flatMap(
      ({ label, borderColor }): { name: unknown; colour: string | undefined }[] =>
        typeof borderColor === 'string'
          ? [{ name: label, colour: borderColor }]
          : (data.labels ?? []).map((name, at) => ({ name, colour: borderColor?.[at] })),
    ),
  );
  return names.flatMap((name) => {
    const own = coloured.filter((line) => line.name === name && line.colour?.includes('series'));
    return new Set(own.map(({ colour }) => colour)).size > 1 ? `${name} has several colours` : [];
  });
}

/** Returns the names that a shaded table's caption defines, and that none of its rows has. */
function orphans({ title, caption, values, isShaded }: PageTable): string[] {
  const defined = isShaded ? [...caption.matchAll(/(?:^|\. )“([^”]+)” (?:is|has|updates)/g)] : [];
  return defined
    .filter(([, name]) => !values.some(({ row }) => row.toLowerCase().includes(name.toLowerCase())))
    .map(([, name]) => `${title} defines “${name}”, which is none of its rows`);
}

function expectNone(faults: readonly string[]): void {
  expect(faults.length, faults.slice(0, 5).join('\n')).toBe(0);
}

/** @param lab - absent if it was made from a user's file, whose screen has the run's tables. */
export async function expectSameValues(record: LabResult, lab?: LabSpec): Promise<void> {
  const { page, table: slide } = await renderReport(record, { fileName: 'run.json', sha256: '' });
  const printed = lab && !record.hasStoredText ? screenOf(lab, record, { verbose: false, registry }).tables : [];
  const onPage = tablesOn(page);
  const sources = new Set(
    record.cells.map((cell) => (cell.simulated || cell.simulatedNetwork ? 'simulated' : 'measured')),
  );
  const sourceOf: SourceRule = ({ quantity, column }) => {
    if (quantity === 'transfers') return 'simulated';
    if (column === 'published, native code') return 'measured';
    return sources.size === 1 ? [...sources][0] : undefined;
  };
  const tables = [...shownTables(record), ...printed];
  // The slide may add the headline's baseline from another table.
  const ofSlide = slide && {
    ...slide.table,
    rows: slide.table.rows.filter(({ detail }) => !tables.some(({ title }) => title === detail)),
  };
  const asDrawn = onPage.map((table) => ({ ...table, isShaded: false }));
  expectNone([
    ...tables.flatMap((table) => missingValues(table, onPage)),
    ...(ofSlide ? missingValues(ofSlide, asDrawn) : []),
    ...onPage.flatMap(orphans),
    ...csvFaults(page, sourceOf),
    ...colourFaults(page, record),
  ]);
}

export function expectSameComparedValues(answer: Answer): void {
  const page = renderComparison(answer);
  const { sides } = answer.comparison;
  const sourceOf: SourceRule = ({ group, column, row }, title) => {
    const named = sides.filter(
      (side) => [group, column].map(plain).includes(plain(side.title)) || title.startsWith(`${plain(side.title)}: `),
    );
    const speedup = sides.find((side) => column === `${side.title}, factor`);
    const reference = sides.filter(({ name }) => name === answer.comparison.relativeTo);
    const own = speedup ? [speedup, ...reference] : named;
    const isSimulated = (own.length > 0 ? own : sides).map(({ machine }) => machine.isSimulated);
    if (own.length === 0 && new Set(isSimulated).size > 1) return undefined;
    // A real machine also runs the simulated network of the replication lab.
    if (/simulat/.test(`${row} ${group}`) || title.startsWith('replication')) return undefined;
    return isSimulated.includes(true) ? 'simulated' : 'measured';
  };
  const onPage = tablesOn(page).map((table) => ({ ...table, isShaded: false }));
  expectNone([
    ...answer.opening.tables.flatMap((table) => missingValues(table, onPage)),
    ...tablesOn(page).flatMap(orphans),
    ...csvFaults(page, sourceOf),
  ]);
}
