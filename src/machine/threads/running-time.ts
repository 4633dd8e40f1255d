/**
 * Returns a clock of the milliseconds that this process has been running. The caller must read it every few
 * milliseconds: a longer gap means that the whole process was stopped (Ctrl-Z, a debugger, a frozen container), so a
 * gap counts as at most `mostPerLookMs`.
 */
export function runningTime(mostPerLookMs: number): () => number {
  let ranMs = 0;
  let lookedAt = performance.now();
  return () => {
    const now = performance.now();
    ranMs += Math.min(now - lookedAt, mostPerLookMs);
    lookedAt = now;
    return ranMs;
  };
}
