/** `npm run lab`, `npm run lab:<name>`: run a lab, print its table, write its result file and report. */

import { findLab, findLabs } from '../../lab/find.ts';
import { FUNCTION_LAB } from '../../lab/function/lab.ts';
import type { Arguments } from '../terminal/arguments.ts';
import { type Command, commandHelp } from '../terminal/command.ts';
import { EXIT } from '../terminal/failure.ts';
import { isModuleName } from '../terminal/file-hint.ts';
import { Output } from '../terminal/output.ts';
import functionCommand from './function.ts';
import { listLabs } from './list.ts';
import { compareNodeVersions } from './node-versions.ts';
import { knownLab, labFor, requestFor } from './own-module.ts';
import { FLAGS, readRunRequest } from './request.ts';
import { runLab } from './run.ts';
import { sectionCases } from './section-cases.ts';
import { runSeries } from './series.ts';
import { suggestParam } from './suggest-param.ts';
import { printParameters } from './workload.ts';

export default {
  usage: '[LAB] [FILE…] [flags]',
  flags: {
    ...FLAGS,
    node: {
      type: 'list',
      what: 'compare versions of Node.js in alternating runs (default 6 each). Give the paths of their executables; a single one is compared with the running version',
    },
    list: {
      type: 'boolean',
      what: 'list the lab’s sections with their algorithms, thread counts, presets and parameters, and measure nothing',
    },
  },
  subcommands: new Map([[FUNCTION_LAB.name, functionCommand]]),
  examples: [
    'ringbuf --quick',
    'locks --subjects tas,mcs --threads 1-4',
    'locks --param insideNs=50,500,5us --param outsideNs=1us',
    'locks --machine xeon-2s',
    'locks ./old-lock.js ./new-lock.js --quick',
    'ringbuf ./message.js --param itemsPerSecond=50k',
    './increments.js --quick',
    'function ./work.js',
  ],
  notes: [
    'Without arguments, all labs are listed with their questions. After the name of a lab, --help shows that lab’s parameters and examples. The subcommand function tells whether your function gains from threads, and has other flags.',
    'If you name files but no lab, it benchmarks their { setup, threads } exports. After locks, rwlocks, counters, barriers or ringbuf, the files are adapters of your own objects. See docs/guide/experiments.md. After ringbuf, a file may instead export your message: see docs/guide/messages.md.',
    'Labs that measure all pairs of CPUs cover more pairs with a larger --budget.',
    'See docs/reference/method.md for presets and series, docs/guide/workloads.md for parameters, and docs/guide/machines.md for placement and simulation.',
  ],
  explainFlag: suggestParam,
  helpFor,
  run,
} satisfies Command;

async function run(args: Arguments): Promise<number> {
  const [name] = args.words;
  if (name === undefined) {
    listLabs(await findLabs(({ message }) => process.stderr.write(`${message}\n\n`)));
    return EXIT.done;
  }
  const called = await labFor(args);
  const { lab } = called;
  if (args.has('list')) {
    const request = await readRunRequest(lab, args);
    printParameters(new Output(false, new AbortController()), lab, request.registry, sectionCases(lab, request));
    return EXIT.done;
  }
  const request = await requestFor(called, args);
  if (args.text('node') !== undefined) return compareNodeVersions(lab, request, args);
  return request.runs > 1 ? runSeries(lab, request, args.argv) : runLab(lab, request);
}

async function helpFor([first]: readonly string[]): Promise<string | undefined> {
  if (first === undefined || isModuleName(first)) return undefined;
  const name = knownLab(first);
  if (name === FUNCTION_LAB.name) return commandHelp('lab', functionCommand.summary, functionCommand);
  const { labHelp } = await import('./help.ts'); // a run does not need it
  return labHelp(await findLab(name));
}
