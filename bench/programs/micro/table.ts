import type { Backend } from '../../../src/contract.ts';
import { percent, significant } from '../../../src/io/quantity.ts';
import { table } from '../../../src/io/table.ts';
import type { MicroCost } from './measure.ts';
import type { MicroRow } from './rows.ts';

export interface MeasuredRow {
  readonly row: MicroRow;
  readonly costs: readonly MicroCost[];
}

const COLUMNS = 80;

/** Nanoseconds per operation: median, and median absolute deviation as a percentage of it. At most 80 columns wide. */
export function microTable(measured: readonly MeasuredRow[]): string {
  const head = ['ns per operation', 'JavaScript', 'WebAssembly'];
  const rows = measured.map(({ row, costs }) => [`  ${row.operation}`, cost(costs, 'js'), cost(costs, 'wasm')]);
  // One table, so that the columns of all groups line up.
  const [heading, ...lines] = table([head, ...rows], { columns: COLUMNS });
  return measured
    .flatMap(({ row }, i) =>
      row.group === measured[i - 1]?.row.group ? [lines[i]] : [...(i > 0 ? [''] : []), row.group, heading, lines[i]],
    )
    .join('\n');
}

function cost(costs: readonly MicroCost[], backend: Backend): string {
  const one = costs.find((candidate) => candidate.backend === backend);
  return one ? `${significant(one.medianNs)} ± ${percent(one.madNs / one.medianNs)}` : '–';
}
