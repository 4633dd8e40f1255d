/** The tables of times. One column says which machine is faster, in all of them and by the headline's rule. */

import type { Backend } from '../../../contract.ts';
import { counted } from '../../../io/counted.ts';
import { CI, duration, singular, times } from '../../../io/quantity.ts';
import { BACKEND_NAMES } from '../../../results/text/series-style.ts';
import { BASIC_COSTS } from '../../../results/values/basic-costs.ts';
import { type ShownFigure, type Source, shownFigure, sourceOf } from '../../../results/values/shown-figure.ts';
import {
  type ColumnValues,
  type ShownTable,
  type ShownValue,
  tableFromColumns,
} from '../../../results/values/shown-table.ts';
import type { Occurrence } from '../cases/cases.ts';
import { differInThreads, threadsText } from '../cases/leads.ts';
import { rankedTime } from '../cases/samples.ts';
import type { Side } from '../runs/read-sides.ts';
import type { FigureWithin, KeyRow, LabComparison, Measured, Row } from '../schema.ts';
import { hasVerdicts } from '../words.ts';
import { measuredText, rankedFigure, speedAndVerdict, speedHead } from './case-text.ts';
import {
  type Difference,
  differenceLegend,
  markedName,
  type SpeedRow,
  type SpeedTable,
  sideColumns,
  sourceOfSides,
  speedTable,
  withThreadCounts,
} from './speed-table.ts';

const TONES = { faster: 'good', slower: 'bad', same: undefined, inconclusive: 'quiet' } as const;

/** It has rows only on one machine. */
export function meanTable(comparison: LabComparison): ShownTable {
  const { sides, labs, means, isSameMachine } = comparison;
  const all = [...(labs.length > 1 ? labs : []), { ...means, title: 'Overall' }];
  const rows = all.filter(({ cases }) => isSameMachine && cases > 0);
  return tableFromColumns(
    `Speed relative to ${sides[0].title}, geometric mean`,
    rows.map(({ title, cases }) => ({ name: `${title} (${counted(cases, 'benchmark')})` })),
    sideColumns(comparison, rows, ({ speed }, side) => (speed[side] === null ? null : { text: times(speed[side]) })),
  );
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

export function keyTable(comparison: LabComparison, sides: readonly Side[]): SpeedTable {
  const keyRows = shownRows(comparison);
  const backend = mainBackend(keyRows.map((row) => row.backend));
  const rows = keyRows.map((row): SpeedRow => {
    const counts = row.threads.map((own) => own?.max);
    const label = withThreadCounts(withOtherBackend(rowName(row, comparison), row.backend, backend), counts);
    const runs = sides.map((side, at) => runsWith(row.time?.cells[at] ?? [], side));
    return {
      name: markedName(label, row),
      label,
      differs: row.differs,
      detail: row.kind === 'basic' && row.cost !== undefined ? BASIC_COSTS[row.cost].method : undefined,
      // A mean of several cases is not the time of anything.
      bySide: runs.map((own) => (row.time ? timeValue(own) : { text: '' })),
      runs,
      lead: row,
    };
  });
  const title = `Time per operation${backend ? `, in ${BACKEND_NAMES[backend]}` : ''}`;
  const notes = differenceLegend(keyRows.map(({ differs }) => differs));
  return { ...speedTable(title, rows, comparison, { notes }), seriesBars: 'by row' };
}

function runsWith(ids: readonly string[], { runs }: Side): Occurrence[] {
  return runs.flatMap(({ record }) =>
    record.cells.filter(({ id }) => ids.includes(id)).map((cell) => ({ cell, record })),
  );
}

function timeValue(runs: readonly Occurrence[]): ShownValue | null {
  const time = rankedTime(runs);
  return time && { text: duration(time.estimate), figure: timeFigure(time, sourceOf(runs.map(({ cell }) => cell))) };
}

function timeFigure(time: FigureWithin, source: Source): ShownFigure {
  return shownFigure({ ...time, cells: [], quantity: 'cost', unit: 'ns' }, source);
}

export interface NamedCase {
  readonly name: string;
  readonly row: Row;
  readonly runs?: SpeedRow['runs'];
}

/**
 * Cases match by their role, so the machines may differ in their thread counts.
 *
 * @param textOf - writes a value together with its confidence interval. Without it, the values are times.
 */
export function caseTable(
  title: string,
  cases: readonly NamedCase[],
  comparison: LabComparison,
  textOf?: (figure: FigureWithin) => string,
): SpeedTable {
  const rows = cases.map(({ name, row, runs }): SpeedRow => {
    const label = withThreadCounts(name, row.lead?.threads.map((own) => own?.max) ?? []);
    const bySide = row.sides.map((side, at) => measuredValue(side, sourceOfSides([comparison.sides[at]]), textOf));
    const differs = comparison.isSameMachine ? differenceOfVersions(row) : row.lead?.differs;
    // On one machine, the column of speeds says what differs.
    return {
      name: markedName(label, row.lead),
      label,
      differs,
      bySide,
      runs: runs ?? bySide.map(() => []),
      lead: row.lead,
    };
  });
  const notes = differenceLegend(rows.map(({ lead }) => lead?.differs));
  if (cases.some(({ row }) => row.sides.some((side) => side?.excluded === 'saturated')))
    notes.push('“saturated” means that the queue could not keep up with the load.');
  const table = speedTable(title, rows, comparison, { notes });
  if (!comparison.isSameMachine) return table;

  const results = cases.map(({ row }) => row);
  const judged = rows.map((row, at) => ({ ...row, speedups: speedupsOverFirst(results[at], comparison) }));
  const columns = [
    ...sideColumns(comparison, rows, ({ bySide }, side) => bySide[side]),
    ...changeColumns(results, comparison),
  ];
  return { ...tableFromColumns(title, judged, columns, { notes, background: table.notes }), reference: 0 };
}

function differenceOfVersions({ against }: Row): Difference {
  if (against.some(({ hasOtherScenario }) => hasOtherScenario)) return 'loop';
  return against.some(({ hasOtherParameters }) => hasOtherParameters) ? 'parameters' : undefined;
}

function measuredValue(
  side: Measured | null,
  source: Source,
  textOf?: (figure: FigureWithin) => string,
): ShownValue | null {
  const time = rankedFigure(side);
  const text = measuredText(side, textOf);
  if (text === null) return null;
  if (!side?.figure && side?.failure !== undefined) return { text, tone: 'bad', remark: side.failure };
  // An interval after an open loop's p99 would seem to be that of the p99.
  const bounds = side?.p99Ns === undefined ? {} : { low: null, high: null };
  return {
    text,
    figure: time && !textOf ? timeFigure({ ...time, ...bounds }, source) : undefined,
  };
}

function speedupsOverFirst(row: Row, { sides }: LabComparison): (FigureWithin | undefined)[] {
  return sides.map(({ name }, at) => {
    const isRanked = rankedFigure(row.sides[0]) !== null && rankedFigure(row.sides[at]) !== null;
    return isRanked ? row.against.find(({ side }) => side === name)?.ratio : undefined;
  });
}

/** Compares each side with the first one, on one machine. */
function changeColumns(rows: readonly Row[], comparison: LabComparison): ColumnValues[] {
  const names = comparison.sides.map(({ title }) => title);
  return comparison.sides.slice(1).flatMap(({ name }, nth) => {
    const texts = rows.map((row) => speedAndVerdict(row, nth + 1, comparison));
    const verdicts = rows.map((row, at): ShownValue => {
      const { verdict = 'same', isSameCode = null } = row.against.find(({ side }) => side === name) ?? {};
      const namesCode = (verdict === 'faster' || verdict === 'slower') && isSameCode !== null;
      return {
        text: texts[at][1],
        tone: TONES[verdict],
        remark: namesCode ? `${isSameCode ? 'same' : 'other'} code` : undefined,
      };
    });
    const head = speedHead(nth + 1, names) + (hasVerdicts(comparison) ? ` (${CI})` : '');
    const speeds = { head, values: texts.map(([text]) => (text === null ? null : { text })) };
    return hasVerdicts(comparison) ? [speeds, { head: 'verdict', isText: true, values: verdicts } as const] : [speeds];
  });
}

/** Returns the backend that a table's title names. */
export function mainBackend(backends: readonly (Backend | undefined)[]): Backend | undefined {
  return backends.includes('wasm') ? 'wasm' : backends.find(Boolean);
}

/** @param main - the backend in the table's title. */
export function withOtherBackend(name: string, backend: Backend | undefined, main: Backend | undefined): string {
  return backend === undefined || backend === main ? name : `${name} (in ${BACKEND_NAMES[backend]})`;
}

/** On machines of one size, the row of all CPUs may be a lab's own case. It then stands once. */
export function shownRows({ keyRows, labs }: LabComparison): readonly KeyRow[] {
  const allCpus = keyRows.find(({ kind }) => kind === 'all-cpus');
  if (allCpus === undefined || differInThreads(allCpus)) return keyRows;
  if (labs.length === 1) return keyRows.filter((row) => row !== allCpus);
  return keyRows.filter(
    ({ kind, lab, subject }) => kind !== 'lab' || lab !== allCpus.lab || subject !== allCpus.subject,
  );
}

export function fillsMachines({ kind, threads }: KeyRow, { sides }: LabComparison): boolean {
  return kind === 'all-cpus' && threads.every((own, side) => own === null || own.max === sides[side].machine.cpus);
}

/** `atomic operation`, `locks: mutex(), 8 threads, per acquisition` */
function rowName(row: KeyRow, comparison: LabComparison): string {
  const { kind, cost, lab, section, subject } = row;
  if (kind === 'basic' && cost !== undefined) return BASIC_COSTS[cost].name;
  const shared = differInThreads(row) ? '' : `, ${threadsText(row)}`;
  const threads = fillsMachines(row, comparison) ? ', all CPUs' : shared;
  if (subject === undefined) return `${lab}: ${counted(row.cases, 'benchmark')}${threads}`;
  const label = row.label ?? subject + threads;
  return `${comparison.labs.length > 1 ? lab : section}: ${label}, per ${singular(row.time?.ops)}`;
}
