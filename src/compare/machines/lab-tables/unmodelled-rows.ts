import { Findings } from '../../../lab/conclude/findings.ts';
import { merged } from '../../../lab/conclude/overview-tables.ts';
import { pickAll } from '../../../lab/conclude/pick.ts';
import { findLab } from '../../../lab/find.ts';
import { isSimulated } from '../../../results/caveats/model-error.ts';
import type { UnmodelledCell } from '../../../results/caveats/ranking-rule.ts';
import type { LabResult } from '../../../results/format/schema.ts';
import { withImplausibleFailed } from '../../../results/values/trial-score.ts';
import { storedSubjects } from './machine-screen.ts';

/** Marks the cases of the rows that a lab's tables declare as not modelled. The result file says that only of sections. */
export async function withUnmodelledRows(record: LabResult): Promise<LabResult> {
  const lab = isSimulated(record) ? await findLab(record.lab.name).catch(() => undefined) : undefined;
  if (lab?.overview === undefined) return record;
  const found = new Findings(withImplausibleFailed(record), storedSubjects(record));
  const effects = new Map<string, string>();
  for (const table of lab.overview.tables) {
    const rows = typeof table.rows === 'function' ? table.rows(found) : table.rows;
    for (const { notModelled, ...row } of rows ?? [])
      if (notModelled) for (const { cell } of pickAll(found, merged(table, row))) effects.set(cell.id, notModelled);
  }
  const cells = record.cells.map((cell): UnmodelledCell => ({ ...cell, notModelled: effects.get(cell.id) }));
  return effects.size > 0 ? { ...record, cells } : record;
}
