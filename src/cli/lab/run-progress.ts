import type { RunProgress } from '../../lab/measure/run.ts';
import { barsNote, renderOverviewTable } from '../../report/terminal/overview-table.ts';
import { screenTables } from '../../report/terminal/screen-tables.ts';
import type { ShownTable } from '../../results/values/shown-table.ts';
import type { Output } from '../terminal/output.ts';
import type { ExpectedDuration } from './expected-duration.ts';

/** Shows what a lab is measuring and, in a terminal, its first table so far. With `--json`, it reports each trial. */
export function runProgress(output: Output, shares?: ExpectedDuration['shares']): RunProgress {
  const { progress } = output;
  let share = 0;
  const visits = new Map<string, number>();
  const showTable = (whole: ShownTable): void => {
    const [{ table }] = screenTables([whole]);
    progress.showBelow((columns) => [
      'Provisional, from the trials so far:',
      ...renderOverviewTable(table, { columns, colour: output.colour }).split('\n'),
      barsNote(table, columns),
    ]);
  };
  return {
    visit(done, { id }, what, elapsedShare) {
      progress.bar(done, what, shares ? share : elapsedShare);
      const visit = visits.get(id) ?? 0;
      visits.set(id, visit + 1);
      share += shares?.get(id)?.at(visit) ?? 0;
    },
    trial: ({ id }, { block, durationNs, ops }) => output.event('trial', { cell: id, block, durationNs, ops }),
    ...(progress.hasTerminal && { table: showTable }),
  };
}
