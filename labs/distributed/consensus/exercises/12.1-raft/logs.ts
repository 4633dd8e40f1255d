/** The nodes' logs side by side, for a failure. The grader reads no state, so it infers the learner's from messages. */
import type { FilledTable, Run, Stage } from 'crosscore/exercise';
import { malformed } from './referee.ts';
import type { AppendEntries, Entry, Message } from './solution.ts';

/** From index 1. An entry that no message has shown is absent. */
export type Log = readonly (Entry | undefined)[];

const MAX_ROWS = 16;

/** A column for each node. Of long logs, the rows around the first difference and the last ones. */
export function logTable(logs: ReadonlyMap<string, Log>, note: string): FilledTable | undefined {
  const length = Math.max(...Array.from(logs.values(), (log) => log.length));
  if (length <= 0) return undefined;
  const all = Array.from({ length }, (_, at) => Array.from(logs.values(), (log) => cellOf(log, at)));
  const differs = all.findIndex((cells) => new Set(cells.filter((cell) => cell.startsWith('t'))).size > 1);
  const from = Math.max(0, Math.min(differs < 0 ? length : differs - 2, length - MAX_ROWS));
  const isShown = (at: number): boolean => (at >= from && at < from + MAX_ROWS / 2) || at >= length - MAX_ROWS / 2;
  const rows = all.flatMap((cells, at) => {
    if (isShown(at)) return [[String(at + 1), ...cells]];
    return isShown(at + 1) ? [['…', ...cells.map(() => '')]] : [];
  });
  return { title: `The logs at the failure; t2 is an entry of term 2. ${note}`, head: ['index', ...logs.keys()], rows };
}

function cellOf(log: Log, at: number): string {
  const entry = log[at];
  if (!entry) return at < log.length ? '?' : '';
  const request = entry.command?.request;
  if (!request) return `t${entry.term} no-op`;
  const operand =
    'delta' in request ? request.delta : 'value' in request ? request.value : 'to' in request ? request.to : '';
  return `t${entry.term} ${request.type} ${operand}`.trimEnd();
}

/** Adds the logs to the failures of a stage in which all nodes run the learner's program. */
export function showingLogs<Program>(stage: Stage<Program>): Stage<Program> {
  return {
    ...stage,
    async try(submission, trial) {
      const outcome = await stage.try(submission, trial);
      if (outcome.verdict === 'pass' || outcome.story?.kind !== 'network') return outcome;
      const state = logTable(
        logsIn(outcome.story as Run<Message>),
        'They have what each node has sent or acknowledged.',
      );
      return { ...outcome, ...(state && { state }) };
    },
  };
}

function logsIn({ nodes, trace: { flights } }: Run<Message>): Map<string, Log> {
  const logs = new Map(nodes.filter((node) => !node.startsWith('client')).map((node): [string, Entry[]] => [node, []]));
  const acknowledging = new Set(
    flights.flatMap(({ message, sentStep }) => (message.type === 'append_result' && message.success ? [sentStep] : [])),
  );
  const stored = flights.flatMap(({ from, to, message, sentStep, arrivedStep }) => {
    if (message.type !== 'append_entries' || malformed(message)) return [];
    const sent = { node: from, step: sentStep, message };
    return arrivedStep !== null && acknowledging.has(arrivedStep)
      ? [sent, { node: to, step: arrivedStep, message }]
      : [sent];
  });
  for (const { node, message } of stored.sort((a, b) => a.step - b.step)) store(logs.get(node) ?? [], message);
  return logs;
}

function store(log: Entry[], { prevLogIndex, entries }: AppendEntries): void {
  for (const [nth, entry] of entries.entries()) {
    const at = prevLogIndex + nth;
    if (log[at] && log[at].term !== entry.term) log.length = at;
    log[at] = entry;
  }
}
