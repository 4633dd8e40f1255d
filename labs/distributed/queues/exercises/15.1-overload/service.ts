/** Clients, a queue and a server in simulated time. The server completes one job per tick. */
import { latency, type Random } from 'crosscore/exercise';
import type { Queue, RetryOptions, RetryPolicy } from './solution.ts';

const TICK_MS = 10;
export const JOBS_PER_S = 1000 / TICK_MS;
const TIMEOUT_MS = 1000;
/** Each job has one byte, so a full queue takes half of the timeout to drain. */
export const CAPACITY_BYTES = 50;

export function retryOptions(random: Random): RetryOptions {
  return { maxAttempts: 4, baseMs: 100, maxMs: 2000, burst: 10, requestsPerRetry: 10, random: random.next };
}

export interface Scenario {
  /** New requests, at random times, as a fraction of what the server can complete. */
  readonly load: number;
  /** The server does nothing for this long at the start. */
  readonly stallMs: number;
  readonly endMs: number;
  /** Rates are those of the time from here to `endMs`. */
  readonly fromMs: number;
}

export interface Measured {
  readonly requestsPerS: number;
  /** Including retries. */
  readonly attemptsPerS: number;
  /** Jobs that were completed before their client's timeout. */
  readonly goodputPerS: number;
  /** The longest time from the offer of a job to its completion. */
  readonly maxWaitMs: number;
}

/** An attempt fails when it is rejected or times out. No new request is made while an offer is blocked. */
export function simulate(queue: Queue, policy: RetryPolicy | null, scenario: Scenario, random: Random): Measured {
  const { load, stallMs, endMs, fromMs } = scenario;
  const gapMs = latency.exponential(TICK_MS / load);
  const timers = new Map<number, (() => void)[]>();
  const sent: { readonly atMs: number; isOver: boolean }[] = [];
  let [nowMs, arrivalMs, blocked, maxWaitMs] = [0, 0, 0, 0];
  let counts = { requests: 0, attempts: 0, good: 0 };

  const after = (delayMs: number, action: () => void): void => {
    const atMs = nowMs + TICK_MS * Math.max(1, Math.ceil(delayMs / TICK_MS));
    if (!timers.get(atMs)?.push(action)) timers.set(atMs, [action]);
  };
  const send = (attempts: number): void => {
    const attempt = { atMs: nowMs, isOver: false };
    const failed = (): void => {
      const delayMs = attempt.isOver ? null : (policy?.onFailure(attempts) ?? null);
      attempt.isOver = true;
      if (delayMs !== null) after(delayMs, () => send(attempts + 1));
    };
    counts.attempts++;
    blocked++;
    after(TIMEOUT_MS + TICK_MS, failed);
    const accept = (): void => void blocked--;
    const reject = (): void => {
      blocked--;
      failed();
    };
    queue.offer({ id: sent.push(attempt), bytes: 1, deadlineMs: nowMs + TIMEOUT_MS, accept, reject });
  };

  for (; nowMs < endMs; nowMs += TICK_MS) {
    if (nowMs === fromMs) counts = { requests: 0, attempts: 0, good: 0 };
    for (const action of timers.get(nowMs) ?? []) action();
    timers.delete(nowMs);
    for (; arrivalMs <= nowMs; arrivalMs += gapMs(random)) {
      if (blocked > 0) continue;
      counts.requests++;
      policy?.onRequest();
      send(1);
    }
    const attempt = nowMs >= stallMs && sent[Number(queue.take(nowMs)?.id) - 1];
    if (!attempt) continue;
    maxWaitMs = Math.max(maxWaitMs, nowMs - attempt.atMs);
    if (!attempt.isOver) counts.good++;
    attempt.isOver = true;
  }
  const perS = (count: number): number => (1000 * count) / (endMs - fromMs);
  const { requests, attempts, good } = counts;
  return { requestsPerS: perS(requests), attemptsPerS: perS(attempts), goodputPerS: perS(good), maxWaitMs };
}
