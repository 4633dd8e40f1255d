/**
 * Node.js exits with code 0 if a call such as `main()`, which the program does not await, hangs. But a loop that serves
 * messages also stays pending, so a call is stuck only if it settles in another run.
 */
import { inspect, types } from 'node:util';
import { perThread, running } from '../running.ts';

const promises = perThread((): Promise<unknown>[] => []);

export function noteTopLevelCall(result: unknown): void {
  if (types.isPromise(result)) promises().push(result);
}

/** Call it when the program's event loop is empty. */
export function isCallStuck(): boolean {
  if (promises().length === 0) return false;
  const thread = running();
  const isAnyPending = promises().some(isPending);
  if (isAnyPending)
    thread.machine.untried.add(
      'the rest of an async call at the top level, which is pending at each exit (await it if it must end)',
    );
  else thread.needs('calls');
  return isAnyPending && thread.has('calls');
}

/** A `then` would mark a rejection as handled. */
function isPending(promise: Promise<unknown>): boolean {
  return /^[^{]*\{\s+<pending>/.test(inspect(promise, { depth: 0, colors: false, customInspect: false }));
}
