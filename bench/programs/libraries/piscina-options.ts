import { FixedQueue, type Piscina } from 'piscina';

/** Piscina's options for short tasks that compute: a thread finds its next task already posted, and nothing is timed. */
export function tuned(threads: number): ConstructorParameters<typeof Piscina>[0] {
  return {
    minThreads: threads,
    maxThreads: threads,
    concurrentTasksPerWorker: 4,
    taskQueue: new FixedQueue(),
    recordTiming: false,
  };
}
