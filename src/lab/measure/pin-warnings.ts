import { usualPin } from '../../machine/placement/pin.ts';
import type { Topology } from '../../machine/types.ts';
import type { LabResult } from '../../results/format/schema.ts';
import type { CellRun } from './visit.ts';

type PinnedRun = Pick<CellRun, 'cell' | 'reports' | 'trials'>;

/** Returns why a case's threads may not have run on their planned CPUs, or `null` if they did. */
export function whyUnverified({ cell, reports, trials }: PinnedRun): string | null {
  const failed = reports.find(({ verified }) => !verified);
  if (failed) return failed.reason ?? 'no reason was given';
  // A thread confirms only the CPU that it was given, which need not be the planned one.
  for (const { rank, times } of trials.flatMap(({ threads }) => threads)) {
    const planned = cell.placement.cpus[rank] ?? null;
    const isKnown = planned !== null && times.cpu >= 0n;
    if (isKnown && Number(times.cpu) !== planned)
      return `Thread ${rank} ran on CPU ${times.cpu} instead of CPU ${planned}.`;
  }
  return null;
}

/**
 * What a run could not do about the placement of its threads.
 *
 * @param pin - the requested policy. Some sections are unpinned with any.
 */
export function pinWarnings(
  runs: readonly PinnedRun[],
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
  const reasons = asked.flatMap((run) => whyUnverified(run) ?? []);
  if (reasons.length === 0) return [];
  return [
    {
      code: 'placement/unverified',
      severity: 'warn',
      message: `Threads ran unpinned in ${reasons.length} of ${asked.length} cells: the system may have moved them.`,
      evidence: { reason: reasons[0] },
      cure: null,
    },
  ];
}
