/** Tables with a column for each side, which has its values and its speedups over one of the sides. */

import type { Backend } from '../../../contract.ts';
import { CI, shortTimes } from '../../../io/quantity.ts';
import { NOISY_NOTE } from '../../../results/caveats/noisy-value.ts';
import { hasOfferedLoad } from '../../../results/caveats/saturation.ts';
import { withDetails } from '../../../results/text/row-label.ts';
import { BACKEND_NAMES } from '../../../results/text/series-style.ts';
import type { ShownFigure, Source } from '../../../results/values/shown-figure.ts';
import {
  type ColumnValues,
  printedValues,
  type RowName,
  type ShownRow,
  type ShownTable,
  type ShownValue,
  type TableNotes,
  tableFromColumns,
} from '../../../results/values/shown-table.ts';
import { sum } from '../../../stats/sum.ts';
import type { Occurrence } from '../cases/cases.ts';
import { type Context, doubtOf, intervalLabel, leadIn } from '../cases/leads.ts';
import { betweenSides, MIN_RUNS_FOR_VARIANCE } from '../cases/run-variation.ts';
import type { FigureWithin, KeyRow, LabComparison } from '../schema.ts';

/** Marks a row or a time that says little about the machines. */
export const DIFFERS_MARK = '*';
export const RANGES_NOTE = 'The ranges are 95 % confidence intervals.';

/** `loop` is for versions on one machine, whose algorithms are meant to differ. */
export type Difference = KeyRow['differs'] | 'loop';

const DIFFERENCE_NAMES = {
  code: 'versions of this algorithm or benchmark',
  parameters: 'parameters',
  loop: 'benchmark loops',
};

/** One piece of work on every side. */
export interface SpeedRow extends RowName {
  /** Its name without marks, for sentences and files. */
  readonly label: string;
  /** Set if the row stands for a kind of algorithm in a suite: `ring`. */
  readonly mainKind?: string;
  /** Set if the row is a point of a curve by thread count. */
  readonly threads?: number | undefined;
  /** `null`: the side has no measurement. */
  readonly bySide: readonly (ShownValue | null)[];
  /** The runs behind each side's value. */
  readonly runs: readonly (readonly Occurrence[])[];
  /** What differs between the sides besides the subject of the comparison. The row's name then has a mark. */
  readonly differs?: Difference;
  /** Absent unless two sides have a time for equal work. */
  readonly lead?: KeyRow | undefined;
}

export interface SpeedTable extends ShownTable {
  /** The title without the speedups, for the slide and the CSV file. */
  readonly plainTitle: string;
  /** The side to which the speedups refer. */
  readonly reference: number;
  /** Each side's speedup is absent if it has none, and for the reference itself. */
  readonly rows: readonly (ShownRow & SpeedRow & { readonly speedups: readonly (FigureWithin | undefined)[] })[];
}

/** A ratio is simulated if one of its machines is. */
export function sourceOfSides(sides: Context['sides']): Source {
  return sides.some(({ machine }) => machine.isSimulated) ? 'simulated' : 'measured';
}

export function sideColumns<Row>(
  { sides }: Pick<Context, 'sides'>,
  rows: readonly Row[],
  valueIn: (row: Row, side: number) => ShownValue | null,
): ColumnValues[] {
  return sides.map(({ title }, side) => ({ head: title, series: side, values: rows.map((row) => valueIn(row, side)) }));
}

export function speedTable(
  title: string,
  rows: readonly SpeedRow[],
  context: Context,
  { notes = [], background = [] }: TableNotes = {},
): SpeedTable {
  const { sides } = context;
  const reference = Math.max(
    0,
    sides.findIndex(({ name }) => name === context.relativeTo),
  );
  const pairs = rows.map(({ lead }) => sides.map((_, side) => lead && betweenSides(lead, side, reference)));
  const judged = pairs.flat().flatMap((pair) => pair ?? []);
  const onScreen = pairs.flatMap((ofRow, at) => (rows[at].isInReportOnly ? [] : ofRow.flatMap((pair) => pair ?? [])));
  const screenRows = rows.filter(({ isInReportOnly }) => !isInReportOnly);
  const columns = sideColumns(context, [...rows.keys()], (at, side) => {
    const [value, pair] = [rows[at].bySide[side], pairs[at][side]];
    return value && pair ? { ...value, factor: speedupValue(pair, side, reference, context) } : value;
  });
  const named = rows.map((row, at) => ({
    ...row,
    speedups: pairs[at].map((pair, side) =>
      pair?.isInOtherPhase ? undefined : pair && speedupIn(pair, side, reference),
    ),
  }));
  const table = tableFromColumns(
    judged.length > 0 ? `${title}, ${factorText(rows, sides[reference].title)}` : title,
    named,
    columns,
    {
      notes: [...new Set([...notes, ...noisyNotes(screenRows), ...doubtNotes(onScreen, context)])],
      background: [
        ...noisyNotes(rows),
        ...doubtNotes(judged, context),
        ...intervalNotes(rows, judged),
        ...leadRules(judged, context),
        ...background,
      ],
    },
  );
  return { ...table, plainTitle: title, reference };
}

/** A ratio of latencies at a fixed load is no speedup. */
function factorText(rows: readonly SpeedRow[], reference: string): string {
  const hasLatency = rows.some(({ lead, runs }) => lead && runs.flat().some(({ cell }) => hasOfferedLoad(cell)));
  return hasLatency ? `and the factor by which it is better than on ${reference}` : `and the speedup over ${reference}`;
}

/** Returns the side to which speedups refer: the user's own, or else the slowest of those that have the most times. */
export function referenceSideOf(leads: readonly KeyRow[], sides: Context['sides']): number {
  const own = sides.findIndex(({ isOwn }, side) => isOwn && leads.some(({ speed }) => speed[side]));
  if (own >= 0) return own;
  const candidates = sides.map((_, side) => {
    const logSpeeds = leads.flatMap(({ speed }) => (speed[side] ? Math.log(speed[side].estimate) : []));
    return { side, times: logSpeeds.length, logSpeed: sum(logSpeeds) };
  });
  return candidates.sort((a, b) => b.times - a.times || a.logSpeed - b.logSpeed || b.side - a.side)[0].side;
}

/** @param pair - one of its two sides has the speed 1, without a confidence interval. */
function speedupIn({ speed }: KeyRow, side: number, reference: number): FigureWithin {
  const [own, other] = [speed[side], speed[reference]] as FigureWithin[];
  if (own.low !== null || other.low === null || other.high === null)
    return { ...own, estimate: own.estimate / other.estimate };
  return { estimate: 1 / other.estimate, low: 1 / other.high, high: 1 / other.low };
}

function doubtIn(pair: KeyRow, context: Context): string | null {
  return doubtOf(pair, leadIn(pair, context).fast, context);
}

function speedupValue(pair: KeyRow, side: number, reference: number, context: Context): ShownValue {
  if (pair.isInOtherPhase) return { text: 'no verdict', tone: 'quiet' };
  const { estimate, fast, isClear } = leadIn(pair, context);
  const isDoubtful = doubtIn(pair, context) !== null;
  const figure: ShownFigure = {
    ...speedupIn(pair, side, reference),
    cells: [],
    quantity: 'speed',
    unit: 'x',
    source: sourceOfSides([context.sides[side], context.sides[reference]]),
    marks: isDoubtful ? ['undecided'] : [],
  };
  const text = shortTimes(fast === side ? estimate : 1 / estimate) + (isDoubtful ? '?' : '');
  return { text, figure, tone: isClear ? undefined : 'quiet' };
}

function doubtNotes(pairs: readonly KeyRow[], context: Context): string[] {
  const hasDoubt = pairs.some((pair) => !pair.isInOtherPhase && doubtIn(pair, context) !== null);
  return hasDoubt ? ['? marks a difference that may not be real.'] : [];
}

export function noisyNotes(rows: readonly SpeedRow[]): string[] {
  return rows.some(({ bySide }) => bySide.some((value) => value?.figure?.marks.includes('noisy'))) ? [NOISY_NOTE] : [];
}

export function intervalNotes(rows: readonly SpeedRow[], pairs: readonly KeyRow[] = []): string[] {
  const bounded = rows.flatMap(({ bySide, runs }) => runs.filter((_, side) => bySide[side]?.figure?.low != null));
  const hasSpeedupRange = pairs.some(({ speed }) => speed.some((own) => own?.low != null));
  const notes = [
    (bounded.length > 0 || hasSpeedupRange) && RANGES_NOTE,
    bounded.some(({ length }) => length === 1) && 'The interval of a single run’s value holds only within that run.',
  ];
  return notes.filter((note) => note !== false);
}

/** Says how the speedups are judged. */
function leadRules(pairs: readonly KeyRow[], context: Context): string[] {
  const judged = pairs.filter((pair) => !pair.isInOtherPhase).map((pair) => leadIn(pair, context));
  const doubts = new Set(judged.flatMap(({ row }) => doubtIn(row, context) ?? []));
  const labels = new Set(judged.flatMap(({ row, fast, low }) => (low ? intervalLabel(row, fast) : [])));
  const isAssumed = [...labels].some((label) => label !== CI);
  const assumption = isAssumed ? `, which is assumed with fewer than ${MIN_RUNS_FOR_VARIANCE} runs` : '';
  const sentences = [
    labels.size > 0 && `A factor’s interval includes the variation between runs${assumption}.`,
    doubts.size > 0 && `Here, ? stands for “${[...doubts].join('” or “')}”.`,
    judged.length < pairs.length && 'No verdict: the core-to-core round trip was unlike that in the rest of the suite.',
  ];
  return sentences.filter((sentence) => sentence !== false);
}

export function markedName(name: string, row: Pick<SpeedRow, 'differs'> | undefined): string {
  return row?.differs ? `${name} ${DIFFERS_MARK}` : name;
}

export function differenceLegend(differences: readonly Difference[]): string[] {
  const kinds = [...new Set(differences)].filter((kind) => kind !== undefined);
  const names = kinds.map((kind) => DIFFERENCE_NAMES[kind]);
  return kinds.length > 0 ? [`${DIFFERS_MARK} The runs used different ${names.join(' or ')}.`] : [];
}

/** Returns `2 vs. 64 threads` if the sides differ in that, in the order of their columns. */
export function differingThreads(counts: readonly (number | undefined)[]): string | undefined {
  const known = counts.filter((count) => count !== undefined);
  return new Set(known).size > 1 ? `${known.join(' vs. ')} threads` : undefined;
}

export function withThreadCounts(name: string, counts: readonly (number | undefined)[]): string {
  const text = differingThreads(counts);
  return withDetails(name, text === undefined ? [] : [text]);
}

/** A table of words, with a column for each side. */
export function wordsTable(
  title: string,
  rows: readonly { readonly name: string; readonly values: readonly (string | null)[] }[],
  comparison: LabComparison,
): ShownTable {
  const columns = sideColumns(comparison, rows, ({ values }, side) =>
    values[side] === null ? null : { text: values[side] },
  );
  return tableFromColumns(
    title,
    rows,
    columns.map((column) => ({ ...column, isText: true })),
  );
}

/** Returns the backend that a table's title names. */
export function mainBackend(backends: readonly (Backend | undefined)[]): Backend | undefined {
  return backends.includes('wasm') ? 'wasm' : backends.find(Boolean);
}

/** @param main - the backend in the table's title. */
export function withOtherBackend(name: string, backend: Backend | undefined, main: Backend | undefined): string {
  return backend === undefined || backend === main ? name : `${name} (in ${BACKEND_NAMES[backend]})`;
}

/** Returns the table with each factor in the text of its value, aligned within the column, for outputs that have only text. */
export function withInlineFactors(table: ShownTable): ShownTable {
  const factorIn = ({ styles }: ShownRow, at: number): string => styles?.[at].factor?.text ?? '';
  const widths = table.columns.map((_, at) => Math.max(0, ...table.rows.map((row) => factorIn(row, at).length)));
  const rows = table.rows.map((row) => ({
    ...row,
    values: printedValues(row).map((text, at) =>
      widths[at] > 0 ? `${text} ${factorIn(row, at).padStart(widths[at])}` : text,
    ),
  }));
  return { ...table, rows };
}
