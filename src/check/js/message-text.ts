/** Describes the steps of a trace that involve ports and workers. */

import { inspect } from 'node:util';
import { classAndCode } from '../../user-modules/thrown.ts';
import type { Mailboxes, Message } from './mailboxes.ts';
import { clone, PortInTransit } from './node/clone.ts';
import { withoutInstrumentation } from './rewrite.ts';
import type { Entry } from './scheduler.ts';
import { SharedBuffer, viewBehind } from './views.ts';

const MAX_VALUE_LENGTH = 48;

/** Undefined: the step is not shown. @param laneOf - the number of a thread in the trace, by its id. */
export function messageText(
  { step, response }: Entry,
  mailboxes: Mailboxes,
  laneOf: (id: number) => number,
): string | undefined {
  const { kind, cell, value, detail } = step!;
  switch (kind) {
    case 'create':
      return `starts thread ${laneOf(response)}`;
    case 'terminate':
      return `terminates thread ${laneOf(value)}`;
    case 'exit':
      return `exits with code ${value}`;
    case 'close':
      return 'closes a port';
    case 'send':
      return sentText(detail as Message);
    case 'receive':
    case 'deliver': {
      const message = mailboxes.messageOf(response);
      if (message) return receivedText(message, mailboxes.heard.has(cell));
      return kind === 'receive' ? 'finds no message' : undefined;
    }
    default:
      return undefined;
  }
}

function sentText({ event, value }: Message): string | undefined {
  if (event === 'output') return `prints ${outputText(value)}`;
  if (event === 'error') return `throws ${classAndCode((value as unknown[])[0])}`;
  return event === 'message' ? `posts ${valueText(value)}` : undefined;
}

function receivedText({ event, value }: Message, isHeard: boolean): string | undefined {
  if (event === 'start') return 'starts';
  if (event === 'output') return `reads ${outputText(value)}`;
  if (!isHeard && event !== 'message' && event !== 'error') return undefined;
  return event === 'message' ? `receives ${valueText(value)}` : `gets the ${event} event`;
}

function outputText(value: unknown): string {
  const [, bytes] = value as [number, Uint8Array];
  return valueText(Buffer.from(bytes).toString());
}

function valueText(value: unknown): string {
  const shown = clone(value, (part) => {
    const name = shortName(part);
    return name && { [inspect.custom]: () => name };
  });
  const text = withoutInstrumentation(inspect(shown, { breakLength: Number.POSITIVE_INFINITY, compact: true })).replace(
    /\s+/g,
    ' ',
  );
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH - 1)}…` : text;
}

function shortName(value: object): string | undefined {
  if (value instanceof PortInTransit) return 'MessagePort';
  if (value instanceof SharedBuffer || viewBehind(value)) return Reflect.get(value, Symbol.toStringTag);
  return value instanceof Error ? String(value) : undefined;
}
