/** Model-checks the `after` of a lab's row. */
import { commandLine } from '../../io/command-line.ts';
import { shellWord } from '../../io/shell-word.ts';
import type { AfterCheck } from '../../lab/user-labs/row-faults.ts';
import { publicPath } from '../../results/format/stored-command.ts';

export const checkAfter: AfterCheck = async ({ file, shape }, cases, signal) => {
  const { violatedAfter } = await import('../../check/js/violated-after.ts');
  const valuesOf = (name: string): number[] => [...new Set(cases.map((params) => params[name]))];
  const { threads, ...params } = Object.fromEntries(
    [...shape.options, 'threads'].map((name) => [name, valuesOf(name)]),
  );
  const violation = (values: typeof params): Promise<string | undefined> =>
    violatedAfter({ ...file, scenarios: [{ ...shape, params: values }] }, signal);
  // A check may be written only for the listed functions, or only for the run's thread counts. Wrong code fails both.
  const sentence = await violation(params);
  if (sentence === undefined || (await violation({ ...params, threads })) === undefined) return undefined;
  const command = commandLine('explore', `${shellWord(publicPath(file.typed))} --program ${shellWord(shape.name)}`);
  return `Its own check fails in the model checker: ${sentence.split('\n')[0].replace(/[.:]$/, '')}. To see the interleaving, run ${command}.`;
};
