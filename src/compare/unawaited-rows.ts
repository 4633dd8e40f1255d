/** A user's row may be awaited in one run and not in another, as after a typo in a query. Those times are never compared. */
import { listed } from '../io/counted.ts';
import type { ComparedCell } from '../results/caveats/ranking-rule.ts';
import { isAwaited } from '../results/caveats/unawaited.ts';
import type { Cell, LabResult } from '../results/format/schema.ts';

/** Before lab-result 1.12, no lab awaited a thenable. */
const FIRST_AWAITING_MINOR = 12;

/** Returns a function that marks the unawaited cases of these runs. An older file takes a row's mark from the newer ones. */
export function awaitingMarker(records: readonly LabResult[]): (cell: Cell, record: LabResult) => ComparedCell {
  const cells = records.filter(awaitsThenables).flatMap((record) => record.cells);
  const unawaitedRows = new Set(cells.filter(({ unawaited }) => unawaited).map(({ subject }) => subject));
  const awaitedRows = new Set(cells.filter(isAwaited).map(({ subject }) => subject));
  return (cell, record) => {
    const isUnawaited = cell.unawaited || (!awaitsThenables(record) && unawaitedRows.has(cell.subject));
    return isUnawaited ? { ...cell, unawaited: true, isAwaitedElsewhere: awaitedRows.has(cell.subject) } : cell;
  };
}

function awaitsThenables({ schemaVersion }: LabResult): boolean {
  const [major, minor] = schemaVersion.split('.').map(Number);
  return major > 1 || minor >= FIRST_AWAITING_MINOR;
}

export function isAwaitedElsewhere(runs: readonly { readonly cell: ComparedCell }[]): boolean {
  return runs.some(({ cell }) => cell.isAwaitedElsewhere);
}

/** Returns a notice for each side with unawaited rows. @param sides - the compared runs of each. */
export function unawaitedWarnings(sides: readonly (readonly LabResult[])[], titles: readonly string[]): string[] {
  return sides.flatMap((runs, side) => {
    const cells = runs.flatMap((run) => run.cells).filter(({ unawaited, error }) => unawaited && error === undefined);
    if (cells.length === 0) return [];
    const rows = listed([...new Set(cells.map(({ subject }) => subject))]);
    return `In ${titles[side]}, the results of ${rows} were not awaited. Those times cover only the calls, and are not compared with awaited ones.`;
  });
}
