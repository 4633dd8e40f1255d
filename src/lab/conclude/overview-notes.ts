/** The sentences below a table. The report has all of them, and the screen only those that a reader needs. */

import { listed } from '../../io/counted.ts';
import { superlinear } from '../../results/caveats/figure-caveats.ts';
import { NOISY_NOTE, noisyNote } from '../../results/caveats/noisy-value.ts';
import { objectsNote, SUMMED_NOTE } from '../../results/text/caption.ts';
import { paramText } from '../../results/text/param-text.ts';
import { sumsThreads } from '../../results/values/thread-shares.ts';
import type { Findings } from './findings.ts';
import type { Entry } from './overview.ts';
import type { Grid } from './overview-grid.ts';
import { napNote, sharesOneCpu } from './overview-scheduling.ts';
import { isNoisy, LOWER_BOUND_NOTE } from './overview-values.ts';
import { pickAll } from './pick.ts';
import { COST } from './quantities.ts';

export interface TableNotes {
  readonly inReport: string[];
  /** What the marks beside the values and the short heads mean, for the screen. */
  readonly marks: string[];
  /** The screen shows it only where it draws the bars. */
  readonly bars: string | undefined;
  /** The most important comes first, because the screen has room for only two lines. */
  readonly onScreen: string[];
}

export function tableNotes(found: Findings, grid: Grid, entries: readonly Entry[], barColumn: number): TableNotes {
  const [barEntry] = grid.rows.flatMap((row) => row.entries[barColumn] ?? []);
  const { threads } = barEntry.row.cell;
  const { record } = found;
  const { spec, columns } = grid;
  const hasNoisyValue = entries.some(isNoisy);
  const marks = [
    ...entries.flatMap(({ figure, part }) => (figure ? [] : `? marks an unknown value: ${part.quantity?.whyUnknown}.`)),
    entries.some(({ figure }) => figure?.isLowerBound) && LOWER_BOUND_NOTE,
    ...definitionsOf(found, grid),
  ];
  const limits = [
    sharesOneCpu(found, entries) && 'The threads share one CPU, so no cache line moves between cores.',
    spec.note?.(found),
    napNote(found, entries),
    ...superlinearNotes(grid),
    stopsShort(found, grid, threads) &&
      `The measured thread counts end at ${threads}, short of the ${found.cpus} CPUs.`,
  ];
  const parts = [spec, ...columns];
  const meanings = parts.map(({ meaning }) => meaning);
  const cells = entries.map(({ row }) => row.cell);
  const sumsTimes = entries.some(
    ({ row, than, figure }) => !than && figure?.quantity === COST.id && sumsThreads(row.cell),
  );
  const settings = [objectsNote(record, cells), ...parts.map((part) => part.reportNote?.(found))];
  return {
    inReport: distinct([
      sumsTimes && SUMMED_NOTE,
      hasNoisyValue && noisyNote(record),
      ...marks,
      ...limits,
      ...meanings,
      ...settings,
    ]),
    marks: distinct([hasNoisyValue && NOISY_NOTE, ...marks]),
    onScreen: distinct([...limits, ...meanings, sumsTimes && SUMMED_NOTE]),
    bars: barsNote(grid, barColumn),
  };
}

function definitionsOf(found: Findings, { columns, rows }: Grid): string[] {
  return columns.flatMap(({ screenHead, definition }, at) => {
    const [entry] = rows.flatMap(({ entries }) => entries[at] ?? []);
    return screenHead && definition && entry ? definition(entry.row.cell, found) : [];
  });
}

/** The winner of a sweep may differ from that of the column with the bars. */
function barsNote({ spec: { sweeps, bars }, columns, rows }: Grid, barColumn: number): string | undefined {
  if (sweeps === undefined || sweeps === 'threads' || bars === 'none') return undefined;
  if (columns.length < 2 || rows.length < 2) return undefined;
  return `The bars show the values with ${paramText(sweeps, columns[barColumn].params?.[sweeps] ?? 0)}.`;
}

function distinct(notes: readonly (string | false | undefined)[]): string[] {
  return [...new Set(notes.filter((note) => typeof note === 'string'))];
}

/** Returns whether the curves end before all CPUs are in use, and no other table continues them. */
function stopsShort(found: Findings, { spec }: Grid, threads: number): boolean {
  if (!spec.byThreads || threads >= found.cpus) return false;
  const later = pickAll(found, { ...spec, where: ({ cell }) => cell.threads > threads && cell.threads <= found.cpus });
  return later.length === 0;
}

/** Rows with the same explanation share a note. */
function superlinearNotes({ rows }: Grid): string[] {
  return [...Map.groupBy(rows, superlinearCaveat)].flatMap(([caveat, alike]) =>
    caveat === null ? [] : `For ${listed(alike.map(({ name }) => name))}, ${caveat}`,
  );
}

/** Explains a speedup that exceeds its thread count in the two digits that a table prints. */
function superlinearCaveat({ entries }: Grid['rows'][number]): string | null {
  const comparisons = entries
    .filter((entry) => entry !== undefined)
    // A column's baseline need not be its section's: each length of a unit has its own plain loop.
    .flatMap(({ row, than, figure }) =>
      figure && than ? { figure, cell: row.cell, than: { ...than.cell, baseline: true } } : [],
    )
    .filter(({ figure, cell }) => Number(figure.estimate.toPrecision(2)) > cell.threads);
  return superlinear(comparisons);
}
