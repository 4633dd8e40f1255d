/** What the suite's command line asks for, as a request for each lab. */

import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { commandLine } from '../../io/command-line.ts';
import { PROJECT } from '../../io/paths.mjs';
import { findLab, labNames } from '../../lab/find.ts';
import type { RunRequest } from '../../lab/measure/measure.ts';
import type { Doubling } from '../../lab/plan/choice.ts';
import type { LabSpec } from '../../lab/spec.ts';
import { SUITE_FOLDER } from '../../results/format/suite-result.ts';
import { commandText } from '../lab/command-text.ts';
import { FLAGS as LAB_FLAGS, MOST_RUNS, readRunRequest } from '../lab/request.ts';
import { type Arguments, type Flags, nameList, readArguments, seedOf, wholeNumber } from '../terminal/arguments.ts';
import { fromCaller, REPORTS } from '../terminal/caller-folder.ts';
import { UsageError } from '../terminal/failure.ts';
import { writableFolder } from '../terminal/writable-folder.ts';

const LAB_BUDGET_S = 25;
/** The smallest `--budget` that a lab accepts. */
const MIN_LAB_BUDGET_S = 5;

/** Each lab gets these as they were given. */
const PASSED_ON = {
  label: LAB_FLAGS.label,
  machine: LAB_FLAGS.machine,
  pin: LAB_FLAGS.pin,
  memory: LAB_FLAGS.memory,
} as const satisfies Flags;

export const FLAGS = {
  ...PASSED_ON,
  labs: { type: 'list', what: 'measure these labs instead, such as latency,locks' },
  budget: {
    type: 'string',
    what: `time budget in seconds, shared equally by the labs (default ${LAB_BUDGET_S} for each)`,
  },
  runs: {
    type: 'string',
    what: `measure the suite up to ${MOST_RUNS} times, each in its own process and with its own file (default 1); use 6 or more for verdicts`,
  },
  seed: LAB_FLAGS.seed,
  out: LAB_FLAGS.out,
  json: LAB_FLAGS.json,
  open: { type: 'boolean', what: 'open the summary when it is written' },
} as const satisfies Flags;

export interface SuiteRequest {
  readonly labs: readonly { readonly lab: LabSpec; readonly request: RunRequest }[];
  readonly seed: number;
  readonly runs: number;
  /** With `--budget`, the labs use all of it. */
  readonly hasBudget: boolean;
  /** Reproduces the suite. */
  readonly command: string;
  /** The folder for suites' files; it exists and is writable. */
  readonly out: string;
}

/** The exports of labs/suite.ts. */
interface DeclaredSuite {
  readonly default: readonly string[];
  readonly DOUBLING: Readonly<Record<string, Doubling | undefined>>;
}

/** @throws UsageError */
export async function readSuiteRequest(args: Arguments): Promise<SuiteRequest> {
  if (args.words.length > 0)
    throw new UsageError(
      `Expected only flags, found '${args.words[0]}': to choose labs, write ${commandLine('suite', '--labs latency,locks')}.`,
    );
  const declared: DeclaredSuite = await import(pathToFileURL(join(PROJECT, 'labs', 'suite.ts')).href);
  const names = nameList('labs', args.text('labs') ?? declared.default.join(','), labNames());
  const seed = seedOf(args);
  const runs = wholeNumber('runs', args.text('runs') ?? '1', 1, MOST_RUNS);
  const labArgs = readArguments([...labFlags(args, names.length), `--seed=${seed}`], LAB_FLAGS);
  const labs = [];
  for (const lab of await Promise.all(names.map(findLab))) {
    const request = await readRunRequest(lab, labArgs);
    const choice = { ...request.choice, doubling: declared.DOUBLING[lab.name] };
    labs.push({ lab, request: { ...request, choice } });
  }
  const out = writableFolder(join(fromCaller(args.text('out') ?? REPORTS), SUITE_FOLDER));
  return { labs, seed, runs, hasBudget: args.has('budget'), command: commandText('suite', FLAGS, args, seed), out };
}

/** The quick preset's cases, in as many blocks as fit the budget. */
function labFlags(args: Arguments, labs: number): string[] {
  const given = Object.keys(PASSED_ON).flatMap((flag) => {
    const text = args.text(flag);
    return text === undefined ? [] : [`--${flag}=${text}`];
  });
  const budget = args.text('budget');
  if (args.text('machine') !== undefined) {
    if (budget !== undefined)
      throw new UsageError('Expected no --budget with --machine: choose --labs for a shorter run.');
    return ['--quick', ...given];
  }
  const eachS =
    budget === undefined ? LAB_BUDGET_S : wholeNumber('budget', budget, MIN_LAB_BUDGET_S * labs, 86_400) / labs;
  return ['--quick', `--budget=${Math.floor(eachS)}`, ...given];
}
