/**
 * Pins the calling thread. Workers import this first, so it imports built-in modules only and loads koffi on the first
 * call. Calls must be synchronous: koffi runs asynchronous ones on its own threads and would pin the wrong one.
 */

import { withKoffi } from './koffi.ts';
import { linuxAffinity, loadLinux } from './threads/affinity-linux.ts';
import { loadWindows } from './threads/affinity-windows.ts';
import { workerLibc } from './threads/worker-libc.ts';
import type { ThreadAffinity } from './types.ts';

/** The outcome of a request to pin. */
export interface PinOutcome {
  /** The OS accepted the request. */
  readonly pinned: boolean;
  /** The thread's mask holds only this CPU, and the thread runs on it. */
  readonly verified: boolean;
  /** Why `pinned` or `verified` is false, in one sentence; otherwise `null`. */
  readonly reason: string | null;
}

let loaded: ThreadAffinity | string | undefined;

/**
 * Pins the calling thread to one CPU and verifies it; may be repeated with other CPUs, about 60 µs each time. Other
 * threads keep their masks; on Linux, threads that this one creates later inherit its mask. Linux and Windows only. On other
 * systems, or if the call fails, the outcome holds the reason and the mask stays as it was. Never throws.
 *
 * @param cpu - the kernel's number; on Windows 64 times the processor group plus the number within the group.
 */
export function pinThisThread(cpu: number): PinOutcome {
  const refused = (reason: string): PinOutcome => ({ pinned: false, verified: false, reason });
  if (!Number.isInteger(cpu) || cpu < 0 || cpu > 65_535)
    return refused(`Expected a CPU number from 0 to 65535, found ${cpu}.`);
  const affinity = threadAffinity();
  if (typeof affinity === 'string') return refused(affinity);
  const refusal = affinity.set(cpu);
  if (refusal !== null) return refused(refusal);
  const reason = affinity.verify(cpu);
  return { pinned: true, verified: reason === null, reason };
}

/**
 * Checks that the calling thread is pinned to this CPU and runs on it: `null`, or a sentence that says what differs.
 * Costs about 20 µs, so call it before and after a trial, not in the timed part. Never throws.
 */
export function verifyPinned(cpu: number): string | null {
  const affinity = threadAffinity();
  return typeof affinity === 'string' ? affinity : affinity.verify(cpu);
}

/** Whether the OS has a call that pins a thread, and koffi can make it. */
export function canPin(): boolean {
  return typeof threadAffinity() !== 'string';
}

/** The CPU that the calling thread runs on now; `null` if unknown. */
export function currentCpu(): number | null {
  const affinity = threadAffinity();
  return typeof affinity === 'string' ? null : affinity.current();
}

/** The OS's calls, or why there are none; loaded once per thread. */
export function threadAffinity(): ThreadAffinity | string {
  loaded ??= load();
  return loaded;
}

function load(): ThreadAffinity | string {
  const { platform } = process;
  if (platform === 'darwin') return 'macOS has no thread affinity.';
  if (platform !== 'linux' && platform !== 'win32')
    return `Pinning works on Linux and Windows only, not on ${platform}.`;
  const libc = workerLibc();
  return libc ? linuxAffinity(libc) : withKoffi(platform === 'linux' ? loadLinux : loadWindows);
}
