/**
 * Under `chrt -f` or `chrt -r`, spinning threads would starve the thread that ends their trial, V8's compiler, and each
 * other where they share a CPU.
 */
import { withKoffi } from '../koffi.ts';
import { readOwnFile } from './own-thread.ts';

/** linux/sched.h */
const SCHED_FIFO = 1;
const SCHED_RR = 2;
const SCHED_RESET_ON_FORK = 0x4000_0000;

/** Among the fields of /proc/PID/stat that follow the command's name. The policy is the next one. */
const RT_PRIORITY_FIELD = 37;

/**
 * If the calling thread has a real-time priority, keeps new threads and processes from inheriting it.
 *
 * @returns whether it has one, or why they still inherit it.
 */
export function keepRealTimeToThisThread(): boolean | string {
  const fields = readOwnFile('stat')?.split(') ').at(-1)?.split(' ') ?? [];
  const [priority, policy] = fields.slice(RT_PRIORITY_FIELD).map(Number);
  if (policy !== SCHED_FIFO && policy !== SCHED_RR) return false;
  return withKoffi((koffi) => {
    const program = koffi.load(null);
    // musl does not implement sched_setscheduler.
    const setPolicy = program.func('int pthread_setschedparam(uintptr_t thread, int policy, const int *priority)');
    const self = program.func('uintptr_t pthread_self()')();
    const errno = setPolicy(self, policy | SCHED_RESET_ON_FORK, Int32Array.of(priority));
    return errno === 0 || `pthread_setschedparam failed (errno ${errno}).`;
  });
}
