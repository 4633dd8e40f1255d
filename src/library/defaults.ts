import { availableCpus } from './threads/pinning.ts';

/** The algorithm that each object runs without the option `algorithm`. The labs' advice prefers these in a tie. */
export const DEFAULT_ALGORITHMS = {
  ring: 'spsc-cached',
  /** With several producers or consumers. */
  sharedRing: 'mpmc-vyukov',
  mutex: 'futex',
  counter: 'per-thread',
} as const;

let threads: number | undefined;

/** How many threads may use a mutex or a counter: enough for the main thread and a default pool with its replacements. */
export function defaultThreads(): number {
  threads ??= Math.max(64, 4 * availableCpus());
  return threads;
}
