import { parseList } from '../parse-list.ts';
import type { ThreadAffinity } from '../types.ts';
import { readOwnFile } from './own-thread.ts';
import type { Libc } from './worker-libc.ts';

/** The C library's affinity calls and the kernel's status file, both for the calling thread. */
export interface LinuxCalls extends Omit<Libc, 'getTime'> {
  /** /proc/thread-self/status; `undefined` if it cannot be read. */
  readonly status?: () => string | undefined;
}

/** The mask is made of whole 64-bit words. 1,024 CPUs are the usual size; a higher CPU number needs a larger mask. */
const MIN_MASK_WORDS = 16;

const EPERM = 1;
const EINVAL = 22;

/** `sched_setaffinity`, verified by the mask that the kernel shows and by `sched_getcpu`. */
export function linuxAffinity({
  setAffinity,
  getCpu,
  errno,
  status = () => readOwnFile('status'),
}: LinuxCalls): ThreadAffinity {
  const allow = (cpus: readonly number[]): boolean => {
    const mask = new BigUint64Array(Math.max(MIN_MASK_WORDS, (Math.max(...cpus) >> 6) + 1));
    for (const cpu of cpus) mask[cpu >> 6] |= 1n << BigInt(cpu & 63);
    // 0 names the calling thread, not the process.
    return setAffinity(0, mask.byteLength, mask) === 0;
  };
  const allowedList = (): string | undefined => /^Cpus_allowed_list:\s*(\S+)/m.exec(status() ?? '')?.[1];
  return {
    set(cpu) {
      if (allow([cpu])) return null;
      const code = errno();
      const why = {
        [EINVAL]: 'it does not exist, is offline or is not allowed',
        [EPERM]: 'the process lacks the permission',
      }[code];
      return `The OS refused to pin to CPU ${cpu}: ${why ?? 'the call failed'} (errno ${code}).`;
    },
    save() {
      const saved = allowedList();
      return () => void (saved && allow(parseList(saved)));
    },
    verify(cpu) {
      const list = allowedList();
      const running = getCpu();
      if (list === String(cpu) && running === cpu) return null;
      const where = running < 0 ? 'an unknown CPU' : `CPU ${running}`;
      return `Asked for CPU ${cpu}; the mask reads "${list ?? 'unknown'}" and the thread runs on ${where}.`;
    },
    current() {
      const cpu = getCpu();
      return cpu < 0 ? null : cpu;
    },
  };
}

/** @throws Error if koffi cannot find the calls. */
export function loadLinux(koffi: typeof import('koffi')): ThreadAffinity {
  // null: the symbols of the running program, which include the C library's (glibc or musl).
  const program = koffi.load(null);
  return linuxAffinity({
    setAffinity: program.func(
      'int sched_setaffinity(int pid, size_t size, const uint64_t *mask)',
    ) as LinuxCalls['setAffinity'],
    getCpu: program.func('int sched_getcpu()') as LinuxCalls['getCpu'],
    errno: () => koffi.errno(),
  });
}
