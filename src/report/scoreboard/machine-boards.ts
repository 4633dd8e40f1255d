/** A lab's shaded table on several machines, with the same strategies in the same order on each. */
import type { LabResult, OverviewTable } from '../../results/format/schema.ts';
import { summarize } from '../../results/values/summary.ts';
import { workloadsOf } from '../../results/values/workloads.ts';
import { declaredBlock } from './declared-block.ts';
import type { Scoreboard } from './scoreboard.ts';

/** The lab's table with the values of one machine. */
export interface MachineValues {
  readonly record: LabResult;
  readonly table: OverviewTable;
}

/** Returns the board of `own` with the strategies of all machines, and a record whose only table it shows. */
export function alignedBoard(
  own: MachineValues,
  all: readonly MachineValues[],
): { record: LabResult; board: Scoreboard } | undefined {
  const byName = Map.groupBy(
    all.flatMap(({ table }) => table.rows),
    ({ name }) => name,
  );
  const rows = [...byName].map(
    ([name, [other]]) => own.table.rows.find((row) => row.name === name) ?? { ...other, cells: [], figures: [] },
  );
  const table = { ...own.table, rows };
  const summaries = summarize(own.record);
  const block = declaredBlock(own.record, table, summaries, workloadsOf(own.record, summaries));
  if (block === undefined) return undefined;
  return {
    record: { ...own.record, overview: { tables: [table], findings: [], ranksByTime: true } },
    board: { blocks: [block], worst: undefined, omitted: 0, cases: new Set(), table: 0 },
  };
}
