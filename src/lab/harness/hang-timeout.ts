/** When a thread of a cell counts as hanging. The timeout adapts to the machine, by the time that its threads took to start. */

/** Time to reach the start line, or to return after STOP, on a machine of usual speed. Preemption takes far less. */
const BASE_MS = 5_000;

/** Added per MiB of the subject's words, for setting them up. */
const SETUP_MS_PER_MIB = 50;

/** Threads usually start in about 50 ms. If they take n times as long as this, the timeout is n times as long. */
const SLOW_START_MS = 250;
const MAX_SLOWDOWN = 24;

/** The timeout for starting, during which no code of a subject or scenario runs. */
export const MAX_START_MS = MAX_SLOWDOWN * BASE_MS;

/** @param startMs - the time until all threads of the cell had loaded the worker's modules. */
export function hangTimeoutMs(startMs: number, mebibytes: number): number {
  const slowdown = Math.min(MAX_SLOWDOWN, Math.max(1, Math.ceil(startMs / SLOW_START_MS)));
  return slowdown * (BASE_MS + SETUP_MS_PER_MIB * Math.floor(mebibytes));
}
