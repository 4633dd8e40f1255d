/** Describes a step, for tables and diagrams. */
import type { Returned, TraceStep } from './exploration.ts';
import { OP } from './thread-code.ts';

const NAMES: Readonly<Record<number, string>> = {
  [OP.ADD]: 'add',
  [OP.SUB]: 'sub',
  [OP.AND]: 'and',
  [OP.OR]: 'or',
  [OP.XOR]: 'xor',
  [OP.EXCHANGE]: 'exchange',
};

/** `load TAIL → 3`, `plain SLOTS+1 = 7`, `cas STATE FREE → HELD`, `wait EPISODE, sleeps`. */
export function stepText({ event, op, word, sleeps, ...step }: TraceStep): string {
  const { beforeText: before, afterText: after, operandText: operand } = step;
  if (step.text !== undefined) return step.text;
  if (event === 'crashes') return 'crashes';
  if (event === 'times-out') return `wait ${word} times out`;
  if (event === 'wakes-spuriously') return `wakes spuriously on ${word}`;
  switch (op) {
    case OP.RETURNED:
      return 'no access to shared words';
    case OP.READ:
      return `plain ${word} → ${before}`;
    case OP.WRITE:
      return `plain ${word} = ${after}`;
    case OP.LOAD:
      return `load ${word} → ${before}`;
    case OP.STORE:
      return `store ${word} = ${after}`;
    case OP.COMPARE_EXCHANGE:
      return step.hasSwapped ? `cas ${word} ${before} → ${after}` : `cas ${word} fails: ${before}, not ${operand}`;
    case OP.WAIT:
      return sleeps ? `wait ${word} = ${before}, sleeps` : `wait ${word}: it is ${before}, not ${operand}`;
    case OP.NOTIFY:
      return `notify ${word}${operand ? ` (count ${operand})` : ''} wakes ${step.result || 'nobody'}`;
    case OP.AND:
    case OP.OR:
      return `${NAMES[op]} ${word} (mask ${operand}) ${before} → ${after}`;
    default:
      return `${NAMES[op]} ${word} ${before} → ${after}`;
  }
}

/** `tryPop returns 7`. It names the call, so that the value is not read as the result of the step. */
export function returnText({ thread, call, text }: Returned, step: TraceStep): string {
  const owner = thread === step.thread ? '' : ` of thread ${thread}`;
  return `${call.name}${owner} returns ${text}`.trimEnd();
}

/** `tryPush(0, 7)`. */
export function callText({ name, args }: { readonly name: string; readonly args: readonly number[] }): string {
  return `${name}(${args.join(', ')})`;
}
