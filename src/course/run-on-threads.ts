/** Runs a learner's node program on real threads. */
import { realpathSync } from 'node:fs';
import { NodeFailed } from '../net/workers/network.ts';
import type { OnThreads, ThreadResult } from './exercise.ts';
import { faultIn } from './fault-in.ts';
import type { FoundExercise } from './find.ts';
import { sourcesOf } from './load.ts';

/** A node has thrown an error or has not answered. */
export interface BrokenOff {
  /** A line of the learner's file took part. Otherwise the thread may only have been too slow. */
  readonly isFault: boolean;
  readonly message: string;
}

/** The exercise must declare `threads`. */
export async function runOnRealThreads(found: FoundExercise, path: string): Promise<ThreadResult | BrokenOff> {
  const { run } = found.exercise.threads as OnThreads;
  try {
    return await run({ path: realpathSync(path), sources: sourcesOf(found, path) }); // sources are by real path
  } catch (error) {
    if (!(error instanceof NodeFailed)) throw error;
    const fault = faultIn(path, error);
    return { isFault: fault !== null, message: (fault ?? error).message };
  }
}
