/** Creating an object, such as a web stream, may queue a microtask that its caller cannot await. That is part of the call's cost. */

/** A user's file may install a fake one. */
const { nextTick } = process;

/** The microtasks of a function that returns no object are work that it has only started. An array may hold their promises. */
export function mayLeaveMicrotasks(result: unknown): boolean {
  return typeof result === 'object' && result !== null && !Array.isArray(result);
}

/** A tick that is queued from a microtask runs after all other microtasks, including those that they queue. */
export function runMicrotasks(): Promise<void> {
  return Promise.resolve().then(() => new Promise((resolve) => nextTick(resolve)));
}
