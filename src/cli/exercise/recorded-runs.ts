/** Selects the runs that the course's page shows for a lab. */
import { join } from 'node:path';
import { figureReferences, type RecordedRuns } from '../../course/browser/write/recorded-figures.ts';
import { questionsOf } from '../../course/predict/find.ts';
import { resultsAfter } from '../../course/predict/results.ts';
import { commandLine } from '../../io/command-line.ts';
import { readText } from '../../io/user-file.ts';
import { shareable } from '../../report/page/shareable.ts';
import { isSimulated } from '../../results/caveats/model-error.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { hasLabRun, readExtraRun, readLabRun } from '../lab/gallery.ts';
import { fromCaller, REPORTS } from '../terminal/caller-folder.ts';
import { UsageError } from '../terminal/failure.ts';

export async function recordedRuns(lab: string): Promise<RecordedRuns> {
  const references = figureReferences(readText((await questionsOf(lab)).handout));
  const real = await runOf(lab, 'real');
  const needsSimulation = references.some(({ isSimulated }) => isSimulated);
  const extra = references.some(({ isExtra }) => isExtra) ? await readExtraRun(lab) : null;
  return { real, simulated: needsSimulation ? await runOf(lab, 'simulated') : null, extra: extra ?? real };
}

/** The gallery has no run of a teacher's own lab, so the page shows the newest complete one in reports/. */
export async function runOf(
  lab: string,
  kind: 'real' | 'simulated',
  reports: string = fromCaller(REPORTS),
): Promise<LabResult> {
  if (hasLabRun(lab, kind)) return readLabRun(lab, kind);
  for (const record of resultsAfter(join(reports, lab), ''))
    if (record.complete && isSimulated(record) === (kind === 'simulated')) return shareable(record);
  const command = commandLine('lab', kind === 'real' ? lab : `${lab} --machine laptop`);
  throw new UsageError(
    `The page shows a ${kind} run of each lab, but reports/${lab} has none. Run ${command}, and write the page again.`,
  );
}
