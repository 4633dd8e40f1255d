/** Four queues that differ in what they do under overload, and a client's retry policy. README.md specifies each. */

export interface Job {
  readonly id: number;
  /** From 1 to the capacity of the queue. */
  readonly bytes: number;
  /** After this time, nobody waits for the result. */
  readonly deadlineMs: number;
  /** Tells the producer that the job is in the queue. Until `accept` or `reject` is called, the producer is blocked. */
  accept(): void;
  /** Tells the producer that the job will not be served. */
  reject(): void;
}

export interface Queue {
  /** Called by a producer. */
  offer(job: Job): void;
  /** Called by the server: removes and returns the next job, or undefined if there is none. */
  take(nowMs: number): Job | undefined;
}

export interface RetryOptions {
  /** Per request, including the first attempt. */
  readonly maxAttempts: number;
  readonly baseMs: number;
  readonly maxMs: number;
  /** The retry budget: `burst` retries, and one more per `requestsPerRetry` new requests. */
  readonly burst: number;
  readonly requestsPerRetry: number;
  /** A number from 0 to below 1. */
  random(): number;
}

/** One client has one policy for all its requests, many of which are outstanding at a time. */
export interface RetryPolicy {
  /** The client sends a new request. Not called for retries. */
  onRequest(): void;
  /** A request has failed for the `attempts`-th time. Returns the delay in ms before its retry, or null to give up. */
  onFailure(attempts: number): number | null;
}

export default {
  unbounded(): Queue {
    // #hole return a queue without a limit
    const jobs: Job[] = [];
    return {
      offer(job) {
        jobs.push(job);
        job.accept();
      },
      take: () => jobs.shift(),
    };
    // #end
  },

  rejecting(capacityBytes: number): Queue {
    // #hole return a queue that rejects jobs under overload
    const jobs: Job[] = [];
    let freeBytes = capacityBytes;
    return {
      offer(job) {
        if (job.bytes > freeBytes) return job.reject();
        jobs.push(job);
        freeBytes -= job.bytes;
        job.accept();
      },
      take() {
        freeBytes += jobs[0]?.bytes ?? 0;
        return jobs.shift();
      },
    };
    // #end
  },

  shedding(capacityBytes: number): Queue {
    // #hole return a queue that drops jobs under overload
    const jobs: Job[] = [];
    let usedBytes = 0;
    const removeOldest = (): Job | undefined => {
      usedBytes -= jobs[0]?.bytes ?? 0;
      return jobs.shift();
    };
    return {
      offer(job) {
        jobs.push(job);
        usedBytes += job.bytes;
        while (usedBytes > capacityBytes) removeOldest();
        job.accept();
      },
      take(nowMs) {
        while (jobs.length > 0 && jobs[0].deadlineMs < nowMs) removeOldest();
        return removeOldest();
      },
    };
    // #end
  },

  blocking(capacityBytes: number): Queue {
    // #hole return a queue that applies backpressure under overload
    const jobs: Job[] = [];
    const blocked: Job[] = [];
    let roomBytes = capacityBytes;
    const admit = (): void => {
      while (blocked.length > 0 && blocked[0].bytes <= roomBytes) {
        const [job] = blocked.splice(0, 1);
        jobs.push(job);
        roomBytes -= job.bytes;
        job.accept();
      }
    };
    return {
      offer(job) {
        blocked.push(job);
        admit();
      },
      take() {
        const job = jobs.shift();
        roomBytes += job?.bytes ?? 0;
        admit();
        return job;
      },
    };
    // #end
  },

  retryPolicy(options: RetryOptions): RetryPolicy {
    // #hole return a policy with exponential backoff, jitter and a retry budget
    const { maxAttempts, baseMs, maxMs, burst, requestsPerRetry, random } = options;
    // A token bucket. A request earns one token and a retry costs `requestsPerRetry`, which avoids fractions.
    const maxTokens = burst * requestsPerRetry;
    let tokens = maxTokens;
    return {
      onRequest() {
        tokens = Math.min(tokens + 1, maxTokens);
      },
      onFailure(attempts) {
        if (attempts >= maxAttempts || tokens < requestsPerRetry) return null;
        tokens -= requestsPerRetry;
        return random() * Math.min(maxMs, baseMs * 2 ** (attempts - 1));
      },
    };
    // #end
  },
};
