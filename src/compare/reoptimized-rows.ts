/**
 * In 0.11.0 and 0.12.0, the loop around a user's function was optimized only once, so a row that deoptimized it stayed slow.
 * Other rows have the same time in today's loop, and their baselines stay valid.
 */
import type { Cell } from '../results/format/schema.ts';

/** The hashes of bench/adapters/repeat.ts. After a change that shifts no time, code-hash.ts keeps the second. */
const OPTIMIZING_ONCE = '24c25cf21040b5e2';
const OPTIMIZING_AGAIN = 'c6192922d44acc8d';

/** Those versions left the loop to V8 if the calls were shorter. */
const MIN_FORCED_CALL_NS = 2000;

/** Returns one hash for both versions of the loop. */
export function equivalentLoop(hash: string | undefined): string | undefined {
  return hash === OPTIMIZING_ONCE ? OPTIMIZING_AGAIN : hash;
}

/** Returns whether optimizing again can explain a difference between these runs of one case. */
export function differInOptimization(cells: readonly Cell[]): boolean {
  const { earlier = [], later = [] } = Object.groupBy(cells, ({ usedCode }) =>
    usedCode?.scenario === OPTIMIZING_ONCE ? 'earlier' : 'later',
  );
  if (earlier.length === 0 || later.length === 0) return false;
  if (later.some(({ trials }) => trials.some(({ figures }) => figures?.reoptimized))) return true;
  // Only a later run of the same code shows that the earlier one stayed optimized.
  const unaffected = new Set(later.map(({ subjectHash }) => subjectHash));
  return earlier.some((cell) => !unaffected.has(cell.subjectHash) && hasLongCalls(cell));
}

function hasLongCalls({ trials }: Cell): boolean {
  return trials.some(({ durationNs, perThread }) =>
    perThread.some(({ ops, calls = ops }) => calls > 0 && durationNs / calls > MIN_FORCED_CALL_NS),
  );
}
