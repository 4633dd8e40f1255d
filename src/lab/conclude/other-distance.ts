/** What a run measured at the distance between its CPUs that it does not report. */

import type { AnySubject } from '../../contract.ts';
import { counted } from '../../io/counted.ts';
import { shortDuration, singular } from '../../io/quantity.ts';
import { disturbedCases } from '../../results/caveats/disturbance.ts';
import type { Overview, TableFinding } from '../../results/format/schema.ts';
import { isSeries } from '../../results/format/series-trial.ts';
import { paramText, paramValue } from '../../results/text/param-text.ts';
import { atDistance } from '../../results/values/trials-at-distance.ts';
import { type AtBothDistances, distanceEffects, MIN_TRIALS_FOR_RATIO } from './distance-effects.ts';
import { Findings, rowWithId } from './findings.ts';
import type { Entry, Part, TableSpec } from './overview.ts';
import type { Grid } from './overview-grid.ts';
import { columnName, countIn, countText, tableOf } from './overview-tables.ts';
import { COST, SPEED } from './quantities.ts';

/** @param grid - the first table. */
export function otherDistanceOf(
  found: Findings,
  subjects: readonly AnySubject[],
  grid: Grid | undefined,
  headline: TableFinding | undefined,
): Overview['otherDistance'] {
  const { distance, cells } = found.record;
  const roundTripNs = distance?.shares.find(({ ns }) => ns !== distance.roundTripNs)?.ns;
  if (!distance || !roundTripNs || !grid || cells.some(isSeries)) return undefined;
  const other = new Findings(atDistance(found.record, roundTripNs), subjects);
  const [own, its] = roundTripNs < distance.roundTripNs ? ['far', 'near'] : ['near', 'far'];
  const rows = grid.rows.flatMap(({ name, entries }) => [
    { name: `${name}, ${own}`, entries },
    { name: `${name}, ${its}`, entries: entries.map((entry) => entry && entryIn(other, entry)) },
  ]);
  const filled = rows.filter(({ entries }) => entries.some(Boolean));
  // The lab's count would be about the reported distance, and so would a note that changes with the distance.
  const { count: _, note, reportNote, ...declared } = grid.spec;
  const labNotes = [note, reportNote].map((own) => own?.(found) === own?.(other) && own?.(found));
  const roundTrips = `The core-to-core round trip took ${shortDuration(distance.roundTripNs)} when ${own}, and ${shortDuration(roundTripNs)} when ${its}.`;
  const spec = { ...declared, note: (): string => [...labNotes, roundTrips].filter(Boolean).join(' ') };
  const table = filled.length > grid.rows.length ? tableOf(found, { ...grid, spec, rows: filled }) : undefined;
  const headlineRatio = headline && ratioIn(other, found, headline);
  const effects = distanceEffects(found, atBothDistances(grid, other, own === 'near'));
  return { roundTripNs, ...(table && { table }), ...(headlineRatio && { headlineRatio }), ...(effects && { effects }) };
}

/** Returns the values that the run measured at both distances, column by column. */
function atBothDistances({ spec, columns, rows }: Grid, other: Findings, isNear: boolean): AtBothDistances[] {
  return columns.flatMap((part, column) =>
    rows.flatMap(({ name, entries }) => {
      const reported = entries[column];
      const moved = reported && entryIn(other, reported);
      if (reported === undefined || moved === undefined) return [];
      const [near, far] = isNear ? [reported, moved] : [moved, reported];
      return { name, workload: columns.length > 1 ? workloadName(other, spec, part, reported) : undefined, near, far };
    }),
  );
}

/** A head such as `16` needs its parameter's name, because it no longer stands below the table's title. */
function workloadName(found: Findings, spec: TableSpec, part: Part, { row: { cell } }: Entry): string {
  if (spec.byThreads && !spec.columns?.includes(part))
    return counted(countIn(spec, cell), singular(spec.countedBy ?? 'threads'));
  const swept = Object.entries(part.params ?? {}).find(([name]) => paramValue(name, cell.params[name]) === part.name);
  if (swept) return paramText(swept[0], cell.params[swept[0]]);
  return columnName(found, part, cell) ?? countText(found, spec, cell);
}

function entryIn(other: Findings, entry: Entry): Entry | undefined {
  const [row, than] = [entry.row, entry.than].map((own) => rowWithId(other, own?.cell.id));
  if (!row?.cell.selection?.roundTripsNs || (entry.than && !than)) return undefined;
  const figure = other.figure(row, than, {}, entry.part.quantity).at(0);
  return figure && { ...entry, row, than, figure };
}

/** Scales a ratio of speeds or times by how much its two cases change. */
function ratioIn(other: Findings, found: Findings, { figure }: TableFinding): number | undefined {
  if (disturbedCases(found.record).some(({ id }) => figure.cells.includes(id))) return undefined;
  const trialsOf = (id: string): number[] => [found, other].map((own) => rowWithId(own, id)?.cell.trials.length ?? 0);
  if (Math.min(...figure.cells.flatMap(trialsOf)) < MIN_TRIALS_FOR_RATIO) return undefined;
  const slowdowns = figure.cells.map(
    (id) => Number(rowWithId(other, id)?.perOpNs) / Number(rowWithId(found, id)?.perOpNs),
  );
  const change = slowdowns[0] / slowdowns[1];
  if (figure.unit !== 'x' || !Number.isFinite(change) || change === 1) return undefined;
  if (figure.quantity === SPEED.id) return figure.estimate / change;
  return figure.quantity === COST.id ? figure.estimate * change : undefined;
}
