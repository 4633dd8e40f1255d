/** Finds where async functions are suspended. For each `await`, V8 creates a promise that it reports to promise hooks. */
import { promiseHooks } from 'node:v8';

interface PendingAwaits {
  /** Lines of stack traces, the newest first. For a `then`, the line is that of the built-in function. */
  frames(): string[];
  stop(): void;
}

export function pendingAwaits(): PendingAwaits {
  const pending = new Map<Promise<unknown>, string>();
  const remove = (promise: Promise<unknown>): void => void pending.delete(promise);
  function init(promise: Promise<unknown>, parent: Promise<unknown> | undefined): void {
    if (!parent) return;
    const trace = { stack: '' };
    Error.captureStackTrace(trace, init);
    const frames = String(trace.stack).split('\n').slice(1);
    pending.set(promise, frames.find((frame) => !frame.includes('node:internal/promise_hooks')) ?? '');
  }
  const stop = promiseHooks.createHook({ init, before: remove, settled: remove });
  return { frames: () => [...new Set(pending.values())].reverse(), stop: () => stop() };
}
