import { formatList } from '../parse-list.ts';
import type { ThreadAffinity } from '../types.ts';
import type { Libc } from './worker-libc.ts';

/** The C library's affinity calls. */
export type LinuxCalls = Omit<Libc, 'getTime'>;

/** The mask is made of whole 64-bit words. 1,024 CPUs are the usual size; a higher CPU number needs a larger mask. */
const MIN_MASK_WORDS = 16;
const MAX_MASK_WORDS = 1024;

const EPERM = 1;
const EINVAL = 22;

/** `sched_setaffinity`, verified by `sched_getaffinity` and `sched_getcpu`. They also work where /proc may not be read. */
export function linuxAffinity({ setAffinity, getAffinity, getCpu, errno }: LinuxCalls): ThreadAffinity {
  const allow = (cpus: readonly number[]): boolean => {
    const mask = new BigUint64Array(Math.max(MIN_MASK_WORDS, (Math.max(...cpus) >> 6) + 1));
    for (const cpu of cpus) mask[cpu >> 6] |= 1n << BigInt(cpu & 63);
    // 0 names the calling thread, not the process.
    return setAffinity(0, mask.byteLength, mask) === 0;
  };
  const allowed = (): number[] | undefined => {
    // The call fails if the mask is smaller than the kernel's.
    for (let words = MIN_MASK_WORDS; words <= MAX_MASK_WORDS; words *= 2) {
      const mask = new BigUint64Array(words);
      if (getAffinity(0, mask.byteLength, mask) === 0) return cpusOf(mask);
    }
    return undefined;
  };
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
    allow,
    save() {
      const saved = allowed();
      return () => void (saved && allow(saved));
    },
    verify(cpu) {
      const cpus = allowed();
      const running = getCpu();
      if (cpus?.length === 1 && cpus[0] === cpu && running === cpu) return null;
      const where = running < 0 ? 'an unknown CPU' : `CPU ${running}`;
      return `Asked for CPU ${cpu}; the mask reads "${cpus ? formatList(cpus) : 'unknown'}" and the thread runs on ${where}.`;
    },
    current() {
      const cpu = getCpu();
      return cpu < 0 ? null : cpu;
    },
  };
}

function cpusOf(mask: BigUint64Array): number[] {
  const cpus: number[] = [];
  for (const [at, word] of mask.entries())
    for (let cpu = 64 * at, rest = word; rest !== 0n; cpu++, rest >>= 1n) if (rest & 1n) cpus.push(cpu);
  return cpus;
}

/** @throws Error if koffi cannot find the calls. */
export function loadLinux(koffi: typeof import('koffi')): ThreadAffinity {
  // null: the symbols of the running program, which include the C library's (glibc or musl).
  const program = koffi.load(null);
  return linuxAffinity({
    setAffinity: program.func(
      'int sched_setaffinity(int pid, size_t size, const uint64_t *mask)',
    ) as LinuxCalls['setAffinity'],
    getAffinity: program.func(
      'int sched_getaffinity(int pid, size_t size, _Out_ uint64_t *mask)',
    ) as LinuxCalls['getAffinity'],
    getCpu: program.func('int sched_getcpu()') as LinuxCalls['getCpu'],
    errno: () => koffi.errno(),
  });
}
