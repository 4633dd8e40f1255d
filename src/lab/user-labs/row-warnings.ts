/** Reasons why the true rate of a user's row may not answer their question. Each warning names its remedy. */

import { counted, listed } from '../../io/counted.ts';
import type { Cell, Trial, Warning } from '../../results/format/schema.ts';
import { distinctFunctions } from '../../results/values/function-views.ts';
import { median } from '../../stats/median.ts';
import { emptyFunctionWarnings } from './empty-function.ts';
import { callsOf, casesOfRow, type MeasuredFunction, measuredFunctions, totalCalls } from './measured-functions.ts';
import type { OpenedRow, ScenarioRow } from './subjects.ts';

/** A thread has starved if another one makes this many times as many calls of the same function. */
const STARVATION_FACTOR = 10;
/** Different functions may differ that much by design. One has starved if it also needs the end of the trial to finish a call. */
const BLOCKED_FACTOR = 1000;
const MAX_BLOCKED_CALLS = 2;
/** Results whose lengths differ by more may be batches of different sizes. */
const BATCH_FACTOR = 1.5;

const ADD_ITEMS =
  'Give each export a function items(result) that returns how many items the call has handled, or 0 if it failed.';

/** @param cpus - how many the run may use. */
export function rowWarnings(rows: readonly OpenedRow[], cells: readonly Cell[], cpus: number): Warning[] {
  const functions = rows.flatMap((row) => measuredFunctions(row, cells));
  const parallel = rows.filter(({ name }) => casesOfRow(name, cells).some(({ threads }) => threads > 1));
  return [
    ...parallel.flatMap((row) => ownWorkers(row, cells)),
    ...unequalFunctions(rows),
    ...emptyResults(functions),
    ...unequalBatches(rows, cells),
    ...functions.flatMap((measured) => starvation(measured, cpus)),
    ...functions.flatMap((measured) => emptyFunctionWarnings(measured, cells, cpus)),
  ];
}

function warning(code: string, message: string, cure: string, evidence: Warning['evidence']): Warning[] {
  return [{ code: `scenario/${code}`, severity: 'warn', message, evidence, cure }];
}

/** They are no errors, because a scenario may have keys of its own. */
export function ignoredKeys(rows: readonly ScenarioRow[]): Warning[] {
  const ignored = rows.flatMap(({ name, shape }) =>
    shape.ignoredKeys.flatMap((entry) => (entry.changesCalls ? [] : { ...entry, subject: name })),
  );
  return [...Map.groupBy(ignored, ({ key }) => key)].flatMap(([key, entries]) => {
    const [{ subject, remedy }] = entries;
    const subjects = entries.map((entry) => entry.subject);
    return warning('ignored-key', `The lab ignores ${key} of ${listed(subjects)}.`, remedy, { subject, subjects, key });
  });
}

function ownWorkers({ name }: OpenedRow, cells: readonly Cell[]): Warning[] {
  const trials = casesOfRow(name, cells).flatMap((cell) => cell.trials);
  if (!trials.some(({ figures }) => (figures?.threadsWithWorkers ?? 0) > 1)) return [];
  return warning(
    'own-workers',
    `Each thread of ${name} starts its own workers, so with several threads their pools compete for the CPUs.`,
    'To compare one pool with inline code, add --threads 1.',
    { subject: name },
  );
}

function unequalFunctions(rows: readonly OpenedRow[]): Warning[] {
  const { single = [], mixed = [] } = Object.groupBy(rows, ({ shape }) =>
    distinctFunctions(shape.functions).length > 1 ? 'mixed' : 'single',
  );
  if (single.length === 0 || mixed.length === 0) return [];
  const [whole, partial] = [single, mixed].map((some) => some.map(({ name }) => name));
  return warning(
    'unequal-functions',
    `All threads of ${listed(whole)} are compared with only the last function of ${listed(partial)}.`,
    'If the other functions do the same work, use one function that takes the thread’s index.',
    { subjects: partial },
  );
}

function emptyResults(functions: readonly MeasuredFunction[]): Warning[] {
  const affected = functions.filter(({ cases, threadsIn }) => {
    const emptyShare = (trial: Trial): number => {
      const threads = threadsIn(trial);
      return threads.reduce((sum, { failedTries }) => sum + (failedTries ?? 0), 0) / totalCalls(threads);
    };
    return cases.some(({ trials }) => median(trials.map(emptyShare)) > 0.5);
  });
  if (affected.length === 0) return [];
  return warning(
    'empty-results',
    `Most calls of ${listed(affected.map(({ name }) => name))} returned an empty result, such as false or undefined. If those attempts failed, the rates count them as work.`,
    ADD_ITEMS,
    { subjects: [...new Set(affected.map(({ evidence }) => evidence.subject))] },
  );
}

function unequalBatches(rows: readonly OpenedRow[], cells: readonly Cell[]): Warning[] {
  const cases = rows.filter(({ shape }) => !shape.countsItems).flatMap(({ name }) => casesOfRow(name, cells));
  const lengthIn = ({ trials }: Cell): number =>
    Math.max(1, median(trials.map(({ figures, slices = 1 }) => (figures?.resultLengths ?? 0) / slices)));
  for (const compared of Map.groupBy(cases, ({ params }) => JSON.stringify(params)).values()) {
    const [longest, ...others] = compared.sort((a, b) => lengthIn(b) - lengthIn(a));
    const shorter = others.find((cell) => lengthIn(longest) > BATCH_FACTOR * lengthIn(cell));
    if (shorter === undefined) continue;
    return warning(
      'unequal-batches',
      `${longest.subject} returns arrays of ${Math.round(lengthIn(longest))} elements, unlike ${shorter.subject}, but each call counts once.`,
      ADD_ITEMS,
      { subject: longest.subject },
    );
  }
  return [];
}

/** With more threads than CPUs, the scheduler may not run a thread for a whole trial. */
function starvation(measured: MeasuredFunction, cpus: number): Warning[] {
  for (const { threads, trials } of measured.cases.filter((cell) => cell.threads <= cpus).toReversed()) {
    const starved = trials.flatMap((trial) => starvedIn(trial, measured) ?? []);
    if (2 * starved.length <= trials.length) continue;
    const { min, max } = starved.sort((a, b) => a.max / a.min - b.max / b.min)[starved.length >> 1];
    return warning(
      'starvation',
      `A thread of ${measured.name} starved: in a typical trial with ${threads} threads, it made ${counted(min, 'call')} while another made ${max.toLocaleString('en-US')}.`,
      'Use a fair lock, or add work between the calls. Threads that do different work need different functions.',
      { ...measured.evidence, threads, minCalls: min, maxCalls: max },
    );
  }
  return [];
}

function starvedIn(trial: Trial, { threadsIn }: MeasuredFunction): { min: number; max: number } | undefined {
  const { perThread, rankedOps, slices = 1 } = trial;
  const own = threadsIn(trial);
  // The sums look fair if another thread wins each slice.
  const isRanked = rankedOps && own.length === perThread.length && own[0].calls === undefined;
  const calls = isRanked ? rankedOps : own.map(callsOf);
  const [min, max] = [Math.min(...calls), Math.max(...calls)];
  if (max > STARVATION_FACTOR * min) return { min, max };
  const maxOfAll = Math.max(...perThread.map(callsOf));
  return min <= MAX_BLOCKED_CALLS * slices && maxOfAll > BLOCKED_FACTOR * min ? { min, max: maxOfAll } : undefined;
}
