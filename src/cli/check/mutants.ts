/** `npm run mutants`: breaks every kernel in all known ways and reports whether the checks notice. */
import { availableParallelism } from 'node:os';
import { basename } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { EQUIVALENTS, listErrors } from '../../check/mutants/equivalents.ts';
import { fromProject } from '../../check/mutants/identity.ts';
import { OPERATORS } from '../../check/mutants/operators.ts';
import { runMutants } from '../../check/mutants/run.ts';
import { scoreOf } from '../../check/mutants/score.ts';
import { type FileToMutate, filesToMutate, type Target, targetsOf } from '../../check/mutants/targets.ts';
import { discover } from '../../kernel/registry.ts';
import { type Arguments, type Flags, knownName, nameList, wholeNumber } from '../terminal/arguments.ts';
import type { Command } from '../terminal/command.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { Output } from '../terminal/output.ts';
import { mutantsJson, printMutants } from './mutants-print.ts';

const FLAGS = {
  operator: { type: 'list', what: 'only these operators, such as drop-wake,plain-load' },
  jobs: { type: 'string', what: 'number of worker threads (default: one per CPU)' },
  json: { type: 'boolean', what: 'print every mutant and its result as JSON' },
} as const satisfies Flags;

/** Most programs run for milliseconds. V8 would take longer to optimize their large functions than they run. */
setFlagsFromString('--max-optimized-bytecode-size=3000');

export default {
  usage: '[SUBJECT…] [flags]',
  flags: FLAGS,
  examples: ['tas', 'mcs --operator drop-wake'],
  notes: ['Without a SUBJECT, all algorithms are mutated.'],
  run: mutants,
} satisfies Command;

async function mutants(args: Arguments): Promise<number> {
  const operator = args.text('operator');
  const names = OPERATORS.map(({ name }) => name);
  const operators = operator === undefined ? names : nameList('operator', operator, names);
  const jobs = args.text('jobs');
  const threads = jobs === undefined ? availableParallelism() : wholeNumber('jobs', jobs, 1, 1024);
  const targets = chosen(filesToMutate((await discover()).subjects), args.words);

  const output = new Output(args.has('json'), new AbortController());
  const { outcomes, unsound } = await runMutants(targets, {
    threads,
    wants: (mutant) => operators.includes(mutant.operator),
    onTried: (done, total, what) => output.progress.step(done, total, what),
  });
  output.progress.end();

  const paths = targets.map(({ path }) => fromProject(path));
  const listed = args.words.length === 0 ? EQUIVALENTS : EQUIVALENTS.filter(({ path }) => paths.includes(path));
  const mutants = targets.flatMap((target) => target.mutants);
  const errors = [...unsound, ...listErrors(mutants, listed)];
  if (args.has('json')) process.stdout.write(`${JSON.stringify(mutantsJson(outcomes, errors), null, 2)}\n`);
  else printMutants(output, outcomes, errors);
  await output.flush();
  const { survivors, wronglyListed } = scoreOf(outcomes);
  return survivors.length + wronglyListed.length + errors.length > 0 ? EXIT.incorrect : EXIT.done;
}

/** @throws UsageError for an unknown name, or a file without mutants. */
function chosen(files: readonly FileToMutate[], words: readonly string[]): readonly Target[] {
  const nameOf = ({ path }: FileToMutate): string => basename(path, '.ts');
  const names = words.map((word) => knownName('subject or shared piece', word, files.map(nameOf)));
  const targets = targetsOf(names.length === 0 ? files : files.filter((file) => names.includes(nameOf(file))));
  const empty = names.find((name) => !targets.some((target) => nameOf(target) === name));
  if (empty !== undefined) throw new UsageError(`${empty} has no code to mutate. Name an algorithm instead.`);
  return targets;
}
