/**
 * The system calls that set and query the NUMA node of memory. The C library has no functions for mbind and move_pages,
 * so they go through `syscall`, by number. Measured threads load this, so it imports built-in modules only and loads
 * koffi on the first call. Calls must be synchronous: asynchronous ones run on another thread.
 */

import { getSystemErrorMap } from 'node:util';
import { withKoffi } from '../koffi.ts';
import { systemPageBytes } from './page-size.ts';

export type View = Uint8Array | Int32Array;

/** Each call returns 0 or the kernel's error number. Tests may pass fakes. */
export interface MemoryCalls {
  /** The kernel's page size: 4,096 bytes on x64, up to 65,536 on arm64. */
  readonly pageBytes: number;
  /** The virtual address of the view's first byte. */
  readonly address: (view: View) => bigint;
  /** Fills `status` with the node of the page at each address, or a negative error number. Moves nothing. */
  readonly queryPages: (addresses: BigUint64Array, status: Int32Array) => number;
  /** mbind: the pages of the range come from the nodes whose bits are set. Those that are elsewhere migrate. */
  readonly bind: (address: bigint, bytes: number, policy: number, nodes: BigUint64Array) => number;
  readonly advise: (address: bigint, bytes: number, advice: number) => number;
}

/** Policies of mbind (linux/mempolicy.h). */
export const MPOL_PREFERRED = 1;
export const MPOL_BIND = 2;
export const MPOL_INTERLEAVE = 3;
const MPOL_MF_MOVE = 2;

/** Advice on transparent huge pages (asm-generic/mman-common.h). */
export const MADV_HUGEPAGE = 14;
export const MADV_NOHUGEPAGE = 15;

const EPERM = 1;
export const ENOENT = 2;
export const EFAULT = 14;
export const EINVAL = 22;
const ENOSYS = 38;

/** System call numbers (asm/unistd_64.h; arm64 uses the generic ones). */
const NUMBERS: Readonly<Record<string, { readonly mbind: number; readonly movePages: number }>> = {
  x64: { mbind: 237, movePages: 279 },
  arm64: { mbind: 235, movePages: 239 },
};

let loaded: MemoryCalls | string | undefined;

/** The calls, or why there are none, in one sentence; loaded once per thread. Never throws. */
export function memoryCalls(): MemoryCalls | string {
  loaded ??= load();
  return loaded;
}

/**
 * What a container needs for a call that the default seccomp profiles of Docker and Podman forbid. They allow mbind with
 * a capability, but never move_pages.
 */
const CONTAINER_NEEDS: Readonly<Record<string, string>> = {
  mbind: 'the capability SYS_NICE (--cap-add SYS_NICE)',
  move_pages: 'a seccomp profile that allows it (--security-opt seccomp=unconfined)',
};

/** Why a call failed, as a sentence: "The kernel refused mbind: EPERM, operation not permitted; …." */
export function refusal(call: string, errno: number): string {
  const [name, meaning] = getSystemErrorMap().get(-errno) ?? [`error ${errno}`, 'unknown error'];
  const needed = CONTAINER_NEEDS[call];
  const hint = {
    [EPERM]: needed && `; a container needs ${needed}`,
    [ENOSYS]: '; the kernel lacks the call, or a sandbox blocks it',
  }[errno];
  return `The kernel refused ${call}: ${name}, ${meaning}${hint ?? ''}.`;
}

function load(): MemoryCalls | string {
  const { platform, arch } = process;
  const numbers = NUMBERS[arch];
  if (platform !== 'linux' || numbers === undefined)
    return `Memory placement works on Linux on x64 and arm64 only, not on ${platform} on ${arch}.`;
  return withKoffi((koffi): MemoryCalls => {
    // null: the running program's symbols, which include the C library's (glibc or musl).
    const program = koffi.load(null);
    const movePages = program.func(
      'long syscall(long number, long pid, unsigned long count, const uint64_t *pages, const int *nodes, int *status, long flags)',
    );
    const mbind = program.func(
      'long syscall(long number, uint64_t address, unsigned long bytes, long policy, const uint64_t *nodes, unsigned long maxNode, unsigned long flags)',
    );
    const madvise = program.func('int madvise(uint64_t address, size_t bytes, int advice)');
    const errnoOf = (result: number) => (result < 0 ? koffi.errno() : 0);
    return {
      pageBytes: systemPageBytes()!,
      address: (view) => koffi.address(view),
      // 0: this process. null: no target nodes, so the call only reports and moves nothing.
      queryPages: (addresses, status) =>
        errnoOf(movePages(numbers.movePages, 0, addresses.length, addresses, null, status, 0)),
      // maxNode is the number of bits plus one: the kernel subtracts one (get_nodes in mm/mempolicy.c).
      bind: (address, bytes, policy, nodes) =>
        errnoOf(mbind(numbers.mbind, address, bytes, policy, nodes, nodes.length * 64 + 1, MPOL_MF_MOVE)),
      advise: (address, bytes, advice) => errnoOf(madvise(address, bytes, advice)),
    };
  });
}
