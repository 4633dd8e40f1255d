/** `npm run suite`: the standard labs in one command, with one result file and a summary of the machine. */
import { labsAtOneDistance } from '../../results/values/trials-at-distance.ts';
import type { Arguments } from '../terminal/arguments.ts';
import type { Command } from '../terminal/command.ts';
import { openFile } from '../terminal/open-file.ts';
import { Output } from '../terminal/output.ts';
import { measureLabs, prepareLabs } from './measure.ts';
import { printAnswers, printPaths, printPlan, printSuiteEvent, secondsOf } from './print.ts';
import { FLAGS, readSuiteRequest } from './request.ts';
import { exitCodeOf, saveSuite } from './save.ts';
import { runSeries } from './series.ts';
import { SuiteFile } from './suite-file.ts';

export default {
  usage: '[flags]',
  flags: FLAGS,
  examples: ['--label laptop', '--runs 6 --out before', '--machine xeon-2s --labs latency,locks'],
  notes: [
    'Measures latency, rings, locks, counters, barriers, speedup and memory with the cases of the quick preset, and the recommended objects with 2, 4, 8 and more threads, in as many blocks as fit the budget. All results go into one file, which compare, collect and report accept.',
  ],
  run,
} satisfies Command;

async function run(args: Arguments): Promise<number> {
  const request = await readSuiteRequest(args);
  const stop = new AbortController();
  const output = new Output(args.has('json'), stop);
  const names = request.labs.map(({ lab }) => lab.name);
  const file = new SuiteFile(request.out, names, request.command);
  process.stderr.write('Preparing the labs. The first run also compiles them to WebAssembly.\n');
  const labs = await prepareLabs(request, file, output);
  if (request.runs === 1) output.handleInterrupts('finished labs and cases');
  const { seed, runs } = request;
  output.event('start', { labs: labs.map(({ lab }) => lab.name), seed, runs, seconds: runs * secondsOf(labs) });
  printPlan(output, labs, request);
  if (runs > 1) return runSeries(request, args, output, stop.signal);
  await measureLabs(labs, file, output, stop.signal);

  const suite = file.content;
  const saved = await saveSuite(file);
  printSuiteEvent(output, suite, saved);
  try {
    printAnswers(output, { ...suite, runs: labsAtOneDistance(suite.runs) });
  } finally {
    printPaths(output, saved);
  }
  if (args.has('open') && saved.report) openFile(saved.report);
  await output.flush();
  if (saved.error) throw saved.error;
  return exitCodeOf(suite);
}
