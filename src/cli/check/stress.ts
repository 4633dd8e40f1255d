/** `npm run stress`: runs subjects on real threads in random configurations and checks all results. */

import { stressAdapter } from '../../check/stress/adapter/stress-adapter.ts';
import { outcomeTotals } from '../../check/stress/litmus/litmus.ts';
import { type Stressed, stress, type Watcher } from '../../check/stress/stress.ts';
import { commandLine } from '../../io/command-line.ts';
import { shellWord } from '../../io/shell-word.ts';
import { discover } from '../../kernel/registry.ts';
import { readTopology } from '../../machine/topology.ts';
import { findAdapter, isModulePath } from '../../user-modules/inspect.ts';
import { type Arguments, pathList } from '../terminal/arguments.ts';
import { fromCaller, REPORTS } from '../terminal/caller-folder.ts';
import type { Command } from '../terminal/command.ts';
import { EXIT } from '../terminal/failure.ts';
import { Output } from '../terminal/output.ts';
import { writableFolder } from '../terminal/writable-folder.ts';
import { printForbidden, printStressed, printViolation, progressText, quietText } from './stress-print.ts';
import { recordViolation } from './stress-record.ts';
import { FLAGS, flagsAgain, LITMUS_NAME, readModuleSettings, readRequest } from './stress-request.ts';

export default {
  usage: '[SUBJECT… | FILE] [flags]',
  flags: FLAGS,
  examples: ['mcs --minutes 0.5', './my-lock.js --minutes 0.5', 'litmus'],
  notes: [
    'Without a SUBJECT, all algorithms run. Each round has a random configuration, and some terminate a thread. The first violation ends the run.',
    'A FILE is your own lock, queue or other synchronization object in ordinary JavaScript or TypeScript: see docs/guide/own-code.md.',
    `The name ${LITMUS_NAME} runs litmus tests, which check the memory model of the JavaScript engine itself.`,
    'Exit codes: 0 no violation, 2 invalid command line, 4 violation found, 130 interrupted.',
  ],
  run,
} satisfies Command;

/** The algorithms that are named, or a user's own module. */
async function readTarget(args: Arguments) {
  const file = args.words.find(isModulePath);
  if (file === undefined) {
    const { subjects } = await discover(pathList(args.text('also')));
    const request = readRequest(args, subjects, readTopology());
    const start = (watcher: Watcher, signal: AbortSignal) => stress(request, watcher, signal);
    return { request, names: request.subjects.map(({ spec }) => spec.name), start };
  }
  const request = readModuleSettings(args, readTopology());
  const found = await findAdapter(fromCaller(file));
  const start = (watcher: Watcher, signal: AbortSignal) => stressAdapter(found, request, watcher, signal);
  return { request, names: [found.name], start, file: shellWord(file) };
}

async function run(args: Arguments): Promise<number> {
  const { request, names, start, file } = await readTarget(args);
  const folder = writableFolder(fromCaller(args.text('out') ?? REPORTS));
  const stop = new AbortController();
  const output = new Output(args.has('json'), stop);
  const { seconds, seed } = request;
  const total = Math.ceil(seconds);
  const elapsedOf = (elapsedS: number) => Math.min(Math.floor(elapsedS), total);
  output.event('start', { subjects: names, seconds, seed });
  output.line(`Seed ${seed}, CPUs ${request.cpus.join(' ')}, up to ${request.mostThreads} threads.`);

  const stressed = await output.interruptible(
    () =>
      start(
        {
          compiled: (done, total) => output.progress.step(done, total, 'kernels'),
          round: (elapsedS, tallies, litmus) =>
            output.progress.step(elapsedOf(elapsedS), total, progressText(tallies, litmus), 's'),
          quiet: (elapsedS, ranks) =>
            output.progress.step(elapsedOf(elapsedS), total, quietText(ranks, request.patienceMs), 's'),
        },
        stop.signal,
      ),
    'finished rounds',
  );
  output.progress.end();
  output.line();

  const { violation, litmus } = stressed;
  if (violation) {
    const { subject, configuration } = violation;
    const again = commandLine('stress', `${file ?? subject} --seed ${configuration.seed}${flagsAgain(args)}`);
    printViolation(output, violation, again);
    if (file) output.line(`For a trace: ${commandLine('explore', file)}\n`);
  }
  if (litmus.wrong !== null)
    printForbidden(output, litmus.wrong, commandLine('stress', `${LITMUS_NAME} --seed ${seed}${flagsAgain(args)}`));
  printStressed(output, stressed);
  output.event('result', resultOf(stressed));
  if (violation) for (const path of recordViolation(folder, violation)) output.line(`Record: ${path}`);
  await output.flush();
  if (violation !== null || litmus.wrong !== null) return EXIT.incorrect;
  return stop.signal.aborted ? EXIT.interrupted : EXIT.done;
}

function resultOf({ tallies, litmus, skipped, violation, seconds, cut }: Stressed): Record<string, unknown> {
  return {
    seconds,
    subjects: tallies.map(({ mixtures, ...tally }) => ({ ...tally, backends: Object.fromEntries(mixtures) })),
    litmus: {
      rounds: litmus.rounds,
      wrong: litmus.wrong,
      outcomes: outcomeTotals(litmus).map(({ shape, total, seen }) => ({ shape: shape.name, total, seen })),
    },
    skipped,
    cut,
    violation: violation && {
      subject: violation.subject,
      sentence: violation.result.publicWrong ?? violation.result.wrong,
    },
  };
}
