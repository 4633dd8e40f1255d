/** `npm run lab`, `npm run lab:<name>`: run a lab, print its table, write its result file and report. */
import { styleText } from 'node:util';
import { findLabs } from '../../lab/find.ts';
import type { LabSpec } from '../../lab/spec.ts';
import { knownName, usage } from '../terminal/arguments.ts';
import { readCommandLine } from '../terminal/command-line.ts';
import { EXIT, runCommand, UsageError } from '../terminal/failure.ts';
import { FLAGS, readRequest } from './request.ts';
import { runLab } from './run.ts';
import { runSeries } from './series.ts';

await runCommand(async () => {
  const labs = await findLabs();
  const args = readCommandLine(process.argv.slice(2), FLAGS);
  const [name, ...rest] = args.words;
  if (name === undefined) {
    process.stdout.write(args.has('help') ? help(labs) : list(labs));
    return EXIT.done;
  }
  const lab = labs.get(knownName('lab', name, [...labs.keys()])) as LabSpec;
  if (rest.length > 0)
    throw new UsageError(`Expected flags after the lab, found '${rest[0]}': see npm run lab -- --help.`);
  if (args.has('help')) {
    process.stdout.write(help(labs));
    return EXIT.done;
  }
  const request = await readRequest(lab, args);
  return request.runs > 1 ? runSeries(lab, request) : runLab(lab, request);
});

function list(labs: ReadonlyMap<string, LabSpec>): string {
  const width = Math.max(...[...labs.keys()].map((name) => `npm run lab:${name}`.length));
  const lines = [...labs.values()].map(
    (lab) => `  ${styleText('bold', `npm run lab:${lab.name}`.padEnd(width))}  ${lab.question}`,
  );
  return `${lines.join('\n')}\n\nFlags: npm run lab -- --help\n`;
}

function help(labs: ReadonlyMap<string, LabSpec>): string {
  return usage(`npm run lab:<name> -- [flags], with <name> one of ${[...labs.keys()].join(', ')}`, FLAGS);
}
