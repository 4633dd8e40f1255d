/**
 * Finds a user's rows that slow down the longer they run. Most of that happens in the warm-up, so the timed trials alone may
 * look steady.
 */
import { listed } from '../../io/counted.ts';
import type { Warning } from '../../results/format/schema.ts';
import { median } from '../../stats/median.ts';
import { quantile } from '../../stats/quantile.ts';
import type { CellRun } from './visit.ts';

/** A shared machine can change its own speed by almost this factor. */
const MIN_SLOWDOWN = 2;
/** A row that has slowed down by less since the middle stage has reached a steady state. */
const MIN_LATE_SLOWDOWN = 1.2;
/** The early and the middle stage end after these shares of a visit, and the late one begins. */
const EARLY_END = 1 / 16;
const MIDDLE_END = 1 / 4;
const LATE_START = 3 / 4;
/** The early stage then has two. */
const MIN_ATTEMPTS = 24;

export function driftWarnings(runs: readonly CellRun[]): Warning[] {
  const drifting = runs.filter(({ profile }) => {
    const visits = [...profile.costsByVisit.values()].filter(({ length }) => length >= MIN_ATTEMPTS);
    return 2 * visits.filter(keepsSlowingDown).length > visits.length;
  });
  const subjects = [...new Set(drifting.map(({ cell }) => cell.subject.spec.name))];
  if (subjects.length === 0) return [];
  const message = `The time per call of ${listed(subjects)} drifts: it more than doubled while the calls were repeated, so the rate depends on the length of the run.`;
  const cure = 'If the data grows, remove what each call adds, because nothing resets it between calls.';
  return [{ code: 'scenario/drift', severity: 'warn', message, evidence: { subjects }, cure }];
}

function keepsSlowingDown(costs: readonly number[]): boolean {
  const stage = (from: number, to: number): number[] =>
    costs.slice(Math.round(from * costs.length), Math.round(to * costs.length));
  const early = median(stage(0, EARLY_END));
  const middle = median(stage(EARLY_END, MIDDLE_END));
  const late = quantile(stage(LATE_START, 1), 0.25); // not the median, so that a noisy period does not count
  // Cold code can make the early stage the slower one.
  return late > MIN_SLOWDOWN * Math.min(early, middle) && late > MIN_LATE_SLOWDOWN * middle;
}
