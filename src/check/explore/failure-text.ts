/**
 * Renders a failing execution as text: a sentence, a table with one column per thread, and each thread's final state.
 */
import { fitWidth, padWidth, wrapWidth } from '../../io/text-width.ts';
import type { Failure, TraceStep } from './exploration.ts';
import { callText, returnText, stepText } from './step-text.ts';

/** A step does not fit into a narrower column. */
const LEAST_COLUMN = 18;
const NUMBER_WIDTH = 5;
/** Width of a step's number and thread if there is no room for columns. */
const ALONE = 8;
/** A long execution is cut to this many steps at its start and at its end. */
const SHOWN_STEPS = 40;
/** In between, this many steps remain before and after a faulty one. */
const CONTEXT_STEPS = 3;
/** A livelock marks all steps that repeat; only the first ones get context. */
const MAX_CONTEXTS = 2;

export function failureText(failure: Failure, columns: number): string[] {
  const hint = failure.hint ? wrapWidth(failure.hint, columns) : [];
  return [...wrapWidth(failure.sentence, columns), ...hint, '', ...stepsText(failure, columns)];
}

/** The same without the sentence. @param flag - shows the steps that are omitted. */
export function stepsText(failure: Failure, columns: number, shownSteps = SHOWN_STEPS, flag = '--html'): string[] {
  const threads = failure.ends.length;
  const width = Math.floor((columns - NUMBER_WIDTH) / threads) - 2;
  const isTable = width >= LEAST_COLUMN;
  const lines: string[] = [];
  if (isTable)
    lines.push(
      row(
        'step',
        failure.ends.map((_, thread) => `thread ${thread}`),
        width,
      ),
    );
  const culprits = failure.culprits.slice(0, MAX_CONTEXTS);
  const isShown = (index: number): boolean =>
    index < shownSteps ||
    index >= failure.steps.length - shownSteps ||
    culprits.some((culprit) => Math.abs(index - culprit) <= CONTEXT_STEPS);
  let last = -1;
  let omitted = 0;
  for (const [index, step] of failure.steps.entries()) {
    if (!isShown(index)) {
      omitted++;
      continue;
    }
    if (omitted > 0)
      lines.push(
        '',
        `… ${omitted} ${omitted === 1 ? 'step' : 'steps'} omitted; ${flag} shows ${omitted === 1 ? 'it' : 'them'}.`,
      );
    omitted = 0;
    const isCulprit = failure.culprits.includes(index);
    const number = `${isCulprit ? '>' : ' '}${index}`;
    if (isTable && last >= 0 && last !== step.thread) lines.push('');
    last = step.thread;
    for (const [i, text] of cell(step, isTable ? width : columns - ALONE).entries()) {
      const label = i === 0 ? number : '';
      if (isTable)
        lines.push(
          row(
            label,
            failure.ends.map((_, thread) => (thread === step.thread ? text : '')),
            width,
          ),
        );
      else lines.push(fitWidth(`${label.padStart(4)} ${step.thread}: ${text}`, columns));
    }
  }
  lines.push('');
  if (failure.sources?.length)
    lines.push(
      ...failure.sources.flatMap((line) =>
        wrapWidth(line, columns - 4).map((part, i) => (i === 0 ? part : `    ${part}`)),
      ),
      '',
    );
  for (const [thread, end] of failure.ends.entries()) lines.push(...wrapWidth(`Thread ${thread} ${end}.`, columns));
  const switches = failure.preemptions === 1 ? '1 preemption' : `${failure.preemptions} preemptions`;
  lines.push(`${failure.steps.length} steps, ${switches} (switches away from a thread that could have continued).`);
  lines.push(...wrapWidth('">": key step; "from 8": reads the value written by step 8; "plain": not atomic.', columns));
  return lines;
}

/** A step's lines, each at most `width` wide: the operation that starts, the step, the results returned. */
function cell(step: TraceStep, width: number): string[] {
  const lines: string[] = [];
  const add = (text: string): void => {
    for (const [i, line] of wrapWidth(text, width - 4).entries()) lines.push(`${i === 0 ? '  ' : '    '}${line}`);
  };
  if (step.begins) lines.push(...wrapWidth(`${callText(step.begins)}:`, width));
  const read = step.readsFrom === null ? '' : `, from ${step.readsFrom}`;
  const woken = step.wokenBy === null ? '' : `, woken by ${step.wokenBy}`;
  add(`${stepText(step)}${read}${woken}${step.place ? ` (${step.place})` : ''}`);
  for (const returned of step.returned) add(returnText(returned, step));
  return lines;
}

function row(label: string, cells: readonly string[], width: number): string {
  return `${label.padStart(NUMBER_WIDTH - 1)}  ${cells.map((text) => padWidth(text, width, 'left')).join('  ')}`.trimEnd();
}
