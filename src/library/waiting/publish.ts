/**
 * Some algorithms publish several changes at once. What they withhold must be visible before this thread waits for others,
 * and before it tells them to go on.
 */
import { perThread } from '../threads/host.ts';

/** What this thread has not published yet. */
const unpublished = perThread('unpublished', () => new Set<() => void>());
/** A thread that never yields must not collect a microtask for each wait. */
let isScheduled = false;

/** Calls `show` once, as soon as this thread waits or has nothing else to do. */
export function publishLater(show: () => void): void {
  unpublished.add(show);
  if (isScheduled) return;
  isScheduled = true;
  // Not queueMicrotask, which fake timers replace.
  void Promise.resolve().then(() => {
    isScheduled = false;
    publish();
  });
}

/** Publishes what this thread withholds. */
export function publish(): void {
  if (unpublished.size === 0) return; // the usual case, without an iterator
  for (const show of unpublished) show();
  unpublished.clear();
}
