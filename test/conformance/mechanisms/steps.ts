/** Questions about the steps that a call has made. */
import { OP } from '../../../src/check/explore/thread-code.ts';
import type { Step, SteppedCall } from './stepper.ts';

/** Some CPUs have lines of this size, and others fetch pairs of 64 bytes. It is not LINE_WORDS, which is under test. */
const LINE_BYTES = 128;

export function lineOf(word: number): number {
  return Math.floor((word * Int32Array.BYTES_PER_ELEMENT) / LINE_BYTES);
}

/** Returns the cache lines that the steps access. */
export function lines(steps: readonly Step[]): Set<number> {
  return new Set(steps.filter(({ op }) => op !== OP.PAUSE).map(({ word }) => lineOf(word)));
}

/** Returns the cache lines that more than one of the threads access. */
export function sharedLines(threads: readonly (readonly Step[])[]): number[] {
  const all = threads.flatMap((steps) => [...lines(steps)]);
  return all.filter((line, at) => all.indexOf(line) !== at);
}

export function isReadModifyWrite({ op }: Step): boolean {
  return op >= OP.ADD && op <= OP.COMPARE_EXCHANGE;
}

/** A failed compare-and-swap counts too, because it takes the cache line exclusively. */
export function isWrite(step: Step): boolean {
  return step.op === OP.WRITE || step.op === OP.STORE || isReadModifyWrite(step);
}

export function count({ steps }: Pick<SteppedCall, 'steps'>, op: number): number {
  return steps.filter((step) => step.op === op).length;
}

/** Returns the length of each finished run of pauses. */
export function pauseRuns({ steps }: SteppedCall): number[] {
  const runs: number[] = [];
  let pauses = 0;
  for (const { op } of steps) {
    if (op !== OP.PAUSE && pauses > 0) runs.push(pauses);
    pauses = op === OP.PAUSE ? pauses + 1 : 0;
  }
  return runs;
}

/** Returns the last accesses of a waiting call. For a sleeping call, that is the wait. */
export function polls({ steps, isAsleep }: SteppedCall): Step[] {
  return steps.filter(({ op }) => op !== OP.PAUSE).slice(isAsleep ? -1 : -10);
}
