/** `npm run explore`: runs small programs of each subject in all interleavings. */

import { availableParallelism } from 'node:os';
import { dirname } from 'node:path';
import { type Answer, examineAll } from '../../check/examine-all.ts';
import { spaceTimeDiagram } from '../../check/explore/space-time.ts';
import { PROGRAM_TIMEOUT_MS, TIMEOUT_MS, TIMERS_MS } from '../../check/js/module-options.ts';
import { writePage } from '../../io/write-page.ts';
import { isModulePath } from '../../user-modules/inspect.ts';
import { type Arguments, type Flags, seedOf } from '../terminal/arguments.ts';
import { fromCaller } from '../terminal/caller-folder.ts';
import type { Command } from '../terminal/command.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { Output } from '../terminal/output.ts';
import { writableFolder } from '../terminal/writable-folder.ts';
import { exploreModule } from './explore-module.ts';
import { type Explored, isPass, printExplored, printFailures, printReplay, printSummary } from './explore-print.ts';
import { exploreTasks } from './explore-tasks.ts';

const FLAGS = {
  quick: { type: 'boolean', what: 'only the smallest programs' },
  program: { type: 'string', what: 'only programs whose name contains this' },
  replay: { type: 'string', what: 'repeat one execution: takes the schedule printed with a failure' },
  html: { type: 'string', what: 'write a diagram of the first failure to this file' },
  also: { type: 'list', what: 'add your own algorithms from a file or folder' },
  'no-races': { type: 'boolean', what: 'skip the detection of data races, which is faster' },
  'no-timeouts': {
    type: 'boolean',
    what: 'with a FILE: let no wait time out, to find lost wake-ups that timeouts hide',
  },
  timers: {
    type: 'string',
    what: `with a FILE: let timers of up to this many milliseconds race with the threads (default ${TIMERS_MS})`,
  },
  budget: {
    type: 'string',
    what: `with a FILE: search each program for this many seconds (default: a short search of at most ${PROGRAM_TIMEOUT_MS / 1000}; ${TIMEOUT_MS / 1000} for scenarios and adapters)`,
  },
  'accept-runs': {
    type: 'string',
    what: 'with a FILE: if a program is too large to search, accept it after this many random runs without a failure, including truncated runs',
  },
  seed: { type: 'string', what: 'seed for random interleavings (default: random)' },
  json: { type: 'boolean', what: 'print events as NDJSON on stdout, everything else on stderr' },
} as const satisfies Flags;

export default {
  usage: '[SUBJECT… | FILE] [flags] [-- ARGUMENT…]',
  flags: FLAGS,
  examples: ['app.js', 'mcs', './my-lock.js', 'mine --also mine.ts'],
  notes: [
    'Without a SUBJECT, all algorithms are checked, in about five minutes on two CPUs.',
    'A FILE is a program that node runs, with its ARGUMENTs, a test scenario, or an adapter for your own lock, queue or other synchronization object, in ordinary JavaScript or TypeScript: see docs/guide/own-code.md.',
    'A program passes if no interleaving has a data race, a result that is not linearizable, a deadlock or a livelock: see docs/reference/checking.md.',
    'Exit codes: 0 all passed, 2 invalid command line, 4 failure found, 5 a FILE is inconclusive, 130 interrupted.',
  ],
  run,
} satisfies Command;

async function run(args: Arguments): Promise<number> {
  const seed = seedOf(args);
  const html = args.text('html');
  const diagram = html && fromCaller(html);
  if (diagram) writableFolder(dirname(diagram), 'html');
  if (args.words.some(isModulePath)) return exploreModule(args, seed, diagram);
  for (const flag of ['no-timeouts', 'timers', 'budget', 'accept-runs'])
    if (args.has(flag) || args.text(flag) !== undefined)
      throw new UsageError(`--${flag} applies only to a file of yours, such as ./my-lock.js.`);
  const { tasks, without } = await exploreTasks(args);
  const schedule = args.text('replay');
  const races = args.has('no-races') ? ({ races: false } as const) : {};
  const stop = new AbortController();
  const output = new Output(args.has('json'), stop);
  const again = { also: args.text('also'), rest: `${args.has('no-races') ? '--no-races ' : ''}--seed ${seed}` };
  output.event('start', { programs: tasks.length, seed });

  const explored: Explored[] = [];
  let ofSubject: Explored[] = [];
  const endOfSubject = (): void => {
    output.progress.end();
    if (!schedule) printFailures(output, ofSubject, again);
    ofSubject = [];
  };
  const onAnswer = (index: number, answer: Answer): void => {
    if ('refused' in answer && answer.isUsage) throw new UsageError(answer.refused);
    const one: Explored = { ...tasks[index], answer };
    explored.push(one);
    output.progress.end();
    if (schedule) return;
    if (ofSubject.length === 0) output.line(one.subject.spec.name);
    ofSubject.push(one);
    printExplored(output, one);
    if (tasks[index + 1]?.subject !== one.subject) endOfSubject();
  };
  const jobs = tasks.map(({ subject, index }) => ({
    subject: subject.path,
    index,
    seed,
    ...races,
    ...(schedule && { schedule }),
  }));
  const onBegin = (index: number): void => {
    const { subject, planned } = tasks[index];
    // Without a line that can be redrawn, the printed results show the progress.
    if (output.progress.isRedrawn)
      output.progress.step(explored.length, tasks.length, `${subject.spec.name}: ${planned.program.name}`);
  };
  await output.interruptible(
    () => examineAll(jobs, availableParallelism(), stop.signal, onBegin, onAnswer),
    'finished programs',
  );
  endOfSubject();

  if (schedule && explored[0]) printReplay(output, explored[0], again);
  if (!schedule) printSummary(output, explored, without, tasks.length, seed, stop.signal.aborted);
  if (diagram) writeDiagram(output, diagram, explored);
  await output.flush();
  if (stop.signal.aborted) return EXIT.interrupted;
  return explored.every((one) => isPass(one, schedule !== undefined)) ? EXIT.done : EXIT.incorrect;
}

function writeDiagram(output: Output, path: string, explored: readonly Explored[]): void {
  for (const { subject, planned, answer } of explored) {
    if ('refused' in answer || !answer.exploration.failure) continue;
    const { failure } = answer.exploration;
    writePage(path, spaceTimeDiagram(`${subject.spec.name}: ${planned.program.name}`, failure));
    output.line(`Diagram: ${path}`);
    return;
  }
  output.line(`No failure: ${path} was not written.`);
}
