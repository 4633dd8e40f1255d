/** Tells a comparison from the others that the screen has for the same algorithms. */

import { oversubscriptionText } from '../../results/text/oversubscription.ts';
import { BACKEND_NAMES } from '../../results/text/series-style.ts';
import type { Findings } from './findings.ts';
import type { Entry } from './overview.ts';
import type { Grid } from './overview-grid.ts';
import type { Placed } from './overview-select.ts';
import { columnName } from './overview-tables.ts';

/**
 * Returns ` (tight loop, in WebAssembly)`, or an empty string if the thread count is enough to find the two values.
 *
 * @param isBackendStated - the sentence names the backend already.
 */
export function workloadSuffix(
  found: Findings,
  grids: readonly Grid[],
  pair: readonly Placed[],
  isBackendStated: boolean = false,
): string {
  const [{ table, column, row }] = pair;
  const { spec, columns, rows } = grids[table];
  const isCurve = spec.byThreads || spec.sweeps !== undefined;
  const isBackendColumn = columns[column].backend !== undefined;
  const sharesColumn = pair.every((placed) => placed.table === table && placed.column === column);
  const namesColumn = sharesColumn && !isCurve && !(isBackendColumn && isBackendStated);
  const head = namesColumn && columnName(found, columns[column], row.cell);
  // The sentence gives the threads and their CPUs already.
  const isThreadCount = head === oversubscriptionText(row.cell, found.record);
  const comparesAlgorithms = pair.some((placed) => placed.row.cell.subject !== row.cell.subject);
  const alike = grids.filter((grid, at) => at !== table && pair.every((placed) => similarIn(grid, placed).length > 0));
  const hasOtherBackend = (grid: Grid): boolean =>
    pair.every((placed) =>
      similarIn(grid, placed).every((entry) => entry.row.cell.backend !== placed.row.cell.backend),
    );
  const hasVariants = ({ row: { cell } }: Placed): boolean =>
    rows.filter(({ entries }) => entries.some((entry) => entry?.row.cell.subject === cell.subject)).length > 1;

  const needsTitle = !head && !alike.every(hasOtherBackend);
  const needsBackend = !isBackendStated && !isBackendColumn && alike.some(hasOtherBackend);
  const parts = [
    needsTitle && (spec.workloadName ?? asPhrase((row.cell.simulated && spec.simulatedName) || spec.name)),
    !isThreadCount && head,
    comparesAlgorithms && pair.find(hasVariants)?.name,
    needsBackend && `in ${BACKEND_NAMES[row.cell.backend]}`,
  ].filter(Boolean);
  return parts.length > 0 ? ` (${parts.join(', ')})` : '';
}

/** Returns the table's values of the same algorithm with as many threads. */
function similarIn({ rows }: Grid, { row: { cell } }: Placed): Entry[] {
  const entries = rows.flatMap((row) => row.entries.filter((entry) => entry !== undefined));
  return entries.filter(({ row }) => row.cell.subject === cell.subject && row.cell.threads === cell.threads);
}

/** Returns a title for use within a sentence. An abbreviation or a name such as `WebAssembly` keeps its capital. */
export function asPhrase(title: string): string {
  return title.replace(/^[A-Z](?=[a-z-]*\b)/, (initial) => initial.toLowerCase());
}
