/**
 * How long a call polls before it sleeps: one policy for all objects, pools and teams. It affects timing only.
 * Where a wake-up outlasts a spin, two threads that have slept once would sleep in every round: each gives up before the
 * other is awake. So a thread that has woken another one probes: it polls for long enough to see that thread answer.
 */
import { pause } from '../../atomics/pause.ts';
import type { i32, Words } from '../../contract.ts';
import { HALF_EMPTY, ROOM } from '../control.ts';
import { nowMs } from '../threads/host.ts';
import { AnswerSpins } from './answer-spins.ts';
import { wakeWaiters } from './event.ts';

/** About what sleeping and waking cost together where wake-ups are fast (labs/waiting). */
const SPIN_MS = 0.012; // [explored as 0]
/** Outlasts a short task, or the serial part between two loops. No async call polls for longer. */
export const LONG_SPIN_MS = 0.1; // [explored as 0]
/** Outlasts a wake-up from a deep sleep state, and a short task. */
const PROBE_MS = 0.25; // [explored as 0]
/** Each kind of poll that keeps failing takes one part in so many of the time, and a wait tries two kinds. */
const MAX_BACKOFF_FACTOR = 200;
/** One wait counts for at most this much of a backoff, or failed polls would double the CPU time of a mostly idle thread. */
const MAX_BACKOFF_PER_WAIT_MS = 0.125;
/** Long polls pay only if the thread stops sleeping, so only this many successes in a row shorten their backoff. */
const MIN_STREAK = 5;
/** The same for a consumer's long spins, which also succeed in a stream, from one wake-up of its successor to the next. */
const MIN_ANSWER_STREAK = 64;
/** Ends a poll even if a test has stopped the clock. No pause is as short as 5 ns. */
const MAX_PAUSES_PER_MS = 200_000;
const POLLS_PER_CLOCK_READ = 8;
/** Pauses before the first poll. They double from one poll to the next, up to `MAX_PAUSES`. */
const FIRST_PAUSES = 4;
const MAX_PAUSES = 64;
/**
 * What a call at the other end of a ring is taken to last. A consumer's first pause allows for as many calls as its last wait
 * has found items, up to MAX_FIRST_PAUSES.
 */
const PAUSES_PER_CALL = 4;
const MAX_FIRST_PAUSES = 128;

/** Polling is wasted while the other thread is idle or needs this CPU, so each failure doubles the time without it. */
class PollKind {
  readonly durationMs: number;
  factor = 1;
  /** 0 without a backoff. */
  resumeAtMs = 0;
  resumeAtWait = 0;

  constructor(durationMs: number) {
    this.durationMs = durationMs;
  }

  isDue(now: number): boolean {
    return this.resumeAtMs === 0 || (now >= this.resumeAtMs && polling.waits >= this.resumeAtWait);
  }

  growBackoff(durationMs: number): void {
    polling.streak = 0;
    const backoffMs = (this.factor - 1) * durationMs;
    this.resumeAtMs = nowMs() + backoffMs;
    this.resumeAtWait = polling.waits + backoffMs / MAX_BACKOFF_PER_WAIT_MS;
    this.factor = Math.min(2 * this.factor, MAX_BACKOFF_FACTOR);
  }

  shrinkBackoff(ratio: number): void {
    if (this.factor === 1) return;
    this.factor = Math.max(1, ratio * this.factor);
    if (this.factor === 1) this.resumeAtMs = 0;
  }
}

/** They are separate, so that failed probes do not keep this thread from polling for one that is awake. */
const spins = { short: new PollKind(SPIN_MS), long: new PollKind(LONG_SPIN_MS) };
const probes = { short: new PollKind(SPIN_MS), long: new PollKind(PROBE_MS) };

export const polling = {
  /** Whether this thread has woken another since it last probed. */
  hasWoken: false,
  /**
   * Whether this thread has sent anything since it last waited for an answer. If not, it expects none. Senders set it
   * themselves, because they skip `signal` while the other thread polls.
   */
  hasSent: false,
  /** How many calls have had to wait. */
  waits: 0,
  /** How many polls in a row have succeeded. */
  streak: 0,
  /** Whether the last wait went without polling, because of a backoff. */
  wasSkipped: false,
};

/** Call it after every change that may let a waiter of the event proceed (event.ts). Making room is no request. */
export function signal(control: Words, event: i32): void {
  if (wakeWaiters(control, event) > 0 && event !== ROOM && event !== HALF_EMPTY) polling.hasWoken = true;
}

/** It shortens the backoff slowly: on a busy machine, single polls succeed by chance. */
export function notePollSuccess(short = spins.short, minStreak = MIN_STREAK): void {
  short.shrinkBackoff(0.7);
  if (++polling.streak < minStreak) return;
  spins.long.shrinkBackoff(0.7);
  probes.long.shrinkBackoff(0.9);
}

/** Two ends of a queue that poll eagerly fall into lockstep, and pay a cache-line transfer for each item (labs/batching). */
export interface Pace {
  /**
   * When calls poll for longer than SPIN_MS. 'never' is for locks, whose holder is awake. The default, 'to-probe', is after
   * this thread has woken another. 'for-answers' goes on for a while after probes that may block: see answer-spins.ts.
   */
  readonly pollsLong?: 'never' | 'to-probe' | 'for-answers' | 'always';
  /** Between two polls. Default: MAX_PAUSES. */
  readonly maxPauses?: number;
  /** For a consumer: how many items are left. They lengthen its first pause in a stream, but not for a request or a response. */
  readonly backlog?: () => number;
  /** For a producer: whether there is room for many items. It waits for that while it spins, as the consumer has enough to do. */
  readonly hasHeadroom?: () => boolean;
  /** For both ends of a ring: how many items fit. It limits the first pause. */
  readonly capacity?: () => number;
}

/** For an object that a waiter can reserve (ticket.ts), if its calls poll without a ticket. */
export interface Handoff {
  /** No attempt is made while this is true. */
  isReserved(): boolean;
  /** Follows a poll that has failed, and counts as a part of it. */
  request<T>(attempt: () => T | undefined): T | undefined;
}

export class Poller {
  readonly #pace: Pace;
  readonly #answerSpins = new AnswerSpins();
  #firstPauses = FIRST_PAUSES;
  /** When the current poll first read the clock, or 0, and how long it has taken since. Most polls end without the clock. */
  #startMs = 0;
  #polledMs = 0;

  constructor(pace: Pace) {
    this.#pace = pace;
  }

  /**
   * Attempts for at most `limitMs`, unless polling has failed lately.
   *
   * @param batchLength - how many items the call moves at most.
   */
  poll<T>(attempt: () => T | undefined, limitMs = PROBE_MS, handoff?: Handoff, batchLength = 1): T | undefined {
    polling.waits++;
    const kind = this.#choose();
    polling.wasSkipped = kind === undefined;
    if (kind === undefined) {
      polling.streak = 0;
      return undefined;
    }
    const durationMs = Math.min(kind.durationMs, limitMs);
    let result = this.#pollFor(attempt, durationMs, handoff, this.#firstPause(batchLength));
    if (result === undefined) result = handoff?.request(attempt);
    // A lock is held by now, so each nanosecond delays the next thread. A poll without the clock has no backoff to shorten.
    else if (handoff !== undefined && this.#startMs === 0) return result;
    this.#learn(kind, durationMs, result !== undefined);
    return result;
  }

  /** Returns the longest kind of poll that this wait may use and that is not backing off. */
  #choose(): PollKind | undefined {
    const { pollsLong } = this.#pace;
    const isProbe = polling.hasWoken && pollsLong !== 'never';
    if (isProbe) polling.hasWoken = false;
    this.#answerSpins.noteWait(isProbe);
    const expectsAnswer = polling.hasSent && pollsLong === 'for-answers';
    if (expectsAnswer) polling.hasSent = false;

    const { short, long } = isProbe ? probes : spins;
    const mayBeLong = isProbe || pollsLong === 'always' || (expectsAnswer && this.#answerSpins.hasAny);
    this.#startMs = mayBeLong || short.resumeAtMs > 0 ? nowMs() : 0;
    if (mayBeLong && long.isDue(this.#startMs)) return long;
    return short.isDue(this.#startMs) ? short : undefined;
  }

  /** Adjusts the backoffs and the long spins to the outcome of a poll. */
  #learn(kind: PollKind, durationMs: number, hasSucceeded: boolean): void {
    const { pollsLong } = this.#pace;
    const isSlow = this.#polledMs > SPIN_MS && pollsLong !== 'always';
    const isAnswerSpin = isSlow && kind === spins.long;
    if (isAnswerSpin) this.#answerSpins.spend();
    const isBlockingProbe = durationMs > LONG_SPIN_MS;
    if (hasSucceeded && isBlockingProbe && pollsLong === 'for-answers') this.#answerSpins.noteProbeSuccess();

    const wasDescheduled = this.#polledMs > 2 * durationMs;
    // A slow probe pays only through the spins that follow it.
    const isSlowProbe = isSlow && kind === probes.long;
    const { short } = kind === probes.short || kind === probes.long ? probes : spins;
    if (!hasSucceeded || wasDescheduled || isSlowProbe) kind.growBackoff(durationMs);
    else notePollSuccess(short, isAnswerSpin ? MIN_ANSWER_STREAK : MIN_STREAK);
  }

  /**
   * The first pause ends before the other end of a ring has filled or emptied half of it, or that end would soon wait too.
   * That takes fewer calls with longer batches, and the other end is assumed to use batches of the same length.
   */
  #firstPause(batchLength: number): number {
    const { capacity, hasHeadroom, maxPauses = MAX_PAUSES } = this.#pace;
    const pauses = hasHeadroom || maxPauses < FIRST_PAUSES ? maxPauses : this.#firstPauses;
    if (capacity === undefined) return pauses;
    const callsPerHalf = Math.ceil(capacity() / 2 / batchLength);
    return Math.min(pauses, PAUSES_PER_CALL * callsPerHalf);
  }

  #pollFor<T>(
    attempt: () => T | undefined,
    durationMs: number,
    handoff: Handoff | undefined,
    firstPause: number,
  ): T | undefined {
    const { backlog, hasHeadroom, maxPauses = MAX_PAUSES } = this.#pace;
    let pauses = firstPause;
    this.#firstPauses = FIRST_PAUSES;
    this.#polledMs = 0;
    for (let polls = 1, paused = pauses; ; polls++, paused += pauses) {
      for (let i = 0; i < pauses; i++) pause();
      if (polls % POLLS_PER_CLOCK_READ === 0 || (polls > 1 && pauses === MAX_PAUSES)) {
        const now = nowMs();
        this.#startMs ||= now;
        this.#polledMs = now - this.#startMs;
      }
      const isLast = this.#polledMs >= durationMs || paused >= durationMs * MAX_PAUSES_PER_MS;
      const awaitsHeadroom = hasHeadroom && !isLast && this.#polledMs < SPIN_MS && !hasHeadroom();
      const result = awaitsHeadroom || handoff?.isReserved() ? undefined : attempt();
      // In a stream the first poll succeeds. Other calls are spared the time to count.
      if (result !== undefined && backlog && polls === 1)
        this.#firstPauses = Math.max(FIRST_PAUSES, Math.min(PAUSES_PER_CALL * backlog(), MAX_FIRST_PAUSES));
      if (result !== undefined || isLast) return result;
      pauses = Math.min(2 * pauses, maxPauses);
    }
  }
}
