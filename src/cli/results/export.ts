/** `npm run export -- PATH… --format NAME`: results for continuous benchmarking tools. */

import { caseTimes } from '../../compare/ci/case-times.ts';
import { EXPORT_FORMATS, exportTimes } from '../../compare/ci/export-formats.ts';
import { Incomparable } from '../../compare/shared/compare-cases.ts';
import { recordsOf, sideAtOneDistance } from '../../compare/shared/runs/common-distance.ts';
import { scenarioLabsIn } from '../../compare/shared/runs/lab-label.ts';
import { listed } from '../../io/counted.ts';
import { printable } from '../../io/text-width.ts';
import { isControl } from '../../results/caveats/ranking-rule.ts';
import { SCENARIO_LAB } from '../../results/values/function-views.ts';
import { type Arguments, knownName } from '../terminal/arguments.ts';
import type { Command } from '../terminal/command.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { historyOf, SAME_MACHINE } from './history.ts';

const FORMATS = Object.keys(EXPORT_FORMATS);

export default {
  usage: 'PATH… --format NAME [flags]',
  flags: { format: { type: 'string', what: FORMATS.join(' or ') }, 'same-machine': SAME_MACHINE },
  examples: ['results/ --format bencher'],
  notes: [
    'Prints JSON with the time of each case in nanoseconds per operation, over all runs in the files, folders or zip files. The exit code is 4 if a case failed, and 2 if a file was unreadable; the rest is still printed.',
  ],
  run,
} satisfies Command;

async function run(args: Arguments): Promise<number> {
  const typed = args.text('format');
  if (typed === undefined) throw new UsageError(`--format is required: use one of ${FORMATS.join(', ')}.`);
  const format = EXPORT_FORMATS[knownName('name for --format', typed, FORMATS)];
  const { sides, problems } = await historyOf('export', args);
  if (sides.length > 1)
    throw new Incomparable(
      `Expected runs of one machine, found ${sides.length}: export each separately, or merge them with --same-machine.`,
    );
  const labs = scenarioLabsIn(recordsOf(sides[0]));
  if (labs.length > 1)
    throw new Incomparable(
      `The cases of ${listed(labs)} may have equal names: export each lab of scenarios separately.`,
    );
  const times = caseTimes(sideAtOneDistance(sides[0])).filter(
    ({ cell, record }) => !(record.lab.name === SCENARIO_LAB && isControl(cell, record)),
  );
  if (times.length === 0)
    throw new UsageError('No case in these results has a time: export the results of another lab.');
  process.stdout.write(`${JSON.stringify(exportTimes(times, format), null, 2)}\n`);
  const failed = times.filter(({ failure }) => failure !== null);
  for (const { cell, failure } of failed) process.stderr.write(`${printable(`${cell.id} failed: ${failure}`)}\n`);
  if (failed.length > 0) return EXIT.incorrect;
  return problems.length > 0 ? EXIT.usage : EXIT.done;
}
