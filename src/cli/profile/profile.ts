/** `npm run profile`: runs a program unedited, and says where its CPUs went or why it hangs. */
import { join } from 'node:path';
import { commandLine } from '../../io/command-line.ts';
import { profileProgram } from '../../profile/profile.ts';
import { findProgram } from '../../profile/record/program.ts';
import type { Arguments, Flags } from '../terminal/arguments.ts';
import { fromCaller, REPORTS } from '../terminal/caller-folder.ts';
import type { Command } from '../terminal/command.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { splitUnit } from '../terminal/numerals.ts';
import { openFile } from '../terminal/open-file.ts';
import { INTERRUPTS, Output, SAME_INTERRUPT_MS } from '../terminal/output.ts';
import { writableFolder } from '../terminal/writable-folder.ts';

const FLAGS = {
  timeout: { type: 'string', what: "stop the program after so many seconds, and show each thread's stack" },
  baseline: { type: 'boolean', what: 'run it again on one CPU, to expose false sharing and memory-bound work (Linux)' },
  out: { type: 'string', what: 'folder for the page and the trace (default: reports/profile)' },
  open: { type: 'boolean', what: 'open the page when it is written' },
  json: { type: 'boolean', what: "print the profile as JSON; the program's output then goes to stderr" },
} as const satisfies Flags;

const MAX_TIMEOUT_S = 86_400;
const STDERR = 2;

export default {
  usage: '[flags] PROGRAM [ARGUMENT…]',
  flags: FLAGS,
  wrapsCommand: true,
  examples: ['app.js', '--timeout 10 tsx server.ts', 'eslint --concurrency 2 src'],
  notes: [
    "PROGRAM is a script or a command, and all words after it are its own. The exit code is the program's, or 124 after a timeout.",
  ],
  run,
} satisfies Command;

async function run(args: Arguments): Promise<number> {
  const { words } = args;
  const timeoutMs = timeoutOf(args.text('timeout'));
  if (words.length === 0) throw new UsageError(`Name a program, as in ${commandLine('profile', 'app.js')}.`);
  const program = findProgram(words, fromCaller('.'));
  if (program === undefined) throw new UsageError(`There is no script or command '${words[0]}'.`);
  if (args.has('baseline')) await requirePinning();
  const out = args.text('out');
  const folder = writableFolder(out === undefined ? join(REPORTS, 'profile') : fromCaller(out));

  // The screen goes to stderr, which leaves stdout to the program or to the JSON.
  const output = new Output(true, new AbortController());
  const stop = new AbortController();
  const interruptedBy = stopOnInterrupt(stop);
  let timer: NodeJS.Timeout | undefined;
  const startTimer = (): void => {
    clearTimeout(timer);
    if (timeoutMs !== undefined) timer = setTimeout(() => stop.abort('SIGTERM'), timeoutMs).unref();
  };
  const onBaseline = (): void => {
    output.line('Running it again on one CPU.');
    startTimer();
  };
  startTimer();
  const profiling = profileProgram(program, {
    words,
    output: [args.has('json') ? STDERR : 'inherit', 'inherit'],
    stop: stop.signal,
    onBaseline: args.has('baseline') ? onBaseline : undefined,
  });
  // These load while the program starts, when a CPU is free.
  const [{ profile, timeline }, { printProfile }, { profileJson, save }] = await Promise.all([
    profiling,
    import('./print.ts'),
    import('./save.ts'),
  ]);

  const misplaced = words.find((word) => word.startsWith('--') && Object.hasOwn(FLAGS, word.slice(2).split('=')[0]));
  printProfile(output, profile, misplaced);
  const files = save(output, folder, profile, timeline);
  if (files.page !== null && args.has('open')) openFile(files.page);
  if (args.has('json')) process.stdout.write(`${profileJson(profile, files)}\n`);
  if (profile.hang !== null && interruptedBy() === undefined) return EXIT.timedOut;
  return profile.exit?.code ?? EXIT.interrupted;
}

function timeoutOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const [seconds, unit] = splitUnit(text);
  if (seconds > 0 && seconds <= MAX_TIMEOUT_S && (unit === '' || unit === 's')) return 1000 * seconds;
  throw new UsageError(
    `Expected --timeout to be a number of seconds above 0 and up to ${MAX_TIMEOUT_S}, found '${text}'.`,
  );
}

async function requirePinning(): Promise<void> {
  if (process.platform !== 'linux')
    throw new UsageError('--baseline needs Linux, whose counters it compares. Remove it.');
  const affinity = (await import('../../machine/affinity.ts')).threadAffinity();
  if (typeof affinity === 'string') throw new UsageError(`--baseline must pin the program to one CPU. ${affinity}`);
}

/** A second interrupt exits at once, and the program's guard then kills it. Returns a function for the first signal. */
function stopOnInterrupt(stop: AbortController): () => NodeJS.Signals | undefined {
  let first: { signal: NodeJS.Signals; atMs: number } | undefined;
  for (const signal of INTERRUPTS)
    process.on(signal, () => {
      first ??= { signal, atMs: performance.now() };
      if (performance.now() - first.atMs > SAME_INTERRUPT_MS) process.exit(EXIT.interrupted);
      stop.abort(signal);
    });
  return () => first?.signal;
}
