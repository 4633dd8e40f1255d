/** The time of an unawaited case covers only the call that returns a thenable, and not the work that the thenable stands for. */
import type { Cell, LabResult } from '../format/schema.ts';

export const UNAWAITED_THENABLE = 'scenario/unawaited-thenable';

/** What a table shows beside the value of such a case. */
export const NOT_AWAITED = 'not awaited';

/** Returns whether only some of these cases are unawaited. Their times then have no ratio. */
export function differInAwaiting(cells: readonly Cell[]): boolean {
  return cells.some(({ unawaited }) => unawaited) && cells.some(({ unawaited }) => !unawaited);
}

/** Returns whether a case has a time that covers all of its work. */
export function isAwaited({ unawaited, error }: Cell): boolean {
  return !unawaited && error === undefined;
}

/** Returns whether a case is unawaited, unlike another of the user's rows in its run. It then wins nothing. */
export function isUnawaitedAmongOthers(cell: Cell, { cells }: Pick<LabResult, 'cells'>): boolean {
  // Only a user's row has functions, so the empty controls do not count.
  return cell.unawaited === true && cells.some((other) => other.functions && isAwaited(other));
}
