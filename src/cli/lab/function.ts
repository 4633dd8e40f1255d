/** `npm run lab:function -- ./work.js`: the lab for a function of the user's. */

import { isUtf8 } from 'node:buffer';
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { isAbsolute, join, relative, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { commandLine } from '../../io/command-line.ts';
import { MAX_TEXT_BYTES } from '../../io/limits.ts';
import { PROJECT } from '../../io/paths.mjs';
import { shellWord } from '../../io/shell-word.ts';
import { requireSize } from '../../io/user-file.ts';
import { FunctionFailed } from '../../lab/function/function-process.ts';
import { FUNCTION_LAB } from '../../lab/function/lab.ts';
import { prepareLab } from '../../lab/function/prepare.ts';
import { PEERS } from '../../lab/function/protocol.ts';
import { thisMachine } from '../../lab/measure/host.ts';
import { DEFAULT_CAPACITY, liveLimits } from '../../lab/plan/choice.ts';
import { type Arguments, type Flags, seedOf, wholeNumber } from '../terminal/arguments.ts';
import { fromCaller, toCaller } from '../terminal/caller-folder.ts';
import type { Command } from '../terminal/command.ts';
import { UsageError } from '../terminal/failure.ts';
import { Progress } from '../terminal/progress.ts';
import { commandText } from './command-text.ts';
import { FLAGS, readExtent, readOutput } from './request.ts';
import { runLab } from './run.ts';

const SCRIPT = `lab:${FUNCTION_LAB.name}`;
const SAMPLE = join(PROJECT, 'labs', FUNCTION_LAB.name, 'primes.js');
const DEFAULT_TIMEOUT_S = 20;

const { quick, thorough, budget, threads, seed, label, out, verbose, json, open, strict } = FLAGS;

const FUNCTION_FLAGS = {
  export: { type: 'string', what: 'the name of the function (default: the default export, or the only function)' },
  timeout: { type: 'string', what: `seconds after which a call counts as hanging (default ${DEFAULT_TIMEOUT_S})` },
  ...{ quick, thorough, budget, threads, seed, label, out, verbose, json, open, strict },
} as const satisfies Flags;

export default {
  summary: 'measure whether your own function gets faster on threads',
  usage: 'function MODULE [flags]',
  description: FUNCTION_LAB.question,
  flags: FUNCTION_FLAGS,
  examples: [
    'function ./work.js --quick',
    'function src/resize.ts --export resize --threads 1,4,8',
    `function ${shellWord(toCaller(SAMPLE))} --quick`,
  ],
  notes: [
    'MODULE is a JavaScript or TypeScript file that exports the function, and sample items under the name items. The function is called many times, also on other threads: see docs/guide/function.md.',
    `The other labs share more flags: see ${commandLine('lab', '--help')}.`,
    'Exit codes: 2 the function cannot be measured, 4 it fails or returns other results during the run (unless only with Piscina).',
  ],
  run,
} satisfies Command & { summary: string };

async function run(args: Arguments): Promise<number> {
  const [typed, extra] = args.words;
  if (typed === undefined)
    throw new UsageError(
      `Name the module that exports your function and its items: ${commandLine(SCRIPT, './work.js')}`,
    );
  if (extra !== undefined) throw new UsageError(`Expected one module, found also '${extra}': measure one at a time.`);
  const path = modulePath(typed);
  const { effort, threads, budgetS } = readExtent(args);
  const timeoutS = wholeNumber('timeout', args.text('timeout') ?? String(DEFAULT_TIMEOUT_S), 1, 86_400);
  const choice = {
    effort,
    threads,
    subjects: null,
    backends: ['js'],
    pin: 'none',
    capacitySlots: DEFAULT_CAPACITY,
  } as const;
  const request = {
    ...readOutput(FUNCTION_LAB.name, args),
    choice: { ...choice, ...liveLimits() },
    host: thisMachine(),
    seed: seedOf(args),
    runs: 1,
    budgetS,
    label: args.text('label') ?? null,
  };
  const cwd = fromCaller('.');
  const specifier = specifierOf(fromCaller(typed), cwd);

  const progress = new Progress(process.stderr);
  if (progress.isRedrawn) progress.step(0, 1, `calling the function of ${typed}`);
  const exportName = args.text('export') ?? null;
  const { lab, close, ...prepared } = await prepareLab({ path, specifier, cwd, exportName, timeoutS }, request)
    .catch((error) => {
      throw error instanceof FunctionFailed ? new UsageError(`${typed}: ${error.message}`) : error;
    })
    .finally(() => progress.end());
  try {
    const command = commandText(SCRIPT, FUNCTION_FLAGS, args, request.seed, [shellWord(specifier)]);
    return await runLab(lab, { ...request, ...prepared, command, mayFail: PEERS });
  } finally {
    await close();
  }
}

function modulePath(typed: string): string {
  const path = fromCaller(typed);
  let bytes: Buffer | null;
  try {
    requireSize(path, MAX_TEXT_BYTES);
    bytes = statSync(path).isFile() ? readFileSync(path) : null;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === undefined) throw error;
    throw new UsageError(
      `${typed}: ${code === 'ENOENT' ? 'no such file' : `cannot be read (${code})`}. Correct the path.`,
    );
  }
  if (bytes === null) throw new UsageError(`${typed} is not a file. Name the module that exports your function.`);
  const isUtf16 = bytes.subarray(0, 2).includes(0); // without a byte order mark, it is also valid UTF-8
  if (!isUtf8(bytes) || isUtf16)
    throw new UsageError(`${typed} is not UTF-8 text, which Node.js needs. Save the file as UTF-8.`);
  return realpathSync(path);
}

function specifierOf(path: string, cwd: string): string {
  const from = relative(cwd, path);
  if (isAbsolute(from)) return pathToFileURL(path).href; // on another drive
  return `${from.startsWith(`..${sep}`) ? '' : './'}${from.replaceAll(sep, '/')}`;
}
