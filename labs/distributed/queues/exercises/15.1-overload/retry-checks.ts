/** Part 2: the delays and the budget of a retry policy, with generated options. */
import { type Generated, ms, type Random, type Verdict } from 'crosscore/exercise';
import type { RetryOptions, RetryPolicy } from './solution.ts';

type Create = (options: RetryOptions) => RetryPolicy;

const MAX_ATTEMPTS = 10;
const SAMPLES = 1000;
/** Of the ceiling: the least mean of the delays, and the width of a window that may hold at most `MAX_CROWD` of them. */
const MIN_MEAN = 0.4;
const WINDOW = 0.1;
const MAX_CROWD = 0.6;

function optionsOf(random: Random, burst: number): RetryOptions {
  const baseMs = 50 + random.below([200, 5000][random.below(2)]);
  // The cap applies from the first attempt, from a later one, or never.
  const maxMs = baseMs + [0, random.below(10 * baseMs), random.below(100 * baseMs), 1000 * baseMs][random.below(4)];
  const maxAttempts = random.below(3) === 0 ? MAX_ATTEMPTS : 1 + random.below(MAX_ATTEMPTS);
  const requestsPerRetry = 1 + random.below(20);
  return { maxAttempts, baseMs, maxMs, burst, requestsPerRetry, random: random.next };
}

function ceilingMs({ baseMs, maxMs }: RetryOptions, attempts: number): number {
  return Math.min(maxMs, baseMs * 2 ** (attempts - 1));
}

/** What is wrong with one answer of `onFailure`, whatever the budget. */
function wrongDelay(delayMs: number | null, attempts: number, options: RetryOptions): string | null {
  const { maxAttempts, baseMs, maxMs } = options;
  if (delayMs === null) return null;
  if (!Number.isFinite(delayMs)) return `Expected a delay or null from onFailure(${attempts}), found ${delayMs}.`;
  if (attempts >= maxAttempts)
    return `A request is retried after attempt ${attempts}, but maxAttempts is ${maxAttempts}.`;
  const ceiling = ceilingMs(options, attempts);
  if (delayMs >= 0 && delayMs <= ceiling) return null;
  return `The delay after attempt ${attempts} is ${Number(delayMs.toFixed(2))} ms, but with baseMs ${baseMs} and maxMs ${maxMs} it must be from 0 to ${ms(ceiling)}.`;
}

/** Many requests fail together, again and again, with an ample budget. `size` clients share them. */
export function checkBackoff(create: Create, { size, random }: Generated): Verdict {
  const options = optionsOf(random, 20 * SAMPLES);
  const policies = Array.from({ length: size }, () => create({ ...options }));
  if (typeof policies[0]?.onRequest !== 'function' || typeof policies[0].onFailure !== 'function')
    return 'A retry policy must be an object with the functions onRequest and onFailure.';
  const owners = Array.from({ length: SAMPLES }, (_, i) => policies[i % size]);
  for (const policy of owners) policy.onRequest();
  for (let attempts = 1; attempts <= options.maxAttempts; attempts++) {
    const delays: number[] = [];
    for (const policy of owners) {
      const delayMs = policy.onFailure(attempts);
      const wrong = wrongDelay(delayMs, attempts, options);
      if (wrong) return wrong;
      if (delayMs !== null) delays.push(delayMs);
      else if (attempts < options.maxAttempts)
        return `The policy gives up after attempt ${attempts} of ${options.maxAttempts}, although its retry budget is almost unused.`;
    }
    if (delays.length === 0) break;
    const ceiling = ceilingMs(options, attempts);
    const meanMs = delays.reduce((sum, delayMs) => sum + delayMs) / SAMPLES;
    if (meanMs < MIN_MEAN * ceiling)
      return `The mean delay after attempt ${attempts} is ${ms(meanMs)}, less than ${100 * MIN_MEAN} % of the ceiling of ${ms(ceiling)}, so the policy backs off too little.`;
    delays.sort((a, b) => a - b);
    const crowd = MAX_CROWD * SAMPLES;
    const first = delays.findIndex((delayMs, i) => delays[i + crowd] - delayMs <= WINDOW * ceiling);
    if (first >= 0)
      return `Thundering herd: ${SAMPLES} requests of ${size === 1 ? 'one client' : `${size} clients`} fail together, and after attempt ${attempts} more than ${100 * MAX_CROWD} % of them are retried ${ms(delays[first])} to ${ms(delays[first + crowd])} later. The delays need jitter.`;
  }
  return null;
}

/** `size` calls, in phases with no, some and only failures. */
export function checkBudget(create: Create, { size, random }: Generated): Verdict {
  const options = optionsOf(random, 2 + random.below(Math.min(size / 5, 19)));
  const { burst, requestsPerRetry, maxAttempts } = options;
  const policy = create({ ...options });
  /** How often each outstanding request has been sent. */
  const outstanding: number[] = [];
  /** The stretch of calls up to now that has the least of its budget left. */
  let [requests, retries] = [0, 0];
  let failureShare = 0.5;
  for (let call = 0; call < size; call++) {
    if (random.below(100) === 0) failureShare = [0, 0.05, 0.3, 0.6, 0.9][random.below(5)];
    if (outstanding.length === 0 || random.next() >= failureShare) {
      policy.onRequest();
      outstanding.push(1);
      if (++requests >= retries * requestsPerRetry) [requests, retries] = [0, 0];
      continue;
    }
    const at = outstanding.length - 1 - random.below(Math.min(outstanding.length, 4));
    const attempts = outstanding[at]++;
    const delayMs = policy.onFailure(attempts);
    const wrong = wrongDelay(delayMs, attempts, options);
    if (wrong) return wrong;
    const budget = `the budget is ${burst} retries plus one per ${requestsPerRetry} new requests`;
    if (delayMs === null) {
      outstanding.splice(at, 1);
      if (attempts < maxAttempts && retries + 2 <= burst + requests / requestsPerRetry)
        return `The policy gives up after attempt ${attempts} of ${maxAttempts}, but ${budget}, and at least ${Math.floor(burst + requests / requestsPerRetry) - retries} of them are left.`;
    } else if (++retries > burst + Math.ceil(requests / requestsPerRetry))
      return `The policy allowed ${retries} retries during a stretch with ${requests} new requests, but ${budget}.`;
  }
  return null;
}
