/** The calibration of work that a subject's own threads execute, possibly on faster cores than the caller's. */
import * as subject from '#subject';
import { stepsForUnit } from '../../src/atomics/unit-steps.ts';
import type { i32, Words } from '../../src/contract.ts';

/** Resolves to the steps of work that take `ns` nanoseconds on the fastest thread. */
export async function stepsOnFastestThread(words: Words, ns: i32): Promise<i32> {
  // The caller calibrates alone first, because threads that share a core slow each other down.
  const ofCaller = stepsForUnit(ns);
  const ofSubject = (await subject.calibrate?.(words, ns)) ?? 0;
  return Math.max(ofCaller, ofSubject);
}
