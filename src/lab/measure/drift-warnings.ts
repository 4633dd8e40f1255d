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
/** A stage of a visit is slower than the one before if it takes this many times as long. */
const MIN_RISE = 1.2;
/** A single rise leads to another steady state, as when a cache is full. */
const MIN_RISES = 2;
/** The first stage then has two. */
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
  // The stages get longer, because growth slows down with the calls that cause it.
  const earlier = [stage(0, 1 / 16), stage(1 / 16, 1 / 4), stage(1 / 4, 1 / 2)].map((some) => median(some));
  const last = quantile(stage(3 / 4, 1), 0.25); // not the median, so that a noisy period does not count
  const rises = earlier.filter((cost, at) => (earlier[at + 1] ?? last) > MIN_RISE * cost);
  // Cold code can make the first stage slower than the second.
  return last > MIN_SLOWDOWN * Math.min(...earlier) && rises.length >= MIN_RISES;
}
