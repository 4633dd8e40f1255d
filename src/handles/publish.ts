/**
 * Some algorithms publish several changes at once. What they withhold must be visible before this thread waits for others,
 * and before it tells them to go on.
 */
import { perThread } from './host.ts';

/** What this thread has not published yet. */
const unpublished = perThread('unpublished', () => new Set<() => void>());

/** Calls `show` once, as soon as this thread waits or has nothing else to do. */
export function publishLater(show: () => void): void {
  if (unpublished.size === 0) void Promise.resolve().then(publish); // fake timers replace queueMicrotask
  unpublished.add(show);
}

/** Publishes what this thread withholds. */
export function publish(): void {
  if (unpublished.size === 0) return; // the usual case, without an iterator
  for (const show of unpublished) show();
  unpublished.clear();
}
