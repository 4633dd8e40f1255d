/** What decides between the ways: the speed, or at a fixed rate the CPU time of those that keep up. */
import { COST, type Findings, type Quantity, type SummaryRow } from '../../../src/lab.ts';
import { isRankable } from '../../../src/results/caveats/ranking-rule.ts';
import { subjectName } from '../../../src/results/text/subject-name.ts';
import { commonValue, inFlightText, settingText, TOTAL_CPU, type Workload, workloadsIn } from './cases.ts';

export interface Ranking extends Workload {
  /** The cases that may be ranked. */
  readonly rivals: readonly SummaryRow[];
  /** Less of it is better. At a fixed rate, `COST` is the median round trip. */
  readonly cost: Quantity;
  /** Completes "With". */
  readonly condition: string;
}

export function rankingsIn(found: Findings, section: string): Ranking[] {
  return workloadsIn(found, section).map((workload) => {
    const rivals = workload.cases.filter(({ cell }) => isRankable(cell, found.record));
    // Only a fixed rate has CPU times, and Windows does not report those of a thread.
    const hasCpuTime = found.figure(workload.cases[0], undefined, {}, TOTAL_CPU).length > 0;
    return { ...workload, rivals, cost: hasCpuTime ? TOTAL_CPU : COST, condition: conditionOf(found, workload) };
  });
}

function conditionOf(found: Findings, { name, inFlight }: Workload): string {
  const rate = commonValue(found, 'itemsPerSecond');
  if (inFlight !== undefined) return [name, inFlightText(inFlight)].filter(Boolean).join(' and ');
  return [rate !== undefined && settingText('itemsPerSecond', rate), name].filter(Boolean).join(' and ');
}

export function wayOf({ cell }: SummaryRow): string {
  return subjectName(cell.subject);
}
