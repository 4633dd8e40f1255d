/** Model-checks the `after` of a lab's row. */

import type { Failure } from '../../check/explore/exploration.ts';
import { commandLine } from '../../io/command-line.ts';
import { publicPath } from '../../io/public-text.ts';
import { reason } from '../../io/reason.ts';
import { shellWord } from '../../io/shell-word.ts';
import type { AfterCheck } from '../../lab/user-labs/row-faults.ts';

export const checkAfter: AfterCheck = async ({ file, shape }, cases, signal) => {
  const { violatedAfter } = await import('../../check/js/violated-after.ts');
  const valuesOf = (name: string): number[] => [...new Set(cases.map((params) => params[name]))];
  const { threads, ...params } = Object.fromEntries(
    [...shape.options, 'threads'].map((name) => [name, valuesOf(name)]),
  );
  const violation = (values: typeof params): Promise<Failure | undefined> =>
    violatedAfter({ ...file, scenarios: [{ ...shape, params: values }] }, signal);
  // A check may be written only for the listed functions, or only for the run's thread counts. Wrong code fails both.
  const failure = await violation(params);
  if (failure === undefined || (await violation({ ...params, threads })) === undefined) return undefined;
  const command = commandLine('explore', `${shellWord(publicPath(file.typed))} --program ${shellWord(shape.name)}`);
  const { sentence, publicSentence = sentence } = failure;
  const violated = { text: firstClause(sentence), publicText: firstClause(publicSentence) };
  return reason`Its own check fails in the model checker: ${violated}. To see the interleaving, run ${command}.`;
};

function firstClause(sentence: string): string {
  return sentence.split('\n')[0].replace(/[.:]$/, '');
}
