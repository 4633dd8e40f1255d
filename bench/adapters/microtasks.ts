/** A finished call may leave ticks and microtasks that its caller cannot await, as a stream does. They are part of its cost. */

/** A user's file may install a fake one. */
const { nextTick } = process;

/** A tick that is queued from a microtask runs after all other microtasks, including those that they queue. */
export function runMicrotasks(): Promise<void> {
  return Promise.resolve().then(() => new Promise((resolve) => nextTick(resolve)));
}
