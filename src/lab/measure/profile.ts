/** What a case's warm-up and attempts have shown about its code, and what follows for its trials. */
import type { PlannedCell } from '../plan/plan.ts';
import { codeOf, isAdapter } from '../subject-predicates.ts';
import type { Attempt } from './attempt.ts';
import { maxCpuNs } from './measured.ts';

/** An attempt has stalled if it took this many times its length, without the time that it lost. */
const STALL_FACTOR = 3;
/** Threads end a trial up to one call apart, so a user's long calls extend it to so many, but not beyond this time. */
const MIN_TRIAL_CALLS = 10;
const MAX_EXTENDED_TRIAL_MS = 500;

export interface Profile {
  readonly cell: PlannedCell;
  /** How long its code was slow in the pilot; absent before that. */
  coldMs?: number;
  /** A warm-up trial has reached the scenario's `minSliceOps`. */
  hasShortOps?: boolean;
  /** A warm-up trial of a user's code has stalled, so single calls can be long. */
  hasStalls?: boolean;
  /** For a user's scenario: the most CPU time by which a thread overran an attempt, apart from a visit's first. */
  maxOverrunMs?: number;
}

export function observe(profile: Profile, attempt: Attempt, plannedMs: number, isWarmup: boolean): void {
  const { subject, scenario } = profile.cell;
  if (codeOf(subject) === 'scenario')
    profile.maxOverrunMs = Math.max(profile.maxOverrunMs ?? 0, maxCpuNs(attempt) / 1e6 - plannedMs);
  if (!isWarmup) return;
  profile.hasShortOps ||= attempt.threads.every(({ ops, calls = ops }) => calls >= (scenario.spec.minSliceOps ?? 0));
  if (isAdapter(subject.spec)) profile.hasStalls ||= hasStalled(profile, attempt, plannedMs);
}

/** Unlike a kernel, ordinary JavaScript can overrun an attempt by itself, as in a full garbage collection. */
export function hasStalled({ cell }: Profile, { lostShare, durationNs }: Attempt, plannedMs: number): boolean {
  if (codeOf(cell.subject) === 'kernel' || lostShare >= 0.5) return false;
  return (1 - lostShare) * durationNs > STALL_FACTOR * 1e6 * plannedMs;
}

export function minTrialMs({ cell, hasShortOps }: Profile, { durationNs, threads }: Attempt): number {
  if (codeOf(cell.subject) !== 'scenario' || cell.threads === 1 || hasShortOps) return 0;
  const maxCalls = Math.max(...threads.map(({ ops, calls = ops }) => calls));
  return Math.min(MAX_EXTENDED_TRIAL_MS, (MIN_TRIAL_CALLS * durationNs) / 1e6 / maxCalls);
}
