/** One run of a series of suites, in a process of its own. */

import { Turn } from '../../lab/measure/turns.ts';
import type { StoredRun } from '../../results/format/schema.ts';
import type { SuiteResult } from '../../results/format/suite-result.ts';
import type { RunOfSeries } from '../lab/turn.ts';
import type { Arguments } from '../terminal/arguments.ts';
import type { Command } from '../terminal/command.ts';
import { UsageError } from '../terminal/failure.ts';
import { Output } from '../terminal/output.ts';
import { measureLabs, prepareLabs } from './measure.ts';
import { FLAGS, readSuiteRequest } from './request.ts';
import { exitCodeOf, saveSuite } from './save.ts';
import { SuiteFile } from './suite-file.ts';

export interface SuiteOfSeries extends Pick<RunOfSeries, 'saved'> {
  readonly suite: SuiteResult<StoredRun>;
}

export default {
  usage: '--series ID [flags]',
  flags: { ...FLAGS, series: { type: 'string', what: 'the id of the series' } },
  run,
} satisfies Command;

async function run(args: Arguments): Promise<number> {
  const seriesId = args.text('series');
  if (seriesId === undefined) throw new UsageError('--series is missing. Use suite --runs.');
  const stop = new AbortController();
  const turn = new Turn<SuiteOfSeries>(stop);
  const output = new Output(false, stop);
  const request = await readSuiteRequest(args);
  const file = new SuiteFile(
    request.out,
    request.labs.map(({ lab }) => lab.name),
    request.command,
  );
  const labs = await prepareLabs(request, file, output);
  output.handleInterrupts();
  const { progress } = turn;
  await measureLabs(labs, file, output, stop.signal, { seriesId, progress });
  const { error, ...saved } = await saveSuite(file);
  await turn.finish({ suite: file.content, saved: { ...saved, error: error?.message } });
  return exitCodeOf(file.content);
}
