/** Judges a history by the rules of atomic commitment. */
import { type Fault, fail, ms, type Verdict } from 'crosscore/exercise';
import {
  COORDINATOR,
  type Event,
  type History,
  LAST_REQUEST_MS,
  MAX_MESSAGES,
  MIN_TIMEOUT_MS,
  RECOVERY_MS,
  type Scenario,
  type Transaction,
} from './cluster.ts';

/** The trace is shown up to `atMs`. */
export interface Violation {
  readonly sentence: string;
  readonly atMs: number;
}

export type Check = (history: History, scenario: Scenario) => Iterable<Violation>;

export interface Lock {
  readonly node: string;
  readonly id: string;
  readonly startMs: number;
  /** `Infinity`: it was never released. */
  readonly endMs: number;
}

const REPLY_MS = 2000;
const TWO_ROUND_TRIPS_MS = 40;
const MAX_MESSAGES_PER_PARTICIPANT = 8;

const isCoordinatorCrash = (fault: Fault): boolean => fault.kind === 'crash' && fault.nodes.includes(COORDINATOR);

export function locksOf({ events }: History, { transactions }: Scenario): Lock[] {
  return events.flatMap(({ kind, node, id, atMs }, nth) => {
    if (kind !== 'prepare' || transactions.some((one) => one.id === id && one.refusing.includes(node))) return [];
    const end = events.find((one, at) => at > nth && one.node === node && one.id === id && one.kind !== 'prepare');
    return { node, id, startMs: atMs, endMs: end?.atMs ?? Number.POSITIVE_INFINITY };
  });
}

/** Whether the transaction has no reason to abort. */
function mustCommit({ participants, refusing, requestsMs }: Transaction, scenario: Scenario): boolean {
  const { healthy = [], faults, endMs } = scenario;
  if (refusing.length > 0) return false;
  if (requestsMs[0] >= endMs + LAST_REQUEST_MS) return true;
  return participants.every((one) => healthy.includes(one)) && !faults.some(isCoordinatorCrash);
}

/** The first event of a transaction that breaks a safety rule. */
function unsafe(events: readonly Event[], transaction: Transaction, scenario: Scenario): Violation[] {
  const { id, participants, refusing } = transaction;
  const prepared = new Set<string>();
  const finished = new Set<string>();
  let first: { readonly isCommit: boolean; readonly text: string } | undefined;
  const complaintAbout = ({ kind, node, atMs, reply }: Event): string | undefined => {
    if (kind === 'prepare') {
      if (!participants.includes(node)) return `${node} prepared '${id}', but is not one of its participants.`;
      if (prepared.has(node)) return `${node} prepared '${id}' a second time at ${ms(atMs)}, which executes it twice.`;
      prepared.add(node);
      return;
    }
    if (kind === 'reply' && reply !== 'committed' && reply !== 'aborted')
      return `The client got '${reply}' for '${id}'; the reply must be 'committed' or 'aborted'.`;
    if (kind === 'abort' && (!prepared.has(node) || refusing.includes(node))) return;
    const isCommit = kind === 'commit' || reply === 'committed';
    const did = kind === 'reply' ? `replied '${reply}' for` : isCommit ? 'committed' : 'aborted';
    const text = `${node === COORDINATOR ? 'the coordinator' : node} ${did} '${id}' at ${ms(atMs)}`;
    first ??= { isCommit, text };
    if (first.isCommit !== isCommit) return `Atomicity is violated: ${first.text}, but ${text}.`;
    if (!isCommit)
      return mustCommit(transaction, scenario)
        ? `All participants could commit and no vote was lost or took ${ms(MIN_TIMEOUT_MS)}, but ${text}.`
        : undefined;
    const missing = participants.find((one) => !prepared.has(one) || refusing.includes(one));
    if (missing !== undefined)
      return `A commit needs a yes from every participant, but ${text}, when ${missing} ${prepared.has(missing) ? 'had refused' : 'had not prepared'} it.`;
    if (kind === 'reply') return;
    if (!participants.includes(node)) return `${node} committed '${id}', but is not one of its participants.`;
    if (finished.has(node)) return `${node} committed '${id}' a second time at ${ms(atMs)}.`;
    finished.add(node);
  };
  for (const event of events) {
    const sentence = event.id === id && complaintAbout(event);
    if (sentence) return [{ sentence, atMs: event.atMs }];
  }
  return [];
}

const safety: Check = ({ events }, scenario) => scenario.transactions.flatMap((one) => unsafe(events, one, scenario));

const flood: Check = function* ({ messages, lastSentMs, trace }) {
  if (messages <= MAX_MESSAGES) return;
  const sentence = `The nodes sent more than ${MAX_MESSAGES.toLocaleString('en')} messages in ${ms(lastSentMs)}.`;
  yield { sentence, atMs: trace.flights[100].sentMs };
};

const liveness: Check = function* (history, scenario) {
  const { requests, faults, trace } = history;
  const lastRequestMs = scenario.endMs + LAST_REQUEST_MS;
  for (const [nth, { id, atMs, repliedMs }] of requests.entries()) {
    const dueMs = atMs + REPLY_MS;
    const isExcused =
      requests.some((later, at) => at > nth && later.id === id && later.atMs <= dueMs) ||
      faults.some((one) => isCoordinatorCrash(one) && one.startMs <= dueMs && one.endMs >= atMs);
    if (isExcused || (repliedMs !== null && repliedMs <= dueMs)) continue;
    const sentence = `The request for '${id}' at ${ms(atMs)} got no reply within ${ms(REPLY_MS)}, although the coordinator was up.`;
    yield { sentence, atMs: dueMs };
  }
  for (const { node, id, startMs, endMs } of locksOf(history, scenario)) {
    const isHealthy = scenario.healthy?.includes(node) || startMs >= lastRequestMs;
    const dueMs = (isHealthy ? startMs : scenario.endMs) + RECOVERY_MS;
    const reason = isHealthy ? 'it can reach the coordinator' : `all faults ended by ${ms(scenario.endMs)}`;
    const sentence = `${node} prepared '${id}' at ${ms(startMs)} and still holds its locks at ${ms(dueMs)}, although ${reason}.`;
    if (endMs > dueMs) yield { sentence, atMs: dueMs };
  }
  const late = trace.flights.find(
    ({ sentMs }) => sentMs > (sentMs < lastRequestMs ? scenario.endMs : lastRequestMs) + RECOVERY_MS,
  );
  if (late) {
    const sentence = `${late.from} still sends '${late.message.type}' at ${ms(late.sentMs)}, more than ${ms(RECOVERY_MS)} after the last fault and request.`;
    yield { sentence, atMs: late.sentMs };
  }
};

/** For scenarios without faults. */
export const cost: Check = function* (history, scenario) {
  const { requests, trace } = history;
  const locks = locksOf(history, scenario);
  for (const { id, requestsMs } of scenario.transactions) {
    const repliedMs = Number(requests.find((one) => one.id === id)?.repliedMs);
    const atMs = Math.max(repliedMs, ...locks.filter((one) => one.id === id).map(({ endMs }) => endMs));
    const sentence = `Without faults, '${id}' took ${ms(atMs - requestsMs[0])}; the limit is two round trips, ${ms(TWO_ROUND_TRIPS_MS)}.`;
    if (atMs - requestsMs[0] > TWO_ROUND_TRIPS_MS) yield { sentence, atMs };
  }
  const sent = trace.flights.filter(({ sentMs }) => sentMs < scenario.endMs + LAST_REQUEST_MS);
  const limit = MAX_MESSAGES_PER_PARTICIPANT * scenario.transactions.flatMap((one) => one.participants).length;
  if (sent.length > limit) {
    const sentence = `Without faults, the nodes sent ${sent.length} messages; the limit is ${limit}, or ${MAX_MESSAGES_PER_PARTICIPANT} per transaction and participant.`;
    yield { sentence, atMs: sent[limit].sentMs };
  }
};

/** The earliest violation of the first check that has one. */
export function verdictOf(history: History, scenario: Scenario, more: readonly Check[]): Verdict {
  for (const check of [safety, flood, liveness, ...more]) {
    const [first] = [...check(history, scenario)].sort((a, b) => a.atMs - b.atMs);
    if (!first) continue;
    const flights = history.trace.flights.filter(({ sentMs }) => sentMs <= first.atMs);
    const notes = history.trace.notes.filter(({ atMs }) => atMs <= first.atMs);
    const faults = history.faults.filter(({ startMs }) => startMs <= first.atMs);
    return fail(first.sentence, { nodes: history.nodes, trace: { flights, notes }, faults });
  }
}
