import { tryOnce } from './climb.ts';
import type { Failed, Rung, Submission, Trial } from './exercise.ts';
import { startRecording, withTrackedCalls } from './printed.ts';

/** Repeats the trial that has failed, for what the program prints in it. */
export async function withPrinted(
  failed: Failed,
  rung: Rung,
  { path, program }: Submission,
  trial: Trial,
): Promise<Failed> {
  const recording = startRecording();
  // An error without a line of the learner's file has been worded already.
  const again = await tryOnce(rung, { path, program: withTrackedCalls(program) }, trial).catch(() => failed);
  const printed = recording.stop(failed.story !== undefined);
  return again.verdict === failed.verdict ? { ...again, printed } : failed;
}
