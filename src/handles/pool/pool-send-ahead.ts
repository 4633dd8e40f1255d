/**
 * Decides whether calls with parked arguments are sent ahead to busy threads.
 *
 * A parked argument has no second copy, so it cannot be withdrawn, and goes only to an idle thread. A thread then gets one call
 * per turn of the caller's event loop. Unparking lifts that limit, but costs the caller another structured clone. That pays off
 * if other work makes the turns long, and not if the work belongs to the calls. Only a trial tells the two apart, so the pool
 * compares the event loop's busy time per call.
 */
import { idleMs, nowMs } from '../threads/host.ts';

/** A call that is sent ahead takes about this multiple of the time to park it. Faster calls need no trial. */
const MIN_COST_RATIO = 3;
/** A smaller gain may be noise, and is not worth the caller's CPU time. */
const MIN_SPEEDUP = 1.1;
/** The parked calls per thread in one sample. Either covers two turns or more. */
const BASELINE_CALLS = 2;
const AHEAD_CALLS = 16;
/** The baseline is their median, because a sample may include a pause or a garbage collection. */
const BASELINE_SAMPLES = 3;
/** A decision holds this many times as long as it took to measure the alternative. */
const HOLD_FACTOR = 30;
const MAX_HOLD_MS = 10_000;
/** It limits how long unparking blocks the event loop. */
const MAX_LOAD = 16;

interface Sample {
  readonly busyMs: number;
  readonly msPerCall: number;
}

export interface Clocks {
  nowMs(): number;
  idleMs(): number;
}

export class SendAhead {
  readonly #threads: number;
  readonly #clocks: Clocks;
  /** The latest consecutive samples in which the calls were slow enough for a trial. */
  #slowSamples: Sample[] = [];
  /** The time per call to beat. It is set only while calls are sent ahead. */
  #baselineMs: number | undefined;
  #holdUntilMs = 0;
  /** How often in a row sending ahead was no faster. */
  #losses = 0;
  /** These four describe the current sample. */
  #busyAtStartMs: number;
  #calls = 0;
  #parkedCalls = 0;
  #parkingMs = 0;

  constructor(threads: number, clocks: Clocks = { nowMs, idleMs }) {
    this.#threads = threads;
    this.#clocks = clocks;
    this.#busyAtStartMs = clocks.nowMs() - clocks.idleMs();
  }

  /** Whether to unpark a call for a thread that has `load` tasks. */
  allows(load: number): boolean {
    return this.#baselineMs !== undefined && load < MAX_LOAD;
  }

  /** Counts a call that goes to a thread. See `Call.parkingMs`. */
  count(parkingMs: number | undefined): void {
    this.#calls++;
    if (parkingMs === undefined) return;
    this.#parkedCalls++;
    this.#parkingMs += parkingMs;
    const callsPerThread = this.#baselineMs === undefined ? BASELINE_CALLS : AHEAD_CALLS;
    if (this.#parkedCalls >= callsPerThread * this.#threads) this.#endSample();
  }

  #endSample(): void {
    const now = this.#clocks.nowMs();
    const busyMs = now - this.#clocks.idleMs() - this.#busyAtStartMs;
    const sample = { busyMs, msPerCall: busyMs / this.#calls };
    if (this.#baselineMs !== undefined) this.#review(sample, this.#baselineMs, now);
    else if (now >= this.#holdUntilMs && busyMs > MIN_COST_RATIO * this.#parkingMs) this.#addSlowSample(sample, now);
    else this.#slowSamples = [];
    this.#busyAtStartMs += busyMs;
    this.#calls = this.#parkedCalls = this.#parkingMs = 0;
  }

  #addSlowSample(sample: Sample, now: number): void {
    this.#slowSamples.push(sample);
    if (this.#slowSamples.length < BASELINE_SAMPLES) return;
    const sorted = this.#slowSamples.splice(0).sort((a, b) => a.msPerCall - b.msPerCall);
    const median = sorted[Math.floor(BASELINE_SAMPLES / 2)];
    this.#baselineMs = median.msPerCall;
    this.#hold(now, BASELINE_SAMPLES * median.busyMs);
  }

  /** Stops sending ahead if that was no faster, or if the baseline is due to be measured again. */
  #review(sample: Sample, baselineMs: number, now: number): void {
    const isFaster = MIN_SPEEDUP * sample.msPerCall < baselineMs;
    this.#losses = isFaster ? 0 : this.#losses + 1;
    if (isFaster && now < this.#holdUntilMs) return;
    this.#baselineMs = undefined;
    // After a single loss, the load may just have changed, so a new baseline is measured at once.
    this.#hold(now, this.#losses > 1 ? sample.busyMs : 0);
  }

  #hold(now: number, measuredMs: number): void {
    this.#holdUntilMs = now + Math.min(MAX_HOLD_MS, HOLD_FACTOR * measuredMs);
  }
}
