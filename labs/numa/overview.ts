import type { Findings } from '../../src/lab/conclude/findings.ts';
import type { OverviewSpec, Part } from '../../src/lab/conclude/overview.ts';
import { eachCase, rowFor } from '../../src/lab/conclude/overview.ts';
import type { SummaryRow } from '../../src/results/values/summary.ts';
import { locksOn, memories } from './nodes.ts';

export const overview: OverviewSpec = {
  tables: [
    { name: 'Random load', rows: eachCase({ section: 'latency', where: isFromFirstCpu }) },
    { name: 'Sequential reads', section: 'bandwidth', notModelled: 'memory bandwidth', rows: bandwidths },
    { name: 'Lock handoff', rows: eachCase({ section: 'handover', subject: 'ticket' }) },
    {
      name: 'Contended lock, time per acquisition',
      rows: (found) =>
        locksOn(found, 'contended', 2).map((row) => ({
          name: row.label,
          section: 'contended',
          where: (one) => one === row,
        })),
    },
  ],
};

function isFromFirstCpu({ cell }: SummaryRow, { record }: Findings): boolean {
  return cell.placement.policy === record.cells[0].placement.policy;
}

function bandwidths(found: Findings): Part[] {
  return memories(found, 'bandwidth', 'read').map(rowFor);
}
