/** One run of a series, in a process of its own. Its arguments: the series' id, then those of `npm run lab`. */
import { findLabs } from '../../lab/find.ts';
import type { LabSpec } from '../../lab/spec.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { knownName, readArguments } from '../terminal/arguments.ts';
import { runCommand } from '../terminal/failure.ts';
import { Output } from '../terminal/output.ts';
import { measureLab, planLab } from './measure.ts';
import { FLAGS, readRequest } from './request.ts';
import { exitCode } from './run.ts';
import { type Saved, saveRun, saveTrials } from './save.ts';
import { Turn } from './turns.ts';

export interface RunOfSeries {
  readonly record: LabResult;
  /** An error is its message. */
  readonly saved: Omit<Saved, 'error'> & { readonly error: string | undefined };
}

await runCommand(async () => {
  const [seriesId, ...argv] = process.argv.slice(2);
  const stop = new AbortController();
  const turn = new Turn<RunOfSeries>(stop);
  const labs = await findLabs();
  const args = readArguments(argv, FLAGS);
  const lab = labs.get(knownName('lab', args.words[0], [...labs.keys()])) as LabSpec;
  const request = await readRequest(lab, args);
  const progress = {
    block: () => turn.wait(),
    visit: (done: number, total: number, { id }: { id: string }) => turn.step(done, total, id),
    trial: () => {},
  };
  const record = await measureLab(planLab(lab, request), new Output(false, stop), progress, stop, {
    seriesId,
    onMeasured: (trials) => saveTrials(request.out, trials),
  });
  const { error, ...saved } = await saveRun(request.out, record);
  await turn.finish({ record, saved: { ...saved, error: error?.message } });
  return exitCode(record, request);
});
