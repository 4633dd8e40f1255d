/** `npm run lab`, `npm run lab:<name>`: run a lab, print its table, write its result file and report. */

import { styleText } from 'node:util';
import { commandLine } from '../../io/command-line.ts';
import { findLabs } from '../../lab/find.ts';
import type { LabSpec } from '../../lab/spec.ts';
import { type Arguments, knownName } from '../terminal/arguments.ts';
import type { Command } from '../terminal/command.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { FLAGS, readRequest } from './request.ts';
import { runLab } from './run.ts';
import { runSeries } from './series.ts';

export default {
  usage: '[LAB] [flags]',
  flags: FLAGS,
  examples: ['ringbuf --quick', 'locks --subjects tas,mcs --threads 1-4', 'locks --machine xeon-2s'],
  notes: ['Without a LAB, all labs are listed with their questions.'],
  run,
} satisfies Command;

async function run(args: Arguments): Promise<number> {
  const labs = await findLabs();
  const [name, ...rest] = args.words;
  if (name === undefined) {
    process.stdout.write(list(labs));
    return EXIT.done;
  }
  const lab = labs.get(knownName('lab', name, [...labs.keys()])) as LabSpec;
  if (rest.length > 0)
    throw new UsageError(`Expected flags after the lab, found '${rest[0]}': see ${commandLine('lab', '--help')}.`);
  const request = await readRequest(lab, args);
  return request.runs > 1 ? runSeries(lab, request, args.argv) : runLab(lab, request);
}

function list(labs: ReadonlyMap<string, LabSpec>): string {
  const width = Math.max(...[...labs.keys()].map((name) => commandLine(`lab:${name}`).length));
  const lines = [...labs.values()].map(
    (lab) => `  ${styleText('bold', commandLine(`lab:${lab.name}`).padEnd(width))}  ${lab.question}`,
  );
  return `${lines.join('\n')}\n\nFlags: ${commandLine('lab', '--help')}\n`;
}
