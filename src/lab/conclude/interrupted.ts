/** An interrupted run gives advice only if it has measured enough to support it. */
import { minBlocksOf } from '../../results/caveats/doubts.ts';
import type { Cell, Figure, LabResult } from '../../results/format/schema.ts';
import { isOpenGain } from '../../results/values/contest.ts';

/** @param figures - what the advice rests on. A complete run may always advise, if only to keep the default. */
export function canAdvise(record: LabResult, figures: readonly Figure[]): boolean {
  if (record.complete) return true;
  const singleShots = new Set(record.sections.flatMap(({ plan, cells }) => (plan?.singleShot ? cells : [])));
  const repeated = record.cells.filter(({ id, error }) => error === undefined && !singleShots.has(id));
  return repeated.every(hasInterval) && !figures.some((figure) => isOpenGain(record, figure));
}

function hasInterval(cell: Cell): boolean {
  return new Set(cell.trials.map(({ block }) => block)).size >= minBlocksOf(cell);
}
