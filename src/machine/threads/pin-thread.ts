/** Pinning for users' programs. The threads of a pinned team or pool import only this module. */
import { access } from 'node:fs';
import { pinThisThread, threadAffinity } from '../affinity.ts';

export interface PinnedThread {
  /** Whether the thread now runs on that CPU only. */
  readonly pinned: boolean;
  /** Why not, or `null`. */
  readonly reason: string | null;
  /** Undoes this call. */
  unpin(): void;
}

/** The calls that are in effect, the latest last. */
const pins: { readonly cpu: number }[] = [];
let restore: (() => void) | undefined;

/** Pins the calling thread to a CPU. On Linux, the threads and processes that it starts afterwards inherit that one CPU. */
export function pinThread(cpu: number): PinnedThread {
  const affinity = threadAffinity();
  if (pins.length === 0 && typeof affinity !== 'string') {
    access(process.execPath, () => {}); // starts libuv's thread pool, which must not inherit it
    restore = affinity.save();
  }
  const { pinned, verified, reason } = pinThisThread(cpu);
  const pin = { cpu };
  if (pinned) pins.push(pin);
  const unpin = (): void => {
    if (!pins.includes(pin)) return;
    pins.splice(pins.indexOf(pin), 1);
    if (pins.length > 0) pinThisThread(pins[pins.length - 1].cpu);
    else restore?.();
  };
  return { pinned: verified, reason, unpin };
}
