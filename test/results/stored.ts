/** Result files as they are stored, with the trials of every distance between the CPUs. */
import { readResult, readResults } from '../../src/results/format/read-result.ts';
import type { RunFields } from '../../src/results/format/schema.ts';
import { withAllTrials } from '../../src/results/values/trials-at-distance.ts';

export function storedRun(content: string | Buffer): RunFields {
  return withAllTrials(readResult(content));
}

export function storedRuns(content: string | Buffer) {
  const file = readResults(content);
  const runs = file.runs.map((run): RunFields => withAllTrials(run));
  return { runs, suite: file.suite && { ...file.suite, runs } };
}
