/** `npm run trend -- DIR`: charts of the times of a folder's runs, in the order in which they were measured. */

import { join } from 'node:path';
import { trendOf } from '../../compare/ci/trend.ts';
import { renderTrend } from '../../compare/ci/trend-page.ts';
import { trendNotes, trendTable } from '../../compare/ci/trend-summary.ts';
import { Incomparable } from '../../compare/shared/compare-cases.ts';
import { withFunctionCases } from '../../compare/shared/runs/function-cases.ts';
import { table } from '../../io/table.ts';
import { writePage } from '../../io/write-page.ts';
import type { Arguments } from '../terminal/arguments.ts';
import { fromCaller, REPORTS, toCaller } from '../terminal/caller-folder.ts';
import type { Command } from '../terminal/command.ts';
import { EXIT } from '../terminal/failure.ts';
import { Output } from '../terminal/output.ts';
import { paragraph } from '../terminal/output-text.ts';
import { withoutInterruption } from '../terminal/without-interruption.ts';
import { writableFolder } from '../terminal/writable-folder.ts';
import { historyOf, SAME_MACHINE } from './history.ts';

export default {
  usage: 'PATH… [flags]',
  flags: { 'same-machine': SAME_MACHINE, out: { type: 'string', what: 'folder for trend.html (default reports/)' } },
  examples: ['reports/locks', 'nightly/ --same-machine --out site'],
  notes: ['Each run, series (--runs) or suite in the files, folders or zip files is one point.'],
  run,
} satisfies Command;

async function run(args: Arguments): Promise<number> {
  const { sides } = await historyOf('trend', args);
  const trend = trendOf(withFunctionCases(sides));
  if (trend.labs.every(({ points }) => points.length < 2))
    throw new Incomparable(
      `Expected two runs or series of a lab on one machine, found fewer: ${sides.length > 1 ? 'merge the machines with --same-machine' : 'name a folder with more runs. A series (--runs) is one point'}.`,
    );
  const page = join(writableFolder(fromCaller(args.text('out') ?? REPORTS)), 'trend.html');
  const content = renderTrend(trend);
  await withoutInterruption(() => writePage(page, content));
  const output = new Output(false, new AbortController());
  const { title, head, rows } = trendTable(trend);
  paragraph(output, title, 'bold');
  for (const line of table([head, ...rows], { columns: output.columns, indent: 2, wrapLast: true })) output.line(line);
  output.line();
  for (const text of trendNotes(trend)) paragraph(output, text);
  output.line(`Page: ${toCaller(page)}`);
  await output.flush();
  return EXIT.done;
}
