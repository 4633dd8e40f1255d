/** What the objects need from Node.js, in forms that work under fake timers and with several copies of the package. */
import { performance } from 'node:perf_hooks';
import { LAYOUT_VERSION } from '../control.ts';

/** Monotonic milliseconds, the same in all threads. Fake timers replace `performance.now` and `hrtime`, but not this. */
export function nowMs(): number {
  return process.uptime() * 1000;
}

/** The milliseconds that this thread's event loop has spent waiting for events. Fake timers replace only the global `performance`. */
export function idleMs(): number {
  return performance.nodeTiming?.idleTime ?? 0; // A program's tests may mock the module with `now` alone.
}

/** Per-thread state that all copies of the package with this memory layout share. */
export function perThread<T>(name: string, create: () => T): T {
  return acrossVersions(`${LAYOUT_VERSION}.${name}`, create);
}

/** Per-thread state that all copies of the package share, whatever their layout. */
export function acrossVersions<T>(name: string, create: () => T): T {
  const key = Symbol.for(`crosscore.${name}`);
  const store = process as unknown as Record<symbol, T>;
  store[key] ??= create();
  return store[key];
}
