/** Messages and faults in a few words, for diagrams and logs. */
import type { Fault } from './faults.ts';
import type { Body } from './program.ts';

/** `accept #7 proposal {ballot 1, value v1}`; an answer names its request: `accepted to #7`. */
export function messageText({ type, msg_id, in_reply_to, ...fields }: Body): string {
  const id = msg_id === undefined ? '' : ` #${msg_id}`;
  const request = in_reply_to === undefined ? '' : ` to #${in_reply_to}`;
  return `${valueText(type)}${id}${request} ${entriesText(Object.entries(fields))}`.trimEnd();
}

/** Longer texts, lists and objects are cut: a message may hold anything. */
const MOST_PARTS = 8;
const MOST_CHARACTERS = 100;

function entriesText(entries: readonly (readonly [unknown, unknown])[]): string {
  return listed(entries, ([name, value]) => `${valueText(name)} ${valueText(value)}`);
}

/** Also for notes. */
export function valueText(value: unknown): string {
  if (Array.isArray(value)) return `[${listed(value, valueText)}]`;
  if (value instanceof Set) return valueText([...value]);
  if (value instanceof Map) return `{${entriesText([...value])}}`;
  // Not `instanceof Object`, which is false for an object without a prototype.
  if (Object(value) === value) return `{${entriesText(Object.entries(value as object))}}`;
  const text = String(value);
  return text.length > MOST_CHARACTERS ? `${text.slice(0, MOST_CHARACTERS)}…` : text;
}

function listed<Part>(parts: readonly Part[], textOf: (part: Part) => string): string {
  const texts = parts.slice(0, MOST_PARTS).map(textOf);
  return [...texts, ...(parts.length > MOST_PARTS ? [`… ${parts.length - MOST_PARTS} more`] : [])].join(', ');
}

export function faultText(fault: Fault): string {
  switch (fault.kind) {
    case 'crash':
      return fault.forgets ? 'crash, disk erased' : 'crash';
    case 'pause':
      return 'pause';
    case 'skew':
      return `clock ${fault.byMs > 0 ? '+' : ''}${fault.byMs} ms`;
    case 'partition':
      return fault.lost === undefined ? 'cut off' : fault.lost === 'in' ? 'receives nothing' : 'cannot be heard';
    default:
      return linkText(fault);
  }
}

type LinkFault = Extract<Fault, { kind: 'drop' | 'duplicate' | 'delay' }>;

/** `30 % of messages from a to b are lost`. */
function linkText(fault: LinkFault): string {
  const { kind, chance = 1, from, to, type } = fault;
  const messages = type === undefined ? 'messages' : `'${valueText(type)}' messages`;
  const share = chance < 1 ? `${Math.round(100 * chance)} % of ${messages}` : messages;
  const fate = { drop: 'are lost', duplicate: 'come twice', delay: 'are late' }[kind];
  return `${share}${from ? ` from ${from}` : ''}${to ? ` to ${to}` : ''} ${fate}`;
}

/** Milliseconds; with a digit after the point in runs that end within 100 ms. */
export function timeText(ms: number, endMs: number): string {
  return String(Number(ms.toFixed(endMs < 100 ? 1 : 0)));
}
