/** Reasons why the rate of a user's row may not answer their question. Each warning names its remedy. */

import { ThenableVerdict } from '../../adapter/thenable-verdict.ts';
import { commandLine } from '../../io/command-line.ts';
import { counted, listed } from '../../io/counted.ts';
import { shortDuration } from '../../io/quantity.ts';
import { shellWord } from '../../io/shell-word.ts';
import type { Cell, Trial, Warning } from '../../results/format/schema.ts';
import { publicPath } from '../../results/format/stored-command.ts';
import { distinctFunctions } from '../../results/values/function-views.ts';
import { medianTrialNs } from '../../results/values/value.ts';
import { median } from '../../stats/median.ts';
import { emptyFunctionWarnings } from './empty-function.ts';
import {
  callsOf,
  casesOfRow,
  type MeasuredFunction,
  measuredFunctions,
  namedFunctions,
  totalCalls,
} from './measured-functions.ts';
import type { OpenedRow } from './subjects.ts';

/** A thread has starved if another one makes this many times as many calls of the same function. */
const STARVATION_FACTOR = 10;
/** Different functions may differ that much by design. One has starved if it also needs the end of the trial to finish a call. */
const BLOCKED_FACTOR = 1000;
const MAX_BLOCKED_CALLS = 2;
/** Results whose lengths differ by more may be batches of different sizes. */
const BATCH_FACTOR = 1.5;
/** Cold code can explain a call that takes up to this many times as long as the others. */
const STALL_FACTOR = 100;
/** From this size on, a buffer's bytes cost much more than freeing it does. */
const LARGE_BUFFER_BYTES = 8192;
/** A row does little besides allocating if it spends less than this on each buffer and each of its bytes. */
const ALLOCATION_NS = 3000;
const ALLOCATION_NS_PER_BYTE = 0.5;

const TIME_CALL_ALONE = 'To time the call alone, return its result in an array: () => [build()].';
const ADD_ITEMS =
  'Give each export a function items(result) that returns how many items the call has handled, or 0 if it failed.';

/** @param cpus - how many the run may use. */
export function rowWarnings(rows: readonly OpenedRow[], cells: readonly Cell[], cpus: number): Warning[] {
  const functions = rows.flatMap((row) => measuredFunctions(row, cells));
  const parallel = rows.filter(({ name }) => casesOfRow(name, cells).some(({ threads }) => threads > 1));
  return [
    ...thenables(rows, cells),
    ...parallel.flatMap(unsharedMemory),
    ...parallel.flatMap((row) => ownWorkers(row, cells)),
    ...unequalFunctions(rows),
    ...emptyResults(functions),
    ...unequalBatches(rows, cells),
    ...rows.flatMap((row) => rareStall(row, cells, cpus)),
    ...smallBuffers(rows, cells),
    ...functions.flatMap((measured) => starvation(measured, cpus)),
    ...functions.flatMap((measured) => emptyFunctionWarnings(measured, cells, cpus)),
    ...uncheckedResults(rows),
  ];
}

function warning(code: string, message: string, cure: string, evidence: Warning['evidence']): Warning[] {
  return [{ code: `scenario/${code}`, severity: 'warn', message, evidence, cure }];
}

/** They are no errors, because a scenario may have keys of its own. */
export function ignoredKeys(rows: readonly OpenedRow[]): Warning[] {
  const ignored = rows.flatMap(({ name, shape }) => shape.ignoredKeys.map((entry) => ({ ...entry, subject: name })));
  return [...Map.groupBy(ignored, ({ key }) => key)].flatMap(([key, entries]) => {
    const [{ subject, remedy }] = entries;
    const subjects = entries.map((entry) => entry.subject);
    return warning('ignored-key', `The lab ignores ${key} of ${listed(subjects)}.`, remedy, { subject, subjects, key });
  });
}

/** Failed rows count too, because the first thenable's error may explain their failure, unless it is that failure. */
function thenables(rows: readonly OpenedRow[], cells: readonly Cell[]): Warning[] {
  const functions = rows.flatMap((row) =>
    namedFunctions(row).map(({ name, shape }) => ({
      name,
      subject: row.name,
      verdict: new ThenableVerdict(row.verdictsKey, shape.index),
    })),
  );
  const failedRows = new Set(cells.filter(({ error }) => error !== undefined).map(({ subject }) => subject));
  const decided = functions.filter(
    ({ subject, verdict }) => verdict.isAwaited !== undefined && !(verdict.hasFailed && failedRows.has(subject)),
  );
  return [...Map.groupBy(decided, ({ verdict }) => verdict.reason)].flatMap(([reason, group]) => {
    const names = listed(group.map(({ name }) => name));
    const subjects = [...new Set(group.map(({ subject }) => subject))];
    if (group[0].verdict.isAwaited)
      return warning(
        'awaited-thenable',
        `The results of ${names} have a then method, so the lab awaits them, and the times include that.`,
        `${TIME_CALL_ALONE} If you mean to await it, declare the function async.`,
        { subjects },
      );
    return warning(
      'unawaited-thenable',
      `The results of ${names} have a then method, but are not awaited, because the first one ${reason}. The times cover only the call, so they are compared only with other rows that are not awaited.`,
      `If you mean to await the result, remove that cause. ${TIME_CALL_ALONE}`,
      { subjects, reason },
    );
  });
}

function unsharedMemory({ name, shape, subject: { sharesMemory = true } }: OpenedRow): Warning[] {
  const { captured = [], usesAtomics = false } = shape.memoryUse ?? {};
  if (captured.length === 0 && (sharesMemory || !usesAtomics)) return [];
  const reason =
    captured.length > 0
      ? `each loads the module, and has its own ${listed(captured)}`
      : 'they use Atomics, but setup() returns no SharedArrayBuffer';
  return warning(
    'unshared-memory',
    `The threads of ${name} use memory that they do not share: ${reason}.`,
    'Return the shared memory from setup(), and take it from the function’s first argument.',
    { subject: name, variables: captured },
  );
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

/** A case's value is that of its typical trial, which cannot contain a call that is longer than itself. */
function rareStall({ name }: OpenedRow, cells: readonly Cell[], cpus: number): Warning[] {
  // With more threads than CPUs, a thread may spin for as long as another one is descheduled.
  for (const cell of casesOfRow(name, cells).filter(({ threads }) => threads <= cpus)) {
    const stallNs = 1e6 * (cell.maxOverrunMs ?? 0);
    const trialNs = medianTrialNs(cell);
    const calls = median(cell.trials.map(({ perThread }) => Math.min(...perThread.map(callsOf))));
    if (stallNs <= trialNs || stallNs <= (STALL_FACTOR * trialNs) / calls) continue;
    return warning(
      'rare-stall',
      `One call of ${name} took ${shortDuration(stallNs)}, longer than a typical trial. If such calls recur, its rate is too high.`,
      'Do enough work in each call to include one of them, and count it with items.',
      { subject: name, stallNs },
    );
  }
  return [];
}

/** V8 frees buffers on other threads, which go on after the row's slice has ended. */
function smallBuffers(rows: readonly OpenedRow[], cells: readonly Cell[]): Warning[] {
  const isAffected = ({ trials }: Cell): boolean => 2 * trials.filter(mostlyAllocates).length > trials.length;
  const subjects = rows.map(({ name }) => name).filter((name) => casesOfRow(name, cells).some(isAffected));
  if (subjects.length === 0) return [];
  return warning(
    'background-work',
    `The calls of ${listed(subjects)} look too fast: they allocate small ArrayBuffers, and V8 frees those in the background, partly outside the timed trials.`,
    'Confirm the result in your own program, where such a call can take over twice as long.',
    { subjects },
  );
}

function mostlyAllocates({ figures, durationNs, perThread }: Trial): boolean {
  const { buffers = 0, bufferBytes = 0 } = figures ?? {};
  const areSmall = bufferBytes < LARGE_BUFFER_BYTES * buffers;
  return areSmall && perThread.length * durationNs < ALLOCATION_NS * buffers + ALLOCATION_NS_PER_BYTE * bufferBytes;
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

function uncheckedResults(rows: readonly OpenedRow[]): Warning[] {
  const unchecked = rows.filter(({ shape }) => shape.hasAfter);
  return [...Map.groupBy(unchecked, ({ file }) => file.typed)].flatMap(([typed, own]) => {
    const subjects = own.map(({ name }) => name);
    return warning(
      'unchecked',
      `The lab does not call after() of ${listed(subjects)}, so incorrect code can win.`,
      `Check it with ${commandLine('explore', shellWord(publicPath(typed)))}.`,
      { subjects },
    );
  });
}
