/** An episode of the soak test: a few threads use new objects for some milliseconds, and one of them may be killed. */
import type { AwaitOptions } from '../../../src/library/index.ts';
import type { Random } from '../../../src/stats/random.ts';

export const THREADS = 4;

/** What a thread needs to take part. If it is killed, a new thread takes the same part. */
export interface Part {
  /** From 0 to THREADS - 1. */
  readonly self: number;
  /** The part whose thread will be killed, or -1. */
  readonly victim: number;
  readonly isReplacement: boolean;
  readonly random: Random;
}

export interface Episode<S extends object> {
  /** On the main thread. `S` is sent to the threads, which open its fields. */
  create(random: Random, victim: number): S;
  run(shared: S, part: Part): Promise<void>;
  /** On the main thread. The victim is not killed before this is true. */
  mayKill?(shared: S): boolean;
  /** On the main thread, at a random moment. */
  disturb?(shared: S): void;
  /** On the main thread, once all parts have ended. */
  verify?(shared: S, victim: number): void;
}

export const sharedInts = (length: number): Int32Array => new Int32Array(new SharedArrayBuffer(4 * length));

export const oneOf = <T>(random: Random, choices: readonly T[]): T => choices[random.below(choices.length)];

/** Half of the calls have no timeout, so that a lost wake-up is a hang. */
export const anyTimeout = (random: Random): number | undefined => oneOf(random, [undefined, undefined, 0, 0.2]);

/** Half of the calls have no signal. */
export function anyOptions(random: Random): AwaitOptions {
  const abortBy = oneOf(random, [undefined, undefined, undefined, queueMicrotask, setImmediate, setTimeout]);
  if (!abortBy) return {};
  const controller = new AbortController();
  (abortBy as (callback: () => void) => void)(() => controller.abort());
  return { signal: controller.signal };
}

const isCancellation = (error: unknown): boolean => /^(Abort|Timeout)Error$/.test((error as Error).name);

/** For `catch`. */
export function unlessCancelled(error: unknown): undefined {
  if (!isCancellation(error)) throw error;
}
