/** The simulated thread whose code runs now. There is at most one, so the simulated host needs no instance for each. */
import type { Execution } from './execution.ts';

let execution: Execution;

export function running(): Execution {
  return execution;
}

export function setRunning(next: Execution): void {
  execution = next;
}

/** Thread-local state: returns a function that gets the running thread's value, which is created on first use. */
export function perThread<T>(create: () => T): () => T {
  return () => {
    const { locals } = execution;
    if (!locals.has(create)) locals.set(create, create());
    return locals.get(create) as T;
  };
}
