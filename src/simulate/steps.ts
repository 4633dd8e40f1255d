/** What the simulator must know of a thread's steps. */
import { work } from '../atomics/work.ts';
import { updated } from '../check/explore/read-modify-write.ts';
import { OP } from '../check/explore/thread-code.ts';
import { SIM_OP } from './role-code.ts';

export function isLoad(op: number): boolean {
  return op === OP.READ || op === OP.LOAD;
}

export function isWrite(op: number): boolean {
  return !isLoad(op) && op !== OP.WAIT;
}

/** Can no other thread notice the step? */
export function isAlone(op: number): boolean {
  return op === OP.PAUSE || op === OP.NOW || op === SIM_OP.SELF || op === SIM_OP.STEPS_FOR;
}

/** On x86 an atomic load is a plain one; an atomic store is an exchange. */
export function isPlain(op: number): boolean {
  return op === OP.WRITE || op === OP.READ || op === OP.LOAD;
}

/** The word after the step. */
export function valueAfter(op: number, value: number, a: number, b: number): number {
  if (isLoad(op)) return value;
  if (op === OP.WRITE || op === OP.STORE) return a;
  if (op === OP.COMPARE_EXCHANGE && value !== a) return value;
  return updated(op, value, a, b);
}

const INCREMENT = work(1, 0);
const MULTIPLIER = (work(1, 1) - INCREMENT) | 0;

/** `work(steps, seed)` in logarithmic time: a step is an affine map, and applying one twice gives another. */
export function resultOfWork(steps: number, seed: number): number {
  let x = seed;
  let multiplier = MULTIPLIER;
  let increment = INCREMENT;
  for (let left = steps; left > 0; left >>= 1) {
    if (left & 1) x = (Math.imul(x, multiplier) + increment) | 0;
    increment = Math.imul(increment, multiplier + 1);
    multiplier = Math.imul(multiplier, multiplier);
  }
  return x;
}
