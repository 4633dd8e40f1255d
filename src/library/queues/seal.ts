/**
 * How a queue with one producer and one consumer closes without an in-flight mark (in-flight.ts), which would add two locked
 * instructions to every push. In the kernel dialect.
 *
 *   producer:  if closed, reject; publish; if closed, announce the push
 *   consumer:  if closed and a pop then fails, seal the queue
 *
 * All accesses are sequentially consistent. A producer that finds the queue open after it has published is safe: the pop
 * before the seal sees its items. Otherwise the push is late, and the first compare-and-swap on SEAL decides:
 *   announced  The push is accepted. The consumer's seal fails, and it pops again.
 *   sealed     No thread pops any more. The items that are still in the queue belong to the late push, and are rejected.
 *
 * Only one push can be late, because the next one finds the queue closed. Neither thread waits for the other, so either may
 * be terminated at any step. A second consumer could pop between another's failed pop and its seal, so it needs the marks.
 */
import type { i32, Words } from '../../contract.ts';
import { SEAL } from '../control.ts';
import { isClosed } from './in-flight.ts';

/** Values of SEAL. */
const UNDECIDED: i32 = 0;
const ANNOUNCED: i32 = 1;
const SEALED: i32 = 2;

/** Whether a queue closes by a seal. */
export function isPair(producers: i32, consumers: i32): boolean {
  return producers === 1 && consumers === 1;
}

/** For a producer that has just published: whether the items that are still in the queue are rejected. */
export function isTooLate(control: Words): boolean {
  // [seq-cst] publishes the push, or sees the consumer's last pop; pairs with seal's exchange
  return isClosed(control) && Atomics.compareExchange(control, SEAL, UNDECIDED, ANNOUNCED) === SEALED;
}

/** For a consumer whose pop has failed in a closed queue. `false`: a late push was accepted, so pop again. */
export function seal(control: Words): boolean {
  // [seq-cst] publishes the last pop, or sees the late push; pairs with isTooLate's exchange
  return Atomics.compareExchange(control, SEAL, UNDECIDED, SEALED) !== ANNOUNCED;
}

/** Whether the queue must appear empty, to a pop and to `size`. */
export function isSealed(control: Words): boolean {
  return Atomics.load(control, SEAL) === SEALED; // [seq-cst] pairs with seal's exchange
}
