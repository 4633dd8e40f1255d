/** How long a lab's command takes on this host. */

import type { PlannedLab } from '../../lab/measure/measure.ts';
import { expectedS, turnsPerBlock } from '../../lab/plan/costs.ts';
import { durationS, measureSlowdown } from '../../lab/plan/duration.ts';
import { likelyVisits } from '../../lab/plan/settings.ts';
import { isAdapter } from '../../lab/subject-predicates.ts';
import { sum } from '../../stats/sum.ts';
import { UsageError } from '../terminal/failure.ts';
import type { Progress } from '../terminal/progress.ts';

/** The analysis and the report of a simulated run. */
const REPORT_S = 1;
/** A longer sweep needs a --budget. */
const MAX_SWEEP_S = 3600;
/** By how much the estimate on this machine may exceed that budget. */
const BUDGET_MARGIN = 2;

export interface ExpectedDuration {
  /** Of the whole command, with all its runs. */
  readonly seconds: number;
  /** By the id of a case: the share of a run's time that each of its likely visits takes. Absent: all take about as long. */
  readonly shares?: ReadonlyMap<string, readonly number[]>;
  /** A user's code decides how long its warm-ups take, so the time is only a lower bound. */
  readonly isUnknown?: boolean;
}

/** Takes a few seconds for a simulated run. @throws UsageError for a sweep that would take hours. */
export async function expectedDuration(planned: PlannedLab, progress: Progress): Promise<ExpectedDuration> {
  const { request, plan, settings } = planned;
  // Estimating thousands of simulated cases would itself take long.
  requireShortSweep(planned, request.runs * expectedS(settings, plan.cells, plan.cpus));
  const expected = await estimate(planned, progress);
  requireShortSweep(planned, expected.seconds);
  return expected;
}

function requireShortSweep({ request: { workload, budgetS, runs, host }, plan }: PlannedLab, seconds: number): void {
  if (!workload?.values.size || seconds <= Math.max(MAX_SWEEP_S, BUDGET_MARGIN * runs * (budgetS ?? 0))) return;
  const allow = host.isSimulated ? '' : `, or allow the time with --budget ${Math.ceil(seconds / runs)}`;
  throw new UsageError(
    `This sweep has ${plan.cells.length} cases, and would take about ${(seconds / 3600).toFixed(1)} hours. Sweep fewer values, choose algorithms with --subjects${allow}.`,
  );
}

async function estimate({ request, plan, settings }: PlannedLab, progress: Progress): Promise<ExpectedDuration> {
  const shown = progress.isRedrawn ? progress : { step() {}, end: () => progress.end() };
  const costs = await request.host.estimate?.(plan, settings, shown);
  if (costs === undefined) {
    const slowdown = await measureSlowdown();
    const seconds = request.runs * durationS(plan, settings, slowdown);
    if (!plan.cells.some(({ subject }) => isAdapter(subject.spec))) return { seconds };
    const firstBlockSteps = sum(plan.cells.map((cell) => turnsPerBlock(settings, cell)));
    progress.hideTimeLeftFor(request.runs * firstBlockSteps);
    return { seconds, isUnknown: true };
  }
  const totalMs = costs.values().reduce((sum, ms) => sum + ms, 0);
  return {
    seconds: process.uptime() + request.runs * (totalMs / 1000 + REPORT_S),
    shares: new Map(
      [...costs].map(([cell, ms]) => {
        const visits = likelyVisits(settings, cell);
        return [cell.id, Array<number>(visits).fill(ms / totalMs / visits)];
      }),
    ),
  };
}
