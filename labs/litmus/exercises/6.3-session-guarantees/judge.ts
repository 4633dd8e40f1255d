/** Judges a history: well-formed replies, the guarantees, and no more waiting or staleness than the lag explains. */
import { excerpt, fail, ms, type Trace, type Verdict } from 'crosscore/exercise';
import { ALL, type Complaint, callText, GUARANTEES, kindOf, predecessors, valuesOf, violation } from './anomalies.ts';
import { type Call, type History, isWrite, listText, quoted } from './sessions.ts';

const TOKEN_CHARACTERS_PER_REPLICA = 100;
const MAX_SHOWN_OF_FLOOD = 100;

export function judge(history: History): Verdict {
  const { calls, flood, trace } = history;
  if (flood) {
    const start = excerpt(trace, trace.flights.slice(0, MAX_SHOWN_OF_FLOOD));
    return fail(`The replicas sent more than ${flood.toLocaleString('en')} messages.`, { ...history, trace: start });
  }
  const about = (call: Call, sentence?: string) => (sentence ? { sentence, call } : undefined);
  const complaint =
    first(calls, (call) => about(call, malformed(call, history))) ??
    first(ALL, (guarantee) => violation(calls, guarantee)) ??
    first(calls, (call) => about(call, late(call, history) ?? stale(call, history)));
  if (!complaint) return;
  const { sentence, call } = complaint;
  return fail(sentence, call.isAnsweredTwice ? history : { ...history, trace: until(call.repliedMs, trace) });
}

function first<Item>(items: readonly Item[], check: (item: Item) => Complaint | undefined): Complaint | undefined {
  for (const item of items) {
    const complaint = check(item);
    if (complaint) return complaint;
  }
}

/** A diagram shows the last events of a trace, so the trace must end with the wrong reply. */
function until(endMs: number, { flights, notes }: Trace): Trace {
  const unfinished = { arrivedMs: null, arrivedStep: null, fate: 'on its way' } as const;
  return {
    flights: flights
      .filter(({ sentMs }) => sentMs <= endMs)
      .map((flight) => (Number(flight.arrivedMs) <= endMs ? flight : { ...flight, ...unfinished })),
    notes: notes.filter(({ atMs }) => atMs <= endMs),
  };
}

function malformed(call: Call, { calls, nodes }: History): string | undefined {
  const { reply } = call;
  if (!reply) return;
  if (call.isAnsweredTwice) return `${callText(call)} was answered a second time. Each request gets one reply.`;
  const type = `${kindOf(call)}_ok`;
  if (reply.type !== type) return `Expected '${type}' as the reply to ${callText(call)}, found '${reply.type}'.`;
  const { length } = JSON.stringify(reply.token ?? null);
  const limit = TOKEN_CHARACTERS_PER_REPLICA * (nodes.length + 1);
  if (length > limit)
    return `The token after ${callText(call)} has ${length} characters of JSON. With ${nodes.length} replicas the limit is ${limit}, however long the session is.`;
  if (isWrite(call)) return;
  if (!Array.isArray(reply.values))
    return `Expected an array of values in the reply to ${callText(call)}, found ${quoted(reply.values)}.`;
  const unlisted = new Set(calls.filter((one) => isWrite(one) && one.atMs <= call.repliedMs).map(({ value }) => value));
  for (const [at, value] of reply.values.entries())
    if (!unlisted.delete(value))
      return `${callText(call)} returns ${quoted(value)}${reply.values.indexOf(value) < at ? ' twice' : ', which no client has written'}.`;
}

/** When a replica has received all that was sent to it until the reply to `call`. */
function caughtUpMs(replica: string, call: Call, { trace }: History): number {
  let atMs = call.repliedMs;
  for (const { to, sentMs, arrivedMs } of trace.flights)
    if (to === replica && sentMs <= call.repliedMs) atMs = Math.max(atMs, Number(arrivedMs));
  return atMs;
}

function late(call: Call, history: History): string | undefined {
  const { session, replica, atMs, repliedMs, earlier } = call;
  if (repliedMs === atMs) return;
  const said = `${callText(call)} ${call.reply ? `was answered only at ${ms(repliedMs)}` : 'was never answered'}`;
  if (earlier.every((one) => one.replica === replica))
    return `${said}, although the session has used no other replica and so has nothing to wait for.`;
  const asked = ALL.filter((guarantee) => session.guarantees[guarantee]);
  const last = earlier.findLast((one) => asked.some((guarantee) => predecessors(call, guarantee).includes(one)));
  const names = asked.map((guarantee) => GUARANTEES[guarantee].name).join(', ') || 'none';
  if (!last) return `${said}, although the session's guarantees (${names}) order no earlier request before it.`;
  const readyMs = caughtUpMs(replica, last, history);
  if (repliedMs > Math.max(atMs, readyMs))
    return `${said}. The session's guarantees (${names}) let it wait only for ${callText(last)}, and ${replica} had caught up with that by ${ms(readyMs)}.`;
}

function stale(read: Call, history: History): string | undefined {
  if (isWrite(read)) return;
  const values = new Set(valuesOf(read));
  const missed = history.calls.filter((one) => isWrite(one) && one.repliedMs < read.atMs && !values.has(one.value!));
  const write = missed.find((one) => caughtUpMs(read.replica, one, history) <= read.atMs);
  if (write)
    return `${callText(read)} returns ${listText([...values])} and misses ${callText(write)}, although every message sent to ${read.replica} until that write's reply had arrived.`;
}
