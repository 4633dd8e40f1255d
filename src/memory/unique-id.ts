import { threadId } from 'node:worker_threads';

/** Kept on `process`: a thread may load several copies of this package, and each can open the others' handles. */
const MADE = Symbol.for('crosscore.made');
const counts = process as { [MADE]?: number };

/** Returns a number that is unique in this process. */
export function uniqueId(): number {
  const made = counts[MADE] ?? 0;
  counts[MADE] = made + 1;
  return threadId * 2 ** 32 + made;
}
