/**
 * Node.js ends a thread whose native promise is rejected without a handler. A promise library such as Bluebird only emits the
 * same event, and prints a trace for every call. Its work has failed all the same, so its thread ends too.
 */
import { setImmediate as immediate, realTimers } from '../../src/lab/harness/real-clock.ts';

/** Libraries report a rejection within a millisecond. */
const REPORT_MS = 2;

/** Call it after the user's file has loaded. */
export async function failOnRejections(): Promise<void> {
  // What the file has rejected while loading is not the work of a row.
  await new Promise((resolve) => realTimers.setTimeout(resolve, REPORT_MS));
  // A thread may turn its event loop only once, with an immediate. The timers run in that turn only if it begins after another.
  await immediate();
  process.on('unhandledRejection', (reason) => {
    // The file's own listener may accept rejections.
    if (process.listenerCount('unhandledRejection') > 1) return;
    // The library would catch what its listener throws.
    queueMicrotask(() => {
      throw reason;
    });
  });
}
