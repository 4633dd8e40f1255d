/** One run of a series, in a process of its own. */

import { planLab } from '../../lab/measure/measure.ts';
import { Turn } from '../../lab/measure/turns.ts';
import type { StoredRun } from '../../results/format/schema.ts';
import type { Arguments } from '../terminal/arguments.ts';
import type { Command } from '../terminal/command.ts';
import { UsageError } from '../terminal/failure.ts';
import { Output } from '../terminal/output.ts';
import { measureInto } from './measure.ts';
import { labFor, requestFor } from './own-module.ts';
import { FLAGS } from './request.ts';
import { exitCode } from './run.ts';
import { type Saved, saveRun } from './save.ts';
import { withTraffic } from './traffic.ts';

export interface RunOfSeries {
  readonly record: StoredRun;
  /** An error is its message. */
  readonly saved: Omit<Saved, 'error'> & { readonly error: string | undefined };
}

export default {
  usage: 'LAB --series ID [flags]',
  flags: { ...FLAGS, series: { type: 'string', what: 'the id of the series' } },
  run,
} satisfies Command;

async function run(args: Arguments): Promise<number> {
  const seriesId = args.text('series');
  if (seriesId === undefined) throw new UsageError('--series is missing. Use lab --runs.');
  const stop = new AbortController();
  const turn = new Turn<RunOfSeries>(stop);
  const called = await labFor(args);
  const request = await requestFor(called, args);
  const { progress } = turn;
  const planned = planLab(called.lab, request);
  const measured = await measureInto(request.out, planned, new Output(false, stop), {
    progress,
    signal: stop.signal,
    seriesId,
  });
  const record = await withTraffic(measured, planned, stop.signal);
  const { error, ...saved } = await saveRun(request.out, record);
  await turn.finish({ record, saved: { ...saved, error: error?.message } });
  return exitCode(record, request);
}
