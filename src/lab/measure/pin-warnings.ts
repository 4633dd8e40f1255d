import { usualPin } from '../../machine/placement/pin.ts';
import type { Topology } from '../../machine/types.ts';
import type { LabResult } from '../../results/format/schema.ts';
import type { CellRun } from './run.ts';

/**
 * What a run could not do about the placement of its threads.
 *
 * @param pin - the requested policy. Some sections are unpinned with any.
 */
export function pinWarnings(
  runs: readonly Pick<CellRun, 'cell' | 'reports'>[],
  topology: Pick<Topology, 'trust'>,
  pin: string,
  cannotPin: boolean = false,
): LabResult['warnings'] {
  if (runs.every((run) => run.cell.placement.policy === 'none'))
    return [
      {
        code: 'placement/unpinned',
        severity: 'warn',
        message: 'The threads were not pinned: the system may have moved them from CPU to CPU within a trial.',
        evidence: { policy: 'none' },
        cure: pin !== 'none' || cannotPin || usualPin(topology) === 'none' ? null : 'Leave --pin none out.',
      },
    ];
  const asked = runs.filter((run) => run.cell.placement.policy !== 'none' && run.reports.length > 0);
  const failed = asked.filter((run) => run.reports.some((one) => !one.verified));
  if (failed.length === 0) return [];
  const reason = failed.flatMap((run) => run.reports).find((one) => !one.verified)?.reason ?? 'no reason was given';
  return [
    {
      code: 'placement/unverified',
      severity: 'warn',
      message: `Threads ran unpinned in ${failed.length} of ${asked.length} cells: the system may have moved them.`,
      evidence: { reason },
      cure: null,
    },
  ];
}
