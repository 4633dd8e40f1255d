/**
 * The atomic operations on the control block that every send and receive makes. In the kernel dialect, and compiled into
 * src/library/compiled.ts: see algorithm.ts for the reason.
 */
import type { i32, Words } from '../../contract.ts';
import { HALF_EMPTY, ROOM } from '../control.ts';
import { beginPush, endPush } from '../queues/in-flight.ts';
import { isAwaited } from '../waiting/event.ts';

/** Whether the channel is open. In either case, call `endSend` afterwards. */
export function beginSend(control: Words, mark: i32): boolean {
  return beginPush(control, mark);
}

/** Returns whether the send needs a follow-up: see in-flight.ts. */
export function endSend(control: Words, mark: i32): boolean {
  return endPush(control, mark, 0) !== 0;
}

export function isRoomAwaited(control: Words): boolean {
  return isAwaited(control, ROOM) || isAwaited(control, HALF_EMPTY);
}
