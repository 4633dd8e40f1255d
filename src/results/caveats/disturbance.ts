/** What slows down all trials of a run alike, so that no confidence interval shows it. */
import { NOTABLE_LOAD_PCT } from '../../machine/environment/warnings.ts';
import type { LabResult } from '../format/schema.ts';
import { isSimulated } from './model-error.ts';

/** With so much of the CPUs taken by others, a run gives no firm verdict. */
const BUSY_PCT = 25;
/** Less steal time is usual on a virtual machine, and is left to the warnings. */
const NOTABLE_STEAL_PCT = 5;

/** What would decide the hypotheses and predictions of a run that `isBusy`. */
export const IDLE_MACHINE = 'an idle machine';

/** Files before 1.3 do not tell. */
export function isBusy(record: LabResult): boolean {
  const { otherLoadPct, after } = record.environment;
  return !isSimulated(record) && otherLoadPct !== undefined && (otherLoadPct ?? 0) + (after.stealPct ?? 0) >= BUSY_PCT;
}

/** To be shown beside the answer; `null`: nothing disturbed the run. */
export function disturbanceNotice(record: LabResult): string | null {
  if (isSimulated(record)) return null;
  const { otherLoadPct, after } = record.environment;
  const [load, steal] = [otherLoadPct ?? 0, after.stealPct ?? 0];
  const causes = [
    ...(load > NOTABLE_LOAD_PCT ? [`other programs used ${load} %`] : []),
    ...(steal > NOTABLE_STEAL_PCT ? [`the hypervisor took ${Math.round(steal)} %`] : []),
  ];
  if (causes.length === 0) return null;
  const cause = `${causes.join(' and ')} of the CPU time`;
  return isBusy(record)
    ? `The machine was busy: ${cause}. Times may be far too long and rankings wrong, so all results are provisional and no hypothesis about them is decided. Repeat the run on an idle machine.`
    : `During the run, ${cause}, so times may be too long.`;
}
