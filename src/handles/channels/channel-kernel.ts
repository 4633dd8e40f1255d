/**
 * The atomic operations on the control block that every send and receive makes. In the kernel dialect, and compiled into
 * src/handles/compiled.ts: see algorithm.ts for the reason.
 */
import type { i32, Words } from '../../contract.ts';
import { HALF_EMPTY, READY, ROOM } from '../control.ts';
import { beginPush, clearMark } from '../queues/in-flight.ts';
import { isAwaited } from '../waiting/event.ts';

/** Whether the channel is open. In either case, call `endSend` afterwards. */
export function beginSend(control: Words, mark: i32): boolean {
  return beginPush(control, mark);
}

/** Returns whether a receiver waits. */
export function endSend(control: Words, mark: i32): boolean {
  clearMark(control, mark);
  return isAwaited(control, READY);
}

export function isRoomAwaited(control: Words): boolean {
  return isAwaited(control, ROOM) || isAwaited(control, HALF_EMPTY);
}
