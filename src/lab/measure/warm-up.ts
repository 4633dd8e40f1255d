/**
 * How long a visit warms up. A case's first visit is its pilot: a long warm-up that shows when the code reached its final
 * speed. Later visits take their length from the pilot, and not from their own trials, two of which may agree while V8 is
 * still compiling.
 */
import type { Params } from '../../contract.ts';
import { median } from '../../stats/median.ts';
import { quantile } from '../../stats/quantile.ts';
import { type Pace, type WarmupPlan, warmupMs } from '../plan/warm-up-plan.ts';
import type { MeasuredTrial } from './measured.ts';

/** A time within this factor of the final one is steady. */
const TOLERANCE = 1.1;
/** The median of so many consecutive trials must be steady. */
const WINDOW_TRIALS = 7;
/** Slow trials switch to the case's own parameters after this share of the shortest warm-up. */
const MAX_EARLY_SHARE = 0.75;

interface Step {
  /** The length of the warm-up before this trial. */
  readonly atMs: number;
  readonly cost: number;
}

export class Warmup {
  readonly #plan: WarmupPlan;
  readonly #coldMs: number | undefined;
  readonly #steps: Step[] = [];
  #trials = 0;
  ms = 0;
  #calls = 0;

  /** @param coldMs - what the pilot has found; absent: this is the pilot. */
  constructor(plan: WarmupPlan, coldMs?: number) {
    this.#plan = plan;
    this.#coldMs = coldMs;
  }

  /** @param cost - from `costOf`. @param calls - those of the slowest thread. */
  add(ms: number, cost: number, calls: number = 0): void {
    // The speed of a trial with other parameters says nothing about the case's own.
    if (this.earlyParams === null) this.#steps.push({ atMs: this.ms, cost });
    this.#trials++;
    this.ms += ms;
    this.#calls += calls;
  }

  /** The parameters of the next trial, or `null` for the case's own. */
  get earlyParams(): Params | null {
    const { early, minMs } = this.#plan;
    if (early === null || this.#trials >= early.trials) return null;
    return this.ms < MAX_EARLY_SHARE * minMs ? early.params : null;
  }

  get pace(): Pace {
    return { trialMs: this.ms / this.#trials, callMs: this.ms / Math.max(1, this.#calls), coldMs: this.#coldMs };
  }

  get isOver(): boolean {
    if (this.#trials === 0 || this.ms < Math.floor(warmupMs(this.#plan, this.pace))) return false;
    // Only the pilot also waits for a steady speed.
    return this.#coldMs !== undefined || this.ms >= this.#plan.maxMs || !this.isSpeedingUp;
  }

  /** Whether the last third of the trials was faster than the third before it. */
  get isSpeedingUp(): boolean {
    const third = Math.floor(this.#steps.length / 3);
    return third > 0 && this.#cost(-2 * third, -third) > TOLERANCE * this.#cost(-third);
  }

  /** How long the code was slower than in the last third of the trials. */
  get coldMs(): number {
    if (this.#steps.length === 0) return this.ms;
    const last = this.#steps.slice(-Math.ceil(this.#steps.length / 3)).map(({ cost }) => cost);
    const limit = TOLERANCE * quantile(last, 0.75); // not the median, so that noise does not count as cold code
    const steady = this.#steps.find(({ cost }, at) => cost <= limit && this.#cost(at, at + WINDOW_TRIALS) <= limit);
    return steady?.atMs ?? this.ms;
  }

  #cost(from: number, to?: number): number {
    return median(this.#steps.slice(from, to).map(({ cost }) => cost));
  }
}

/** Nanoseconds per operation or, if the scenario limits its rate, the median sample. */
export function costOf({ durationNs, ops, threads }: MeasuredTrial, isSampled: boolean = false): number {
  const samples = isSampled ? threads.flatMap((thread) => [...thread.samples]) : [];
  return samples.length > 0 ? median(samples) : durationNs / Math.max(1, ops);
}

/** Returns the calls of the threads that count any, in ascending order. */
export function callCounts({ threads }: MeasuredTrial): number[] {
  const counts = threads.map(({ ops, calls = ops }) => calls);
  return counts.filter((calls) => calls > 0).sort((a, b) => a - b);
}

/** Whether the later slices of a trial were faster than the earlier ones. */
export function speedsUp(slices: readonly MeasuredTrial[]): boolean {
  const costs = slices.map((slice) => costOf(slice));
  const half = costs.length >> 1;
  return half > 0 && median(costs.slice(0, half)) > TOLERANCE * median(costs.slice(-half));
}
