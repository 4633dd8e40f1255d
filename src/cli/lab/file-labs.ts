/** `lab ./mine.js` and `lab locks ./mine.js`: checks the user's files and flags, and makes a lab of them. */

import { commandLine } from '../../io/command-line.ts';
import { shellWord } from '../../io/shell-word.ts';
import { discover } from '../../kernel/registry.ts';
import { withOwn } from '../../lab/plan/own-registry.ts';
import type { LabSpec } from '../../lab/spec.ts';
import { adapterLab } from '../../lab/user-labs/adapter-lab.ts';
import { messageFile, requestFile } from '../../lab/user-labs/message-file.ts';
import { scenarioRows, withDistinctNames } from '../../lab/user-labs/row-names.ts';
import { ignoredKeys } from '../../lab/user-labs/row-warnings.ts';
import { declaredValues, scenarioLab } from '../../lab/user-labs/scenario-lab.ts';
import { COUNTERPARTS } from '../../lab/user-labs/subjects.ts';
import type { MeasuredKind, Shape } from '../../user-modules/adapter.ts';
import {
  type FoundAdapter,
  type FoundScenarios,
  findMessage,
  findRunnable,
  isModulePath,
  MESSAGE_GUIDE,
} from '../../user-modules/inspect.ts';
import type { Unrelated } from '../../user-modules/shape.ts';
import { type Arguments, nameList } from '../terminal/arguments.ts';
import { fromCaller } from '../terminal/caller-folder.ts';
import { UsageError } from '../terminal/failure.ts';
import { checkAfter } from './check-after.ts';
import { readOverrides } from './scenario-params.ts';

const GUIDE = 'docs/guide/experiments.md';

const LABS: Readonly<Record<MeasuredKind, string>> = {
  lock: 'locks',
  semaphore: 'locks',
  rwlock: 'rwlocks',
  barrier: 'barriers',
  counter: 'counters',
  queue: 'ringbuf',
};

/** @throws UsageError, ContractError */
export async function labOfFiles(lab: LabSpec, words: readonly string[], args: Arguments): Promise<LabSpec> {
  requireFiles(words, args);
  const messages = lab.forMessage ? await Promise.all(words.map((word) => findMessage(fromCaller(word)))) : [];
  const at = messages.findIndex(Boolean);
  const message = messages[at];
  if (message === undefined || lab.forMessage === undefined) return labOfAdapters(lab, words, args);
  if (words.length > 1)
    throw new UsageError(`${words[at]} exports a message, which is measured by itself. Name only that file.`);
  if (message.reply && lab.forRequests) {
    refusePlacement(args);
    const file = await requestFile(message, message.reply);
    const names = file.ways.map(({ spec }) => spec.name);
    return lab.forRequests({ ...file, named: namedSubjects(args, names) });
  }
  const file = messageFile(message, withOwn(lab, await discover()).subjects);
  const names = file.ways.map(({ spec }) => spec.name);
  return lab.forMessage({ ...file, named: namedSubjects(args, names) });
}

function refusePlacement(args: Arguments): void {
  if (args.text('threads') !== undefined)
    throw new UsageError('Requests have one caller. To set the number of workers, use --param workers=N.');
  if ((args.text('pin') ?? 'none') !== 'none')
    throw new UsageError('Requests are measured without pinning, as a program runs. Leave --pin out.');
}

async function labOfAdapters(lab: LabSpec, words: readonly string[], args: Arguments): Promise<LabSpec> {
  const adapters = (await findFiles(words, lab.forMessage ? noMessage : notRunnable)).map((file, at) => {
    if ('shape' in file && isMeasured(file.shape) && LABS[file.shape.kind] === lab.name)
      return { ...file, shape: file.shape };
    throw wrongLab(words[at], file);
  });
  const { kind } = COUNTERPARTS[adapters[0].shape.kind];
  const builtIn = withOwn(lab, await discover()).subjects.filter(({ spec }) => spec.kind === kind);
  const known = [...adapters.map(({ name }) => name), ...builtIn.map(({ spec }) => spec.name)];
  return adapterLab(lab, adapters, builtIn, namedSubjects(args, known));
}

/** @throws UsageError, ContractError */
export async function labOfScenarios(args: Arguments): Promise<LabSpec> {
  requireFiles(args.words, args);
  const files = (await findFiles(args.words, notRunnable)).map((file, at) => {
    const word = args.words[at];
    if ('shape' in file) throw wrongLab(word, file);
    if (file.scenarios.some(({ threads }) => threads > 0)) return { ...file, typed: word };
    throw new UsageError(
      `${word} has only scenarios with main(). A lab times those with setup() and threads: see ${GUIDE}.`,
    );
  });
  const all = scenarioRows(files);
  const rows = all.filter(({ shape }) => shape.threads > 0);
  const named = namedSubjects(
    args,
    rows.map(({ name }) => name),
  );
  const declared = declaredValues(rows);
  const chosen = rows.filter(({ name }) => named?.includes(name) ?? true);
  const lab = await scenarioLab(chosen, declared, readOverrides(args, declared, chosen.length), checkAfter);
  return { ...lab, earlyWarnings: ignoredKeys(named === null ? all : chosen) };
}

function requireFiles(words: readonly string[], args: Arguments): void {
  const extra = words.find((word) => !isModulePath(word));
  if (extra !== undefined)
    throw new UsageError(`Expected flags after the lab, found '${extra}': see ${commandLine('lab', '--help')}.`);
  const flag = ['also', 'machine', 'mine'].find((name) => args.has(name) || args.text(name) !== undefined);
  if (flag !== undefined || args.text('backend') === 'wasm')
    throw new UsageError(
      `Your files are measured in JavaScript and on this machine. Leave --${flag ?? 'backend'} out, or see ${GUIDE}.`,
    );
}

/** @param ifUnrelated - words the error for a file that is neither. */
async function findFiles(
  words: readonly string[],
  ifUnrelated: typeof notRunnable,
): Promise<(FoundAdapter | FoundScenarios)[]> {
  const files = await Promise.all(words.map((word) => findRunnable(fromCaller(word), ifUnrelated(word))));
  const repeated = files.findIndex(({ path }, at) => files.slice(0, at).some((earlier) => earlier.path === path));
  if (repeated >= 0) throw new UsageError(`${words[repeated]} is named twice. To compare a file with itself, copy it.`);
  return withDistinctNames(files);
}

function noMessage(word: string): () => string {
  return () =>
    [
      `${word} exports neither a message nor an adapter of a queue. Export a function that returns your i-th message:`,
      '',
      "  export const message = (i) => ({ id: i, level: 'info' });",
      '',
      `See ${MESSAGE_GUIDE}, or for adapters ${GUIDE}.`,
    ].join('\n');
}

function notRunnable(word: string): (unrelated: Unrelated) => string {
  const lines = [
    `${word} exports neither a scenario nor an adapter. Export each benchmark in this form, without the calls of any other benchmark tool:`,
    '',
    '  const setup = () => Array.from({ length: 200 }, (_, i) => i);',
    '  export const slice = { setup, threads: [(list) => list.slice()] };',
    '  export const spread = { setup, threads: [(list) => [...list]] };',
    '',
    `See ${GUIDE}.`,
  ].join('\n');
  const command = commandLine('lab:function', shellWord(word));
  return ({ exportsFunction, exportsMessage }) => {
    if (exportsMessage) return `${word} exports a message: run ${commandLine('lab:ringbuf', shellWord(word))}.`;
    return exportsFunction
      ? `${lines} To find out whether an exported function gains from threads, run ${command}.`
      : lines;
  };
}

function namedSubjects(args: Arguments, known: readonly string[]): string[] | null {
  const text = args.text('subjects');
  return text === undefined ? null : nameList('subjects', text, known);
}

function isMeasured(shape: Shape): shape is Shape<MeasuredKind> {
  return shape.kind in LABS;
}

function wrongLab(word: string, file: FoundAdapter | FoundScenarios): UsageError {
  if (!('shape' in file))
    return new UsageError(`${word} exports scenarios: run ${commandLine('lab', shellWord(word))}.`);
  const { shape } = file;
  if (!isMeasured(shape))
    return new UsageError(`No lab measures an adapter of the kind '${shape.kind}'. Check it with explore or stress.`);
  return new UsageError(`${word} is a ${shape.kind}: run ${commandLine(`lab:${LABS[shape.kind]}`, shellWord(word))}.`);
}
