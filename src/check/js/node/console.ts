/** The `console` of a simulated thread. It formats nothing unless the thread's parent reads the output. */

import { Console as RealConsole } from 'node:console';
import { format } from 'node:util';
import { privateText, reason } from '../../../io/reason.ts';
import { withoutInstrumentation } from '../rewrite.ts';
import { perThread, running } from '../running.ts';
import { outputSinks, threadProcess } from './process.ts';

const SILENT = Object.fromEntries(Object.keys(console).map((name) => [name, (): void => {}]));

class Console extends RealConsole {
  override assert = assert;
}

const logged = perThread(() => ({ error: [] as unknown[] }));

export const threadConsole: () => object = perThread(() => {
  const error = (...args: unknown[]): void => {
    logged().error = args;
  };
  if (outputSinks().size === 0) return { ...SILENT, Console, error, assert };
  const { stdout, stderr } = threadProcess();
  // The timers of a real console read the real clock.
  const { time, timeLog, timeEnd } = SILENT;
  return {
    ...SILENT,
    ...new Console({ stdout, stderr, ignoreErrors: false }),
    Console,
    time,
    timeLog,
    timeEnd,
  };
});

/** Node.js would only print the message, so no `catch` or handler may hide the failure. */
function assert(condition: unknown, ...args: unknown[]): void {
  if (condition) return;
  const message = args.length === 0 ? '' : `: ${withoutInstrumentation(format(...args))}`;
  running().perform({ kind: 'fail', detail: reason`fails console.assert()${privateText(message)}` });
}

/** A sentence to append to a failure, or ''. Programs often log an error and then exit. */
export function lastLoggedError(): string {
  const args = logged().error.map((one) => (one instanceof Error ? String(one) : one));
  return args.length === 0 ? '' : ` It has logged: ${withoutInstrumentation(format(...args))}`;
}
