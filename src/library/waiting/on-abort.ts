/**
 * Lets any number of calls share an AbortSignal through one event listener. `addEventListener` compares a new listener
 * with all earlier ones, so a listener for each call would take quadratic time.
 */

import events from 'node:events';

const callbacksOf = new WeakMap<AbortSignal, Set<() => void>>();

function callAll(this: AbortSignal): void {
  for (const callback of callbacksOf.get(this) ?? []) callback();
}

/** Calls `callback`, which must not throw, when `signal` aborts. Returns the function that unsubscribes. */
export function onAbort(signal: AbortSignal | undefined, callback: () => void): () => void {
  if (!signal) return () => {};
  const callbacks = callbacksOf.get(signal) ?? new Set();
  if (callbacks.size === 0) {
    callbacksOf.set(signal, callbacks);
    // Since Node.js 20.5; another listener's stopImmediatePropagation() does not affect it.
    if (events.addAbortListener) events.addAbortListener(signal, callAll);
    else signal.addEventListener('abort', callAll);
  }
  callbacks.add(callback);
  return () => {
    callbacks.delete(callback);
    if (callbacks.size === 0) signal.removeEventListener('abort', callAll);
  };
}
