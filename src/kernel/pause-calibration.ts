/**
 * Gives a WebAssembly pause the same time on every processor. It is a chain of loads (src/atomics/pause.wasm.ts), and backoffs
 * and spin limits count pauses, so with a fixed number of loads a lab would measure other delays on each machine.
 */

/** What the fixed number of loads takes on the gallery's Xeon. */
export const CALIBRATED_PAUSE_NS = 116;

/** What a kernel exports if it was built with `calibratesPause`, and pauses. */
export interface PauseExports {
  /** Each instance has its own, so threads on unequal cores can differ. */
  readonly pauseLoads: { value: number };
  pauseProbe(pauses: number): void;
}

/** A probe takes about 7 µs. Its pauses are consecutive, as in a backoff, because a large core overlaps them. */
const PROBE_PAUSES = 64;
const PROBES = 4;

const TOLERANCE = 0.03;
const MAX_CORRECTIONS = 8;

/**
 * Corrects the number of loads for this thread's core at its present speed, which takes about 40 µs if the number still fits.
 * Call it in every trial: clock frequencies change, threads move, and the first calls run unoptimized code.
 *
 * @param nowNs - the low 32 bits of a monotonic clock.
 * @returns the time of a pause, or `undefined` if the clock is too coarse to tell.
 */
export function calibratePause(kernel: PauseExports, nowNs: () => number): number | undefined {
  const { pauseLoads } = kernel;
  const overheadNs = shortestProbeNs(kernel, 0, nowNs);
  for (let corrections = 0; ; corrections++) {
    const pauseNs = (shortestProbeNs(kernel, PROBE_PAUSES, nowNs) - overheadNs) / PROBE_PAUSES;
    if (pauseNs <= 0) return undefined;
    const factor = CALIBRATED_PAUSE_NS / pauseNs;
    // Longer chains overlap less, so the time can grow with the square of the loads. A full step would then oscillate.
    const loads = Math.max(1, Math.round(pauseLoads.value * Math.sqrt(factor)));
    const isSettled = Math.abs(factor - 1) <= TOLERANCE || loads === pauseLoads.value;
    if (isSettled || corrections === MAX_CORRECTIONS) return pauseNs;
    pauseLoads.value = loads;
  }
}

/** The shortest counts, since interruptions only add time. */
function shortestProbeNs(kernel: PauseExports, pauses: number, nowNs: () => number): number {
  let shortestNs = Number.POSITIVE_INFINITY;
  for (let probe = 0; probe < PROBES; probe++) {
    const startNs = nowNs();
    kernel.pauseProbe(pauses);
    shortestNs = Math.min(shortestNs, (nowNs() - startNs) >>> 0);
  }
  return shortestNs;
}
