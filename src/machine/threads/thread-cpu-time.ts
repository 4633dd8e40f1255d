/** Measured threads load this, so it imports built-in modules only. */
import { withKoffi } from '../koffi.ts';
import { type Libc, workerLibc } from './worker-libc.ts';

/** linux/time.h */
const CLOCK_THREAD_CPUTIME_ID = 3;

export type GetTime = Libc['getTime'];

/**
 * Returns a clock of the nanoseconds that the calling thread has spent on a CPU; `null`: unknown. A read takes a few
 * microseconds.
 *
 * On Linux it is exact. The kernel's other counters, /proc/thread-self/schedstat and getrusage, can be a scheduler tick
 * old, so getrusage is used only where clock_gettime cannot be called. Windows charges each 15.6 ms to the thread that runs at
 * their end, which says nothing about a trial of 50 ms.
 *
 * @param getTime - `null`: cannot be called.
 */
export function openThreadClock(getTime: GetTime | null = findGetTime()): () => number | null {
  const time = new BigInt64Array(2);
  return () =>
    getTime?.(CLOCK_THREAD_CPUTIME_ID, time) === 0 ? Number(time[0]) * 1e9 + Number(time[1]) : threadUsageNs();
}

/** Returns clock_gettime, or `null` if it cannot be called. */
export function findGetTime(): GetTime | null {
  return workerLibc()?.getTime ?? loadGetTime();
}

function loadGetTime(): GetTime | null {
  if (process.platform !== 'linux') return null;
  const getTime = withKoffi((koffi) => {
    if (koffi.sizeof('long') !== 8) return null; // 32-bit systems have a smaller timespec
    // null: the running program's symbols, which include the C library's (glibc or musl).
    return koffi.load(null).func('int clock_gettime(int clock, int64_t *time)') as GetTime;
  });
  return typeof getTime === 'string' ? null : getTime;
}

/** Missing in older versions of Node. */
function threadUsageNs(): number | null {
  const usage = process.platform === 'win32' ? undefined : process.threadCpuUsage?.();
  return usage ? (usage.user + usage.system) * 1_000 : null;
}
