/** V8 can keep code in a slow tier for seconds, at a steady speed that no warm-up can tell from the final one. */
import { setFlagsFromString } from 'node:v8';

/**
 * A loop that Maglev inlines runs in that middle tier until its caller has made about 15,000 calls. Without inlining, the
 * loop reaches TurboFan by its own iterations. TurboFan still inlines.
 */
export const INLINING_FLAGS: readonly string[] = ['--no-maglev-inlining'];

/**
 * For a user's functions, whose calls may take milliseconds. If a loop gets on-stack replacement (OSR) in its first call,
 * V8 drops the request to optimize the whole function, and runs the slower OSR code for hundreds of calls.
 * `--no-maglev-osr` would also prevent that, but V8 aborts if it is set while such code exists.
 */
export const OSR_FLAGS: readonly string[] = ['--no-concurrent-osr', '--minimum-invocations-before-optimization=0'];

/** They apply to the whole process, since a worker takes no V8 flags of its own. */
export function setV8Flags(flags: readonly string[]): void {
  for (const flag of flags) setFlagsFromString(flag);
}
