/** Holds a concluded run against its own tables, and its views against each other. */

import { expect } from 'vitest';
import { printResult, screenOf } from '../../src/cli/lab/print.ts';
import type { Output } from '../../src/cli/terminal/output.ts';
import { recommendedCells } from '../../src/compare/shared/cases/lab-means.ts';
import { html } from '../../src/io/html/html.ts';
import { findLabs } from '../../src/lab/find.ts';
import { shownSummaries } from '../../src/report/charts/shown-summaries.ts';
import { renderReport } from '../../src/report/page/page.ts';
import type { Cell, Choice, Figure, Finding, LabResult, OverviewTable } from '../../src/results/format/schema.ts';
import { statedValue } from '../../src/results/text/figure-text.ts';
import {
  figuresOf,
  findingText,
  headlineCells,
  restsOnTable,
  screenFindings,
  sectionAnswers,
} from '../../src/results/text/finding-text.ts';
import { findingInterval } from '../../src/results/text/interval-scope.ts';
import { isClearGain, speedupOf } from '../../src/results/values/contest.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { registry } from './invented-runs.ts';

const labs = await findLabs();

const NS_PER_UNIT: Record<string, number> = { ns: 1, µs: 1e3, ms: 1e6, s: 1e9 };
const MILLIONS_PER_UNIT: Record<string, number> = { 'k/s': 1e-3, '/s': 1e-6 };
const RATIO = /[\d.,]+x(?= as)/g;
/** What an undecided comparison has in place of a factor. */
const RANGE = / \([\d.,]+x [^)]*\)/g;
/** These numbers come from the topology; hardware-answers.slow.test.ts checks them. */
const CPU_COUNT = /\d+ (?:fast |slow |remote |more )?(?:core|SMT sibling)/g;

/** The least and the most time that a printed value of two digits can stand for, in a unit that its table shares. */
function timesOf(text: string): [number, number] | undefined {
  const [, digits, unit] = /^~?([\d.,]+) ?(ns|µs|ms|s|x|[kM]?\/s|GB\/s)$/.exec(text) ?? [];
  if (digits === undefined) return undefined;
  const value = Number(digits.replaceAll(',', ''));
  const error = 0.5 * 10 ** (Math.floor(Math.log10(value)) - 1);
  const scale = NS_PER_UNIT[unit];
  const rate = MILLIONS_PER_UNIT[unit] ?? 1;
  return scale
    ? [scale * (value - error), scale * (value + error)]
    : [1 / rate / (value + error), 1 / rate / (value - error)];
}

function printedTimes(tables: readonly OverviewTable[], id: string): [number, number][] {
  const texts = tables.flatMap(({ rows, curve }) =>
    rows
      .flatMap(({ cells, values }) => values.filter((_, at) => cells[at] === id))
      .map((text) => (curve?.quantity === 'throughput' ? `${text} M/s` : text)),
  );
  // A table of speedups does not print its baseline.
  if (texts.length === 0) return [[1, 1]];
  return texts.map(timesOf).filter((times) => times !== undefined);
}

/** The first ratio is the figure's, and is printed or the quotient of two printed values, and every other number is in a table. */
function expectFromTables(
  sentence: string,
  figure: Figure | undefined,
  tables: readonly OverviewTable[],
  threads: number[],
) {
  for (const ratio of sentence.replaceAll(RANGE, '').match(RATIO)?.slice(0, 1) ?? []) {
    expect(statedValue(figure!), sentence).toBe(ratio);
    const [first, second = first] = figure!.cells;
    const isPrinted = tables.some(({ rows }) =>
      rows.some(({ cells, values }) => values[cells.indexOf(first)]?.replace('~', '') === ratio),
    );
    if (isPrinted) continue;
    const [fast, slow] = ['speed', 'bandwidth'].includes(figure!.quantity) ? [first, second] : [second, first];
    const follows = printedTimes(tables, slow).some(([least, most]) =>
      printedTimes(tables, fast).some(
        ([low, high]) => least / high <= figure!.estimate && figure!.estimate <= most / low,
      ),
    );
    expect(follows, `${sentence} ${JSON.stringify([slow, fast].map((id) => printedTimes(tables, id)))}`).toBe(true);
  }
  const shown = tables.flatMap(({ title, heads, notes, rows }) => [
    ...notes,
    title,
    ...heads,
    ...rows.flatMap((row) => [row.name, row.detail, ...row.values]),
  ]);
  const visible = new Set([...(shown.join(' ').match(/\d[\d.,]*\d|\d/g) ?? []), ...threads.map(String)]);
  const numbers =
    sentence
      .replaceAll(/[\d.,]+x/g, '')
      .replaceAll(/95 % CI|32-bit/g, '')
      .replaceAll(CPU_COUNT, '')
      .match(/(?<![\w-])(?:\d[\d.,]*\d|\d)(?![x\d])/g) ?? [];
  expect(
    numbers.filter((number) => !visible.has(number)),
    sentence,
  ).toEqual([]);
}

/** A finding about a curve names a row and two of its counts, and any loss or growth is that between their values. */
function expectFromCurve(sentence: string, { cells, estimate }: Figure, { rows, heads }: OverviewTable) {
  const row = rows.find((own) => cells.every((id) => own.cells.includes(id)))!;
  const [to, from] = cells.map((id) => row.cells.indexOf(id));
  const change = row.figures[to]!.estimate / row.figures[from]!.estimate;
  expect(sentence).toContain(`From ${Number.parseInt(heads[from], 10)} to ${Number.parseInt(heads[to], 10)} threads`);
  expect(row.figures[to]!.unit === 'ns' ? 1 / change : change, sentence).toBeCloseTo(estimate, 5);
  const [, loss] = / loses (\d+) %/.exec(sentence) ?? [];
  if (loss !== undefined) expect(sentence).toContain(`${row.name} loses ${Math.round(100 * (1 - change))} %`);
}

/** Returns the sentence without the throughputs that are the inverse of its cases' printed times. */
function withoutThroughputs(sentence: string, { cells }: Figure, tables: readonly OverviewTable[]): string {
  const times = cells.flatMap((id) => printedTimes(tables, id));
  return sentence.replaceAll(/[\d.,]+(?: [kM])?\/s/g, (rate) => {
    // The inverse of a rate is in microseconds, and a printed time in nanoseconds.
    const [least, most] = timesOf(rate)!;
    const follows = [1, 1000].some((scale) =>
      times.some(([low, high]) => low <= scale * most && scale * least <= high),
    );
    return follows ? '' : rate;
  });
}

/** A sentence's further ratios have no figure, so they may compare any two rows. */
function expectFromOneColumn(ratio: string, tables: readonly OverviewTable[]) {
  const [least, most] = timesOf(ratio)!;
  const columns = tables.flatMap(({ heads, rows }) => heads.map((_, at) => rows.map(({ values }) => values[at])));
  const follows = columns.some((values) => {
    const times = values.map(timesOf).filter((time) => time !== undefined);
    return times.some((fast) => times.some((slow) => least <= fast[1] / slow[0] && fast[0] / slow[1] <= most));
  });
  expect(follows, ratio).toBe(true);
}

function expectLongerIsFaster({ rows, barColumn, barQuantity, title }: OverviewTable) {
  const drawn = rows.filter(({ size }) => size > 0).sort((a, b) => b.size - a.size);
  // Any other ratio is a speedup, but a slowdown grows like a time.
  const texts = drawn.map(({ values }) =>
    barQuantity === 'slowdown' ? values[barColumn].replace('x', ' ns') : values[barColumn],
  );
  const times = texts.map((text) => timesOf(text) ?? [0, Infinity]);
  expect(
    times.filter(([least], at) => times.slice(at).some(([, most]) => most < least)),
    title,
  ).toEqual([]);
}

/** The inverse of an inverse differs in its last bits. */
function digitsOf({ estimate, low, high }: Pick<Figure, 'estimate' | 'low' | 'high'>) {
  return [estimate, low, high].map((value) => value?.toPrecision(8));
}

/** Whatever states a speedup has the interval of the section's table, and so its verdict. */
function expectOneInterval(record: LabResult) {
  // The finding of a section that the lab no longer has is kept as it was stored.
  const retired = labs.get(record.lab.name)!.retiredSections ?? [];
  const figures = record.overview.findings
    .filter(({ section = '' }) => !retired.includes(section))
    .flatMap(figuresOf)
    .filter(({ quantity, cells }) => quantity === 'speed' && cells.length === 2);
  for (const same of Map.groupBy(figures, ({ cells }) => cells.join()).values())
    expect(new Set(same.map((figure) => digitsOf(figure).slice(1).join())).size, same[0].cells.join()).toBe(1);
  for (const { baseline, rows } of shownSummaries(record))
    for (const figure of figures.filter(({ cells }) => cells[1] === baseline?.cell.id)) {
      const row = rows.find(({ cell }) => cell.id === figure.cells[0]);
      if (row === undefined) continue;
      if (!row.cell.simulated) expect(digitsOf(figure)).toEqual(digitsOf(row.ratio!));
      expect(isClearGain(record, figure), figure.cells.join()).toBe(row.verdict === 'faster');
    }
}

function isForTeaching({ subject }: Cell) {
  return registry.subjects.some(({ spec }) => spec.name === subject && spec.isForTeaching);
}

function isUnfair({ subject }: Cell) {
  return registry.subjects.some(({ spec }) => spec.name === subject && 'fairness' in spec && spec.fairness === 'none');
}

function expectOneChoice(record: LabResult) {
  const { choice, tables } = record.overview;
  if (choice === undefined) return;
  expect(recommendedCells(record)[0].id).toBe(choice.cell);
  // The winner of a run without the lab's object comes with no cost and no alternative.
  if (choice.onScreen === undefined) return expect(choice.alternative).toBeUndefined();
  const { threads } = record.cells.find(({ id }) => id === choice.cell)!;

  const { rows: shown } = tables[choice.table!];
  const column = shown.map(({ cells }) => cells.indexOf(choice.cell)).find((at) => at >= 0)!;
  // The cost may be stated against an algorithm for teaching or an unfair lock. Neither is the alternative.
  const rival = shown.find(({ name }) => choice.sentence.includes(` ${name}.`))?.cells[column];
  const measured = summarize(record).flatMap(({ rows }) => rows);
  const [fastest, object, alternative] = [rival, choice.cell, choice.alternative?.cell].map((id) =>
    measured.find(({ cell }) => cell.id === id),
  );
  const isPassedOver = fastest && (isForTeaching(fastest.cell) || isUnfair(fastest.cell));
  const gain = alternative && speedupOf(record, alternative, object!);
  const cost = isPassedOver ? speedupOf(record, fastest, object!) : gain;
  expectFromTables(choice.sentence, cost, tables, [threads]);
  if (choice.alternative) {
    expect(isClearGain(record, gain), choice.alternative.sentence).toBe(true);
    expect(choice.alternative.sentence).toContain(` ${statedValue(gain!)} as fast`);
  }

  const faster = shownSummaries(record)
    .filter(({ baseline }) => baseline?.cell.id === choice.cell)
    .flatMap(({ rows }) => rows)
    .filter(({ cell, verdict }) => verdict === 'faster' && shown.some(({ cells }) => cells[column] === cell.id));
  if (faster.some(({ cell }) => !isForTeaching(cell))) expect(choice.alternative, choice.sentence).toBeDefined();
}

function statementsOf(findings: readonly Finding[], choice: Choice | undefined, isWhole = true): string[] {
  const texts = [
    ...findings.flatMap(({ sentence, remarks = [], cause }) => [sentence, ...remarks, cause]),
    ...(isWhole ? [choice?.sentence, choice?.alternative?.sentence] : [choice?.onScreen]),
    choice?.code,
  ];
  return texts.filter((text) => text !== undefined);
}

/** Checks the screen, the result's fields and what `compare` takes from them. */
export function expectAgreement(record: LabResult) {
  expect(record.warnings.filter(({ code }) => code === 'analysis/failed')).toEqual([]);
  expectOneInterval(record);
  const { tables, choice } = record.overview;
  const findings = screenFindings(record.overview);
  // As docs/development.md says, a table of workloads does not count.
  const limited = tables.filter(({ shaded, isInReportOnly }) => !shaded && !isInReportOnly);
  expect(limited.length).toBeLessThanOrEqual(record.lab.name === 'ringbuf' ? 5 : 3);
  expect(findings.length).toBeLessThanOrEqual(3);
  tables.forEach(expectLongerIsFaster);
  for (const finding of record.overview.findings.filter(restsOnTable)) {
    const { cause, figure, table } = finding;
    const sentence = findingText(finding);
    if (/^From \d+ to \d+ threads/.test(sentence)) {
      expectFromCurve(finding.sentence, figure, tables[table]);
      continue;
    }
    const cells = record.cells.filter(({ id }) => figure.cells.includes(id));
    const counts = cells.flatMap(({ threads, placement }) => [threads, new Set(placement.cpus).size]);
    // No table has the ring lab's values in JavaScript.
    const remarks = (finding.remarks ?? []).filter((remark) => !remark.startsWith('In JavaScript'));
    for (const ratio of remarks.join(' ').replaceAll(RANGE, '').match(RATIO) ?? []) expectFromOneColumn(ratio, tables);
    expectFromTables(withoutThroughputs(finding.sentence, figure, tables), figure, tables, counts);
    // One interval follows the sentence, so it must say which ratio it is for.
    const ratios = sentence.match(RATIO) ?? [];
    if (ratios.length > 1) expect(findingInterval(finding, record), sentence).toMatch(/^$|, for /);
    if ((finding.sentence.match(RATIO) ?? []).length > 1) expect(figure.label, sentence).toBeDefined();
    // Starvation rests on a large ratio and on the count of overtakes, and has no interval.
    if (figure.quantity === 'longest-wait') expect(figure.estimate, sentence).toBeGreaterThanOrEqual(5);
    else if (cause !== undefined) {
      // A cause follows the last remark, and may explain that one, as for the ring lab's fixed rate.
      const explained = [figure, ...figuresOf(finding).slice(-1)];
      expect(
        explained.some((own) => isClearGain(record, own)),
        sentence,
      ).toBe(true);
    }
  }
  if (findings.length > 0) {
    expect(`${record.headline}.`).toBe(findingText(findings[0]));
    expect(headlineCells(record.overview)).toEqual([...new Set(figuresOf(findings[0]).flatMap(({ cells }) => cells))]);
  }
  expectOneChoice(record);

  // After a comparison of named rows, only the page has the choice.
  const { choice: request, workload } = record.request ?? {};
  const comparesRows = request?.subjects && findings.length > 0 && Object.keys(workload?.values ?? {}).length === 0;
  // A screen puts a confidence interval into its sentence.
  const withoutIntervals = (text: string) => text.replaceAll(/ \(95\s%\sCI[^)]*\)/g, '');
  const screen = withoutIntervals(screenText(record));
  const isWhole = !screen.includes('Add --verbose');
  for (const statement of statementsOf(findings, comparesRows ? undefined : choice, isWhole))
    expect(screen).toContain(withoutIntervals(statement));
}

export function screenText(record: LabResult) {
  let screen = '';
  const output = {
    columns: 999,
    colour: false,
    line: (text = '') => (screen += `${text.trim()}\n`),
  } as unknown as Output;
  printResult(output, record, screenOf(labs.get(record.lab.name)!, record, { verbose: false, registry }), {});
  return screen;
}

/** Checks the page and the caption of the slide. */
export async function expectPageAgreement(record: LabResult) {
  const { page, chart, table } = await renderReport(record, { fileName: 'run.json', sha256: '' });
  const { tables, choice } = record.overview;
  const findings = screenFindings(record.overview);
  const cited = tables.filter((_, at) => [...findings, choice].some((statement) => statement?.table === at));
  // A shaded table leaves a missing case empty, where the terminal has a dash.
  const values = cited.flatMap(({ rows }) => rows.flatMap((row) => row.values)).filter((text) => text !== '–');
  for (const text of [...statementsOf(record.overview.findings, choice), choice?.alternative?.code ?? '', ...values])
    for (const line of text.split('\n')) expect(page.includes(html`${line}`.text), line).toBe(true);
  if (table && findings.length > 0) {
    expect(table.headline).toContain(findingText(findings[0]));
    const { rows } = table.table;
    const isFramed = rows.some(({ styles = [] }) => styles.some((style) => style.isFramed));
    const isListed = rows.some(({ cells }) => cells.includes(findings[0].figure.cells[0]));
    expect(isFramed || isListed, 'the slide marks the headline’s value').toBe(true);
  }
  if (!chart || findings.length === 0) return;
  // A chart that lacks a case of the headline has its own section's takeaway instead.
  const lacking = record.sections.filter(({ cells }) => findings[0].figure.cells.some((id) => !cells.includes(id)));
  const captions = [findingText(findings[0]), ...lacking.flatMap((section) => sectionAnswers(record, section))];
  const caption = chart.findings?.[0] ?? '';
  expect(
    captions.filter((text) => caption.includes(text)),
    caption,
  ).not.toEqual([]);
}
