/** A request to other code, and its reply. */
import type { i32, SubjectSpec, Words } from './subject.ts';

/**
 * A way to have a number increased by 1: `bench/peers`, kind `call`. The work is the same everywhere; subjects differ in
 * how far away it is done. JavaScript only. A subject has `callNested`, or `request` and `settled`.
 */
export interface CallSpec extends SubjectSpec {
  readonly kind: 'call';
  /** Where the called code runs. `socket`: in another event loop, reached only through the kernel's network stack. */
  readonly callee: 'same-thread' | 'other-thread' | 'new-thread' | 'socket';
  /** A request is a loop of `value` steps of work, which its threads divide. */
  readonly runsLoops?: true;
  /**
   * Size in words. Subjects that keep no shared state have one line, which identifies the instance. Its first word is the
   * steps of work (src/atomics/work.ts) that a thread pool does for each request.
   */
  sizeWords(): i32;
  /**
   * Makes `calls` calls, one inside the other, each of which adds 1, and returns `value` + `calls`. A single call would
   * be inlined, and cost nothing.
   */
  callNested?(words: Words, self: i32, value: i32, calls: i32): i32;
  /** Resolves to `value` + 1. Rejects if no reply can come any more. One request at a time, except to a thread pool. */
  request?(words: Words, self: i32, value: i32): Promise<i32>;
  /** Resolves to the steps of work that take `ns` nanoseconds on the fastest of its threads. Absent: only the caller calibrates. */
  calibrate?(words: Words, ns: i32): Promise<i32>;
  /** Resolves when the last request has left nothing running, such as a thread on its way out. Not measured. */
  settled?(words: Words, self: i32): Promise<void>;
}
