/**
 * How long a visit warms up. A case's first visit is its pilot: a long warm-up that shows when the code reached its final
 * speed. Later visits take their length from the pilot, and not from their own trials, two of which may agree while V8 is
 * still compiling.
 */
import type { Params } from '../../contract.ts';
import { median } from '../../stats/median.ts';
import { quantile } from '../../stats/quantile.ts';
import type { WarmupPlan } from '../plan/warm-up-plan.ts';
import type { MeasuredTrial } from './measured.ts';

/** A time within this factor of the final one is steady. */
const TOLERANCE = 1.1;
/** The median of so many consecutive trials must be steady. */
const WINDOW_TRIALS = 7;
/** Later visits allow this many times what the pilot needed. */
const MARGIN = 1.5;
/** Slow trials may be fewer than the minimum once they have taken this many times its length. */
const MAX_STRETCH = 1.5;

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
  #ms = 0;
  #calls = 0;

  /** @param coldMs - what the pilot has found; absent: this is the pilot. */
  constructor(plan: WarmupPlan, coldMs?: number) {
    this.#plan = plan;
    this.#coldMs = coldMs;
  }

  /** @param cost - from `costOf`. @param calls - from `fewestCalls`. */
  add(ms: number, cost: number, calls: number = 0): void {
    // The speed of a trial with other parameters says nothing about the case's own.
    if (this.earlyParams === null) this.#steps.push({ atMs: this.#ms, cost });
    this.#trials++;
    this.#ms += ms;
    this.#calls += calls;
  }

  /** The parameters of the next trial, or `null` for the case's own. Slow trials switch to these after half of the time. */
  get earlyParams(): Params | null {
    const { early, minMs } = this.#plan;
    if (early === null || this.#trials >= early.trials) return null;
    return 2 * this.#ms < MAX_STRETCH * minMs ? early.params : null;
  }

  get isOver(): boolean {
    const { minTrials, minSlowTrials = 0, minMs, pilotMs, minCalls = 0, maxMs } = this.#plan;
    if (this.#ms >= maxMs) return true;
    if (this.#trials < minSlowTrials) return false;
    if (this.#trials < minTrials && this.#ms < MAX_STRETCH * minMs) return false;
    // Code that was slow to settle in the pilot keeps the compiler busy long after its first steady trials.
    if (this.#calls < minCalls && (this.#coldMs ?? maxMs) > minMs) return false;
    if (this.#coldMs !== undefined) return this.#ms >= MARGIN * this.#coldMs;
    return this.#ms >= pilotMs && !this.isSpeedingUp;
  }

  /** Whether the last third of the trials was faster than the third before it. */
  get isSpeedingUp(): boolean {
    const third = Math.floor(this.#steps.length / 3);
    return third > 0 && this.#cost(-2 * third, -third) > TOLERANCE * this.#cost(-third);
  }

  /** How long the code was slower than in the last third of the trials. */
  get coldMs(): number {
    if (this.#steps.length === 0) return this.#ms;
    const last = this.#steps.slice(-Math.ceil(this.#steps.length / 3)).map(({ cost }) => cost);
    const limit = TOLERANCE * quantile(last, 0.75); // not the median, so that noise does not count as cold code
    const steady = this.#steps.find(({ cost }, at) => cost <= limit && this.#cost(at, at + WINDOW_TRIALS) <= limit);
    return steady?.atMs ?? this.#ms;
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

/** Returns the calls of the slowest thread that counts any. */
export function fewestCalls({ threads }: MeasuredTrial): number {
  const counts = threads.map(({ ops, calls = ops }) => calls).filter((calls) => calls > 0);
  return counts.length > 0 ? Math.min(...counts) : 0;
}

/** Whether the later slices of a trial were faster than the earlier ones. */
export function speedsUp(slices: readonly MeasuredTrial[]): boolean {
  const costs = slices.map((slice) => costOf(slice));
  const half = costs.length >> 1;
  return half > 0 && median(costs.slice(0, half)) > TOLERANCE * median(costs.slice(-half));
}
