import { UNAWAITED_THENABLE } from '../caveats/unawaited.ts';
import type { LabResult } from './schema.ts';

/** lab-result 1.13 names the unawaited rows only in a warning. */
export function upgradeUnawaited(run: LabResult): LabResult {
  const rows = run.warnings.flatMap(({ code, evidence }) => (code === UNAWAITED_THENABLE ? evidence.subjects : []));
  if (rows.length === 0) return run;
  return {
    ...run,
    cells: run.cells.map((cell) => (rows.includes(cell.subject) ? { ...cell, unawaited: true } : cell)),
  };
}
