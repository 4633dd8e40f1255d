/** A run of updates that holds the learner's replicas to the promises of a shape. */
import {
  type Body,
  counted,
  ERROR,
  fail,
  type Generated,
  messageText,
  ms,
  Network,
  pass,
  type Random,
  topology,
  type Verdict,
  valueText,
} from 'crosscore/exercise';
import type { Delay, Program, ShapeOf } from './shapes.ts';

type Fields = Body & Readonly<Record<string, unknown>>;

interface Asked {
  readonly msg_id: number;
  readonly request: { readonly reply: Fields | null; readonly atMs: number };
}

interface Update {
  readonly operation: Fields;
  readonly result: Fields;
  /** Of the key, afterwards. */
  readonly value: number;
}

/** The handout states these limits. */
const MAX_DELAY_MS = 100;
const MAX_INTERVAL_MS = 20;
const MAX_UPDATES = 16;

/** Most runs have at most this many updates, so that a failure is short. */
const FEW_UPDATES = 5;
/** Some runs end with these writes, one at a time, so that a value does not identify its update. */
const REPEATED_VALUES = [1, 1, 2, 1];
const WAIT_MS = 5000;
const READ = { type: 'read', key: 0 };

function write(value: number): Update {
  return { operation: { type: 'write', value }, result: { type: 'write_ok' }, value };
}

/** Each update that succeeds raises the value, so a read shows how many have been applied. */
function updateOf(before: number | undefined, random: Random): Update {
  const delta = 1 + random.below(9);
  const value = (before ?? 0) + delta;
  const add = { operation: { type: 'add', delta }, result: { type: 'add_ok', value }, value };
  if (before === undefined || random.below(2) === 0) return add;
  const failure = { type: 'error', code: ERROR.preconditionFailed };
  return [
    write(value),
    { operation: { type: 'cas', from: before, to: value }, result: { type: 'cas_ok' }, value },
    { operation: { type: 'cas', from: 0, to: value }, result: failure, value: before },
  ][random.below(3)];
}

const has = (reply: Fields | null, fields: Fields): boolean =>
  Object.entries(fields).every(([name, value]) => reply?.[name] === value);

const replyText = (reply: Fields | null): string => (reply ? `'${messageText(reply)}'` : 'no reply');

/**
 * Sends updates to the first replica, some while others are under way.
 * @param reorders - each message has its own delay. Otherwise each link has, and latency is judged.
 */
export function runUpdates(shapeOf: ShapeOf, program: Program, trial: Generated, reorders: boolean): Verdict {
  const { size, seed, random } = trial;
  const peers = topology('total', size);
  const nodes = Object.keys(peers);
  const replicas = random.shuffled(nodes);
  const shape = shapeOf(program, replicas, random);
  const delays = nodes.map(() => nodes.map(() => 1 + random.below(MAX_DELAY_MS)));
  const delay: Delay = (...link) => {
    const [a, b] = link.map((node) => nodes.indexOf(node));
    return delays[Math.min(a, b)][Math.max(a, b)];
  };
  const network = new Network(shape.program, peers, {
    ...{ seed, isTraced: true },
    latency: (stream, from, to) => (reorders ? 1 + stream.below(MAX_DELAY_MS) : delay(from, to)),
  });
  /** The network numbers requests from 1. */
  let lastId = 0;
  const ask = (node: string, body: Fields): Asked => ({
    msg_id: ++lastId,
    request: network.request(node, body) as Asked['request'],
  });
  const logsNow = () => replicas.map((replica) => ask(replica, { type: 'log' }).request.reply?.log as unknown[]);
  const overlapping = seed % 8 === 0 ? MAX_UPDATES : 1 + random.below(FEW_UPDATES);
  const count = overlapping + (seed % 8 === 7 ? REPEATED_VALUES.length : 0);
  const updates: (Update & Asked)[] = [];
  const nameOf = (index: number): string => `Update ${index + 1}, sent at ${ms(updates[index].request.atMs)},`;
  let committed = 0;

  /** At the instant of its reply. */
  function complaintAboutUpdate(index: number): string | undefined {
    const { request, msg_id, result } = updates[index];
    const logs = logsNow();
    const mute = logs.findIndex((log) => !Array.isArray(log));
    if (mute >= 0) return `${replicas[mute]} did not answer the request 'log' at once with a list.`;
    const other = logs.findIndex((log) => (log[index] ?? msg_id) !== msg_id);
    if (other >= 0)
      return `${nameOf(index)} has the msg_id ${msg_id}, but the log of ${replicas[other]} is ${valueText(logs[other])}. All logs must have the order in which ${replicas[0]} got the updates, with null for a gap.`;
    const holders = replicas.filter((_, i) => logs[i][index] === msg_id);
    if (!shape.isQuorum(holders))
      return `${nameOf(index)} was acknowledged at ${ms(network.nowMs)}, when only the logs of [${holders.join(', ')}] had it. Committing takes ${shape.text}.`;
    if (!has(request.reply, result))
      return `${nameOf(index)} must get ${replyText(result)}, but got ${replyText(request.reply)}.`;
    const [tookMs, limitMs] = [network.nowMs - request.atMs, shape.latencyMs(delay)];
    if (!reorders && tookMs > limitMs)
      return `${nameOf(index)} took ${ms(tookMs)}, but over these links it can commit in ${ms(limitMs)} (${shape.text}).`;
  }

  /** After each instant. */
  function complaint(): string | undefined {
    for (; updates[committed]?.request.reply; committed++) {
      const sentence = complaintAboutUpdate(committed);
      if (sentence) return sentence;
    }
    const early = updates.findIndex(({ request }, index) => index > committed && request.reply);
    if (early >= 0) return `${nameOf(early)} was answered out of order, before update ${committed + 1}.`;
    const { reply } = ask(shape.reader, READ).request;
    const value = updates[committed - 1]?.value;
    const result = committed > 0 ? { type: 'read_ok', value } : { type: 'error', code: ERROR.keyMissing };
    if (!reply) return `${shape.reader} did not answer a read at once, at ${ms(network.nowMs)}.`;
    if (!has(reply, result))
      return `A read at ${shape.reader} at ${ms(network.nowMs)} got ${replyText(reply)}, but ${value === undefined ? 'no update has been acknowledged, so the key is missing' : `the acknowledged updates give ${value}`}.`;
    if (network.counts.messages > count * shape.maxMessages)
      return `${counted(count, 'update')} on ${size} replicas took more than ${counted(count * shape.maxMessages, 'message')}.`;
  }

  function runUntil(untilMs: number): string | undefined {
    let sentence = complaint();
    while (!sentence && network.nextMs <= untilMs) {
      network.run(network.nextMs);
      sentence = complaint();
    }
    if (!sentence) network.run(untilMs);
    return sentence;
  }

  function sendUpdates(): string | undefined {
    while (updates.length < count) {
      const update =
        updates.length < overlapping
          ? updateOf(updates.at(-1)?.value, random)
          : write(REPEATED_VALUES[updates.length - overlapping]);
      updates.push({ ...update, ...ask(replicas[0], { ...update.operation, key: 0, session: updates.length }) });
      const sentence = runUntil(
        network.nowMs + (updates.length < overlapping ? 1 + random.below(MAX_INTERVAL_MS) : WAIT_MS),
      );
      if (sentence) return sentence;
    }
    if (committed < count) return `${nameOf(committed)} got no reply.`;
  }

  /** A replica may treat an empty log as a special case, so this runs before the updates and after them. */
  function complaintAboutRejections(): string | undefined {
    for (const [body, leader] of [
      [READ, shape.reader],
      [{ type: 'add', key: 0, delta: 1, session: count }, replicas[0]],
    ] as const)
      for (const replica of replicas.filter((one) => one !== leader)) {
        const { reply } = ask(replica, body).request;
        if (!has(reply, { type: 'error', code: ERROR.unavailable, leader }))
          return `Expected ${replica} to answer '${body.type}' at once with unavailable(request, '${leader}'), found ${replyText(reply)}.`;
      }
  }

  function complaintAboutFinalLogs(): string | undefined {
    const ids = updates.map(({ msg_id }) => msg_id);
    const logs = logsNow();
    const other = logs.findIndex((log) => JSON.stringify(log) !== JSON.stringify(ids));
    if (other >= 0)
      return `In the end, every replica must have all updates, with the msg_ids ${valueText(ids)}, but the log of ${replicas[other]} is ${valueText(logs[other])}.`;
  }

  const loadOf = (node: string): number =>
    network.trace.flights.filter(({ from, to }) => node === from || node === to).length / count;

  function complaintAboutLoad(): string | undefined {
    const busy = nodes.find((node) => loadOf(node) > shape.maxLoad);
    if (busy) return `${busy} sends and receives ${loadOf(busy)} messages per update; the limit is ${shape.maxLoad}.`;
  }

  const sentence =
    complaintAboutRejections() ??
    sendUpdates() ??
    complaintAboutLoad() ??
    complaintAboutRejections() ??
    complaintAboutFinalLogs();
  if (sentence) return fail(sentence, { nodes: replicas, trace: network.trace, faults: [] });
  return pass({
    'messages per update': network.counts.messages / count,
    'messages at the busiest replica': Math.max(...nodes.map(loadOf)),
  });
}
