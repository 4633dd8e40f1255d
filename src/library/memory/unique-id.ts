import { getEnvironmentData, setEnvironmentData, threadId } from 'node:worker_threads';

/**
 * All copies of this package in a thread must share one counter. Environment data belongs to the thread, whereas jest gives
 * each test file its own globals and its own `process`. A worker starts at its parent's count, which does no harm.
 */
const MADE = 'crosscore.made';

/** Returns a number that is unique in this process. */
export function uniqueId(): number {
  const made = (getEnvironmentData(MADE) as number | undefined) ?? 0;
  setEnvironmentData(MADE, made + 1);
  return threadId * 2 ** 32 + made;
}
