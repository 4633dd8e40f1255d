/** Measured threads load this, so it imports built-in modules only. */
import { createRequire } from 'node:module';
import { isMainThread } from 'node:worker_threads';
import { LIBC_FLAG } from './threads/worker-libc.ts';

export type Koffi = typeof import('koffi');

const FAILED = 'koffi, the library that makes the system call, failed to load';

/** koffi never frees a thread's stack and heap, which by default take 3 MiB. Our calls need little of either. */
const SMALL_MEMORY = { sync_stack_size: 128 * 1024, sync_heap_size: 16 * 1024 };
let shouldShrink = !isMainThread && process.execArgv.includes(LIBC_FLAG);

/** What `bind` makes of koffi, or a sentence that says why koffi or one of the calls is missing. */
export function withKoffi<T>(bind: (koffi: Koffi) => T): T | string {
  try {
    const koffi = createRequire(import.meta.url)('koffi') as Koffi;
    if (shouldShrink) {
      shouldShrink = false;
      koffi.config(SMALL_MEMORY);
    }
    return bind(koffi);
  } catch (error) {
    return `${FAILED}: ${(error as Error).message.split('\n')[0].replace(/\.?$/, '.')}`;
  }
}

/** The command that removes this reason for a failure, if it is a missing koffi. */
export function koffiCure(reason: string): string | null {
  return reason.includes(FAILED) ? 'npm install --include=optional' : null;
}
