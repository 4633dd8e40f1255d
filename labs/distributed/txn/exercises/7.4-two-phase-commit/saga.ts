/**
 * A saga (Garcia-Molina and Salem, 1987): the participants commit one after another. If one refuses, those before it
 * are compensated in reverse order. Every message is retransmitted until it is answered.
 */
import type { Body, Context, NodeProgram } from 'crosscore/exercise';
import type { Protocol, SagaDatabase } from './cluster.ts';
import type { Outcome, Request } from './solution.ts';

const RETRY_MS = 200;

type Message =
  | Request
  | (Body & { readonly type: Outcome })
  | { readonly type: 'execute' | 'executed' | 'refused' | 'compensate' | 'compensated'; readonly id: string };

interface Progress {
  /** The latest request. */
  request: Request;
  client: string;
  /** The index of the current participant. */
  step: number;
  isCompensating: boolean;
}

function proceed(context: Context<undefined, Message, Map<string, Progress>>, id: string): void {
  const { request, client, step, isCompensating } = context.disk!.get(id)!;
  const node = request.participants[step];
  if (node === undefined) {
    context.cancelTimer(id);
    context.send(client, { type: isCompensating ? 'aborted' : 'committed', in_reply_to: request.msg_id });
  } else {
    context.resetTimer(id, RETRY_MS);
    context.send(node, { type: isCompensating ? 'compensate' : 'execute', id });
  }
}

const orchestrator: NodeProgram<undefined, Message, Map<string, Progress>> = {
  init(context) {
    context.disk ??= new Map();
    for (const id of context.disk.keys()) proceed(context, id);
  },

  onMessage(context, from, message) {
    if (!('id' in message)) return;
    const known = context.disk!.get(message.id);
    if (message.type === 'transaction')
      context.disk!.set(message.id, { step: 0, isCompensating: false, ...known, request: message, client: from });
    else {
      const progress = known!;
      const isCurrent = from === progress.request.participants[progress.step];
      if (!isCurrent || progress.isCompensating !== (message.type === 'compensated')) return;
      progress.isCompensating = message.type !== 'executed';
      progress.step += progress.isCompensating ? -1 : 1;
    }
    proceed(context, message.id);
  },

  onTimer: proceed,
};

function service(
  database: SagaDatabase,
  isIdempotent: boolean,
): NodeProgram<undefined, Message, Map<string, 'executed' | 'refused' | 'compensated'>> {
  return {
    init(context) {
      context.disk ??= new Map();
    },

    onMessage(context, from, message) {
      if (!('id' in message)) return;
      const { type, id } = message;
      const log = context.disk!;
      if (!log.has(id)) {
        log.set(id, database.prepare(id) ? 'executed' : 'refused');
        if (log.get(id) === 'executed') database.commit(id);
      } else if (type === 'compensate' && (log.get(id) === 'executed' || !isIdempotent)) {
        database.compensate(id);
        log.set(id, 'compensated');
      }
      context.send(from, { type: log.get(id)!, id });
    },
  };
}

/** Without `isIdempotent`, a participant compensates again for each retransmission or duplicate. */
export function saga({ isIdempotent }: { isIdempotent: boolean }): Protocol {
  return { coordinator: () => orchestrator, participant: (database) => service(database, isIdempotent) };
}
