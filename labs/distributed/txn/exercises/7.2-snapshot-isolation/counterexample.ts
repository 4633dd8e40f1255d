/** Shrinks a history that violates the specification, and puts it into words. */
import { counted } from 'crosscore/exercise';
import type { Step } from './histories.ts';
import { firstViolation, type Program, text } from './specification.ts';

/** Shrinking ends after this many calls. */
const MAX_CALLS = 50_000;
/** A history of up to this many steps is shown in full. */
const MAX_SHOWN_STEPS = 18;

/** The diagnosis, or undefined if the program answers every call correctly. */
export function counterexample(program: Program, history: readonly Step[]): string | undefined {
  const first = firstViolation(program, history);
  if (!first) return undefined;
  const steps = shrunk(program, history.slice(0, first.at + 1));
  const numbers = [...new Set(steps.map(({ by }) => by))];
  const nameOf = (by: number): string => `T${numbers.indexOf(by) + 1}`;
  const violation = firstViolation(program, steps, nameOf);
  if (!violation) return 'The same calls get different answers from two databases. Each must start empty.';
  const words = excerpt(steps.slice(0, violation.at + 1), (step) => `${nameOf(step.by)} ${callText(step)}`);
  const last = words.pop();
  return `${words.join(', ')}. Then ${last} and ${violation.clause}`;
}

/** Of a long history, only the steps around the beginning of the transaction that fails, and the last ones. */
function excerpt(steps: readonly Step[], textOf: (step: Step) => string): string[] {
  if (steps.length <= MAX_SHOWN_STEPS) return steps.map(textOf);
  const half = MAX_SHOWN_STEPS / 2;
  const began = steps.findIndex(({ by }) => by === steps[steps.length - 1].by);
  const start = Math.max(0, Math.min(began - 3, steps.length - MAX_SHOWN_STEPS));
  const gap = (count: number): string[] => (count > 0 ? [`… ${counted(count, 'more call')} …`] : []);
  return [
    ...gap(start),
    ...steps.slice(start, start + half).map(textOf),
    ...gap(steps.length - MAX_SHOWN_STEPS - start),
    ...steps.slice(-half).map(textOf),
  ];
}

/** Removes ever shorter stretches of steps, as long as a violation remains. */
function shrunk(program: Program, history: readonly Step[]): readonly Step[] {
  let steps = history;
  let calls = 0;
  for (let length = Math.ceil(steps.length / 2); length > 0 && calls < MAX_CALLS; ) {
    const before = steps.length;
    for (let end = steps.length - 1; end > 0 && calls < MAX_CALLS; end = Math.min(end - length, steps.length - 1)) {
      const removed = new Set(steps.slice(Math.max(0, end - length), end));
      const gone = new Set([...removed].filter(({ kind }) => kind === 'begin').map(({ by }) => by));
      const rest = steps.filter((step) => !removed.has(step) && !gone.has(step.by));
      const violation = firstViolation(program, rest);
      calls += rest.length;
      if (violation) steps = rest.slice(0, violation.at + 1);
    }
    if (length > 1 || steps.length === before) length = Math.floor(length / 2);
  }
  return steps;
}

function callText(step: Step): string {
  switch (step.kind) {
    case 'write':
      return `writes ${text(step.key)} = ${text(step.value)}`;
    case 'read':
    case 'delete':
      return `${step.kind}s ${text(step.key)}`;
    case 'scan':
      return `scans from ${text(step.from)} to ${text(step.to).replace('\uffff', '\\uffff')}`;
    case 'commit':
      return 'calls commit';
    default:
      return `${step.kind}s`;
  }
}
