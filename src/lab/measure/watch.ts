/**
 * Follows one visit of a user's row, because short slices miss a cost that comes seldom or late, and hide that the calls keep
 * getting slower. The visit runs on untimed until those questions are settled.
 */
import { shortDuration } from '../../io/quantity.ts';
import { median } from '../../stats/median.ts';
import { quantile } from '../../stats/quantile.ts';
import { sum } from '../../stats/sum.ts';
import { type Attempt, PAUSED } from './attempt.ts';
import { costOf } from './warm-up.ts';

/** A call has stalled if it made an attempt end this late, and later than so many usual calls would. */
const MIN_STALL_MS = 8;
const MIN_STALL_CALLS = 3;
/** A thread that starves ends an attempt late too, but the others work meanwhile, so the calls do not get this much slower. */
const MIN_STALL_SLOWDOWN = 2;
/** Stalls that are shorter than this share of the longest one have another cause. */
const MIN_STALL_LIKENESS = 0.25;
/** A value may leave out stalls that take less than this share of the time. */
const MAX_MISSED_SHARE = 0.15;
/** A stall that has not recurred after this many times the work before it happens only once. */
const PATIENCE = 1.25;
/** The budget does not shorten a watch below this time, which its first trial and a few more slices fill. */
const MIN_WARM_MS = 100;
const CYCLES_PER_TRIAL = 2;
const MAX_CYCLE_MS = 2500;

/** A shared machine can change its own speed by almost this factor. */
const MIN_SLOWDOWN = 2;
/** A stage of a visit is slower than the one before if it takes this many times as long. */
const MIN_RISE = 1.2;
/** The first stage then has two. */
const MIN_ATTEMPTS = 24;
/** A slowdown must go on until the visit has run this long, and twice as long as when it was noticed. */
const MIN_DRIFT_MS = 3000;

/** V8 frees buffers on other threads, and libuv has its pool. If they work for this share of the time, they would catch up between slices. */
const MAX_HELPER_SHARE = 0.2;
const MIN_LONG_TRIAL_MS = 200;
/** A thread whose data grows by so much is not followed further, because it might use up the memory. */
const MAX_GROWTH_BYTES = 256 * 2 ** 20;

const DRIFTS =
  'Its calls keep getting slower, so its rate depends on the length of the run. Nothing resets the data between calls, so remove what each call adds: (list) => { list.push(1); list.pop(); }.';

interface Step {
  /** The time that the visit had run by its end, without what the machine took. */
  readonly endMs: number;
  readonly ms: number;
  /** 0 unless it ended late enough for a stall. */
  readonly lateMs: number;
  readonly cost: number;
  readonly isWarm: boolean;
}

/** It ends the watching of a case. */
export interface Outcome {
  readonly fault?: string;
  /** How long a trial must be. */
  readonly trialMs?: number;
}

/** If nothing happens, a watch ends at the first of these limits. */
export interface WatchLimits {
  /** From the end of the warm-up. */
  readonly warmMs: number;
  /** From the start of the visit. */
  readonly visitMs: number;
}

export class Watch {
  readonly #steps: Step[] = [];
  readonly #limits: WatchLimits;
  #driftsUntilMs: number | undefined;

  constructor(limits: WatchLimits = { warmMs: 0, visitMs: 0 }) {
    this.#limits = limits;
  }

  add(attempt: Attempt, plannedMs: number, callMs: number, isWarm: boolean): void {
    if (attempt.lostShare === PAUSED || attempt.lostShare >= 1) return;
    const ownShare = 1 - attempt.lostShare;
    const ms = (ownShare * attempt.durationNs) / 1e6;
    const lateMs = ms - plannedMs > Math.max(MIN_STALL_MS, MIN_STALL_CALLS * callMs) ? ms - plannedMs : 0;
    this.#steps.push({ endMs: this.#ms + ms, ms, lateMs, cost: ownShare * costOf(attempt), isWarm });
  }

  get #ms(): number {
    return this.#steps.at(-1)?.endMs ?? 0;
  }

  /** Makes further attempts for as long as a question is open. @param next - returns `null` if the case cannot go on. */
  async complete(next: () => Promise<Attempt | null>, trialMs: number): Promise<Outcome | undefined> {
    const [startMs, startCpu, startBytes] = [performance.now(), process.cpuUsage(), process.memoryUsage.rss()];
    const made: Attempt[] = [];
    let hasGrown = false;
    while (!hasGrown && this.#needsTime()) {
      const attempt = await next();
      if (attempt === null) return undefined;
      made.push(attempt);
      hasGrown = process.memoryUsage.rss() - startBytes > attempt.threads.length * MAX_GROWTH_BYTES;
    }
    if (this.#keepsSlowingDown()) return { fault: DRIFTS };
    if (hasGrown) return {};
    const { user, system } = process.cpuUsage(startCpu);
    const isHelped = helperShare(made, 1000 * (user + system), 1e6 * (performance.now() - startMs)) > MAX_HELPER_SHARE;
    return this.#cycles(trialMs) ?? (isHelped ? { trialMs: MIN_LONG_TRIAL_MS } : undefined);
  }

  #needsTime(): boolean {
    const drifts = this.#keepsSlowingDown();
    this.#driftsUntilMs = drifts ? (this.#driftsUntilMs ?? Math.max(MIN_DRIFT_MS, 2 * this.#ms)) : undefined;
    if (this.#ms < (this.#driftsUntilMs ?? 0)) return true;
    const warm = this.#steps.filter(({ isWarm }) => isWarm);
    const stalls = stallsIn(warm);
    const warmMs = totalMs(warm) - (stalls.length === 1 ? stalls[0].lateMs : 0);
    const hasTime = warmMs < MIN_WARM_MS || this.#ms < this.#limits.visitMs;
    if (hasTime && warmMs < this.#limits.warmMs) return true;
    if (stalls.length > 1) return false;
    // A stall of the warm-up may recur too.
    const all = stallsIn(this.#steps);
    const last = all.at(-1);
    if (last === undefined) return false;
    const workMs = last.endMs - last.lateMs - (all.at(-2)?.endMs ?? 0);
    return last.lateMs > MAX_MISSED_SHARE * (workMs + last.lateMs) && this.#ms - last.endMs < PATIENCE * workMs;
  }

  #cycles(trialMs: number): Outcome | undefined {
    const warm = this.#steps.filter(({ isWarm }) => isWarm);
    const [warmMs, stalls] = [totalMs(warm), stallsIn(warm)];
    const stalledMs = sum(stalls.map(({ lateMs }) => lateMs));
    if (stalls.length < 2 || stalledMs < MAX_MISSED_SHARE * warmMs) return undefined;
    if (CYCLES_PER_TRIAL * (warmMs - stalledMs) < stalls.length * trialMs) return undefined; // each trial has them already
    const gaps = stalls.slice(1).map(({ endMs }, at) => endMs - stalls[at].endMs);
    const cycleMs = Math.max(median(gaps), warmMs / stalls.length);
    if (cycleMs <= MAX_CYCLE_MS) return { trialMs: Math.max(MIN_LONG_TRIAL_MS, CYCLES_PER_TRIAL * cycleMs) };
    const [stall, cycle] = [stalledMs / stalls.length, cycleMs].map((ms) => shortDuration(1e6 * ms));
    return {
      fault: `One of its calls takes ${stall} about every ${cycle}, which is too seldom for a trial to include. Make that cycle shorter, for example by flushing a smaller batch.`,
    };
  }

  /** A single rise leads to another steady state, as when a cache is full. */
  #keepsSlowingDown(): boolean {
    const { length } = this.#steps;
    if (length < MIN_ATTEMPTS) return false;
    const stage = (from: number, to: number): number[] =>
      this.#steps.slice(Math.round(from * length), Math.round(to * length)).map(({ cost }) => cost);
    // The stages get longer, because growth slows down with the calls that cause it.
    const [first, second, third] = [stage(0, 1 / 16), stage(1 / 16, 1 / 4), stage(1 / 4, 1 / 2)].map((some) =>
      median(some),
    );
    const last = quantile(stage(3 / 4, 1), 0.25); // not the median, so that a noisy period does not count
    // Cold code can make the first stage slower than the second.
    return last > MIN_SLOWDOWN * Math.min(first, second) && third > MIN_RISE * second && last > MIN_RISE * third;
  }
}

function totalMs(steps: readonly Step[]): number {
  return sum(steps.map(({ ms }) => ms));
}

function stallsIn(steps: readonly Step[]): Step[] {
  const late = steps.filter(({ lateMs }) => lateMs > 0);
  if (late.length === 0) return [];
  const minCost = MIN_STALL_SLOWDOWN * median(steps.map(({ cost }) => cost));
  const stalls = late.filter(({ cost }) => cost > minCost);
  const minMs = MIN_STALL_LIKENESS * Math.max(...stalls.map(({ lateMs }) => lateMs));
  return stalls.filter(({ lateMs }) => lateMs >= minMs);
}

/** Returns the CPU time of the process's other threads as a share of the measured threads' time. */
function helperShare(attempts: readonly Attempt[], processCpuNs: number, elapsedNs: number): number {
  if (attempts.length === 0) return 0;
  const { length } = attempts[0].threads;
  const timedNs = sum(attempts.map(({ durationNs }) => durationNs));
  // A thread without a clock of its own is taken to be busy.
  const ownNs = attempts.flatMap(({ threads, durationNs }) =>
    threads.map(({ times }) => (times.cpuNs < 0n ? durationNs : Number(times.cpuNs))),
  );
  // The harness itself works between the attempts.
  return (processCpuNs - sum(ownNs) - (elapsedNs - timedNs)) / (length * timedNs);
}
