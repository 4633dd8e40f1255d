/**
 * Sequential consistency (Lamport, IEEE Transactions on Computers C-28(9), 1979): one order of all operations explains
 * every result and keeps each client's own order. Unlike linearizability it does not compose, so all keys are searched at
 * once. The problem is NP-complete, hence the budget.
 */
import { canonicalText } from '../net/plain.ts';
import type { Call, History } from './history.ts';
import { execute, type Operation, type Result } from './kv.ts';

/** The most states of one search, by round. */
const ROUNDS = [5000, 200_000];

class OutOfBudget extends Error {}

/**
 * A call with an unknown outcome may take effect anywhere, or not at all. `undefined`: the search gave up.
 *
 * @param history - without calls that failed.
 */
export function hasSequentialOrder(history: History): boolean | undefined {
  const keys = [...Map.groupBy(history, ({ operation }) => operation.key).values()];
  for (const maxStates of ROUNDS) {
    const verdict = hasAnyOrder(history, maxStates);
    if (verdict !== undefined) return verdict;
    // An order of all operations is also one of each key, so a hard key need not hide a violation on another.
    const share = maxStates / keys.length;
    if (keys.length > 1 && keys.some((calls) => hasAnyOrder(calls, share) === false)) return false;
  }
  return undefined;
}

function hasAnyOrder(history: History, maxStates: number): boolean | undefined {
  // Most protocols order their updates in real time, and there are far fewer such orders to try.
  return hasOrder(history, true, maxStates) || hasOrder(history, false, maxStates);
}

/** @param isRealTime - try only orders in which no update precedes one that returned before it was called. */
function hasOrder(history: History, isRealTime: boolean, maxStates: number): boolean | undefined {
  const completed = history.filter(({ outcome }) => outcome === 'ok').sort((a, b) => a.calledAt - b.calledAt);
  const required = [...Map.groupBy(completed, ({ client }) => client).values()];
  // Equal calls with an unknown outcome are interchangeable, so they share a queue. The earliest may be taken soonest.
  const unknown = history.filter(({ outcome }) => outcome !== 'ok').sort((a, b) => a.calledAt - b.calledAt);
  const queues = [...required, ...Map.groupBy(unknown, ({ operation }) => canonicalText(operation)).values()];
  const taken = queues.map(() => 0);
  const updates = completed.filter(changesValue).sort((a, b) => a.returnedAt - b.returnedAt);
  const values = new Map<number, number | undefined>();
  const left = new Set(history);
  const visited = new Set<string>();

  /** Would that value be gone although a call still needs it, and nothing that is left can restore it? */
  const strandsCall = (key: number, value: number | undefined): boolean => {
    const rest = [...left].filter(({ operation }) => operation.key === key);
    return rest.some((call) => needs(call, value)) && !mayReach(value, values.get(key), rest);
  };

  const take = (queue: number): boolean => {
    const call = queues[queue][taken[queue]];
    const { key } = call.operation;
    const before = values.get(key);
    const { value } = execute(call.operation, before);
    left.delete(call);
    taken[queue]++;
    values.set(key, value);
    const mayGoOn = value === before ? call.result !== undefined : !strandsCall(key, before);
    if (mayGoOn && search(call.result ? undefined : key)) return true;
    values.set(key, before);
    taken[queue]--;
    left.add(call);
    return false;
  };

  /** @param unobserved - a call with an unknown outcome has just changed this key. It is needed only if the next one sees that. */
  function search(unobserved?: number): boolean {
    if (required.every((calls, queue) => taken[queue] === calls.length)) return true;
    const state = `${taken} ${unobserved} ${[...values].filter(([, value]) => value !== undefined).sort()}`;
    if (visited.has(state)) return false;
    if (visited.add(state).size > maxStates) throw new OutOfBudget();
    const isUseful = ({ type, key }: Operation): boolean =>
      unobserved === undefined || (key === unobserved && type !== 'write');
    const ready = queues
      .map((calls, queue) => ({ queue, call: calls[taken[queue]] }))
      .filter(({ call }) => call && isUseful(call.operation) && fits(call, values.get(call.operation.key)));
    // A call that only observes can go first in any order that explains the rest.
    const observer = ready.find(({ call }) => call.result && !changesValue(call));
    if (observer) return take(observer.queue);
    // Most protocols order calls as they complete. One with an unknown outcome stands where a call needs its value.
    const heads = required.flatMap((calls, queue) => calls[taken[queue]] ?? []);
    const guessedAt = ({ operation, result, returnedAt }: Call): number => {
      if (result) return returnedAt;
      const { value } = execute(operation, values.get(operation.key));
      const waiting = heads.filter((head) => head.operation.key === operation.key && needs(head, value));
      return Math.min(Number.MAX_VALUE, ...waiting.map((head) => head.returnedAt));
    };
    const deadline = (isRealTime && updates.find((call) => left.has(call))?.returnedAt) || Number.POSITIVE_INFINITY;
    return ready
      .filter(({ call }) => call.calledAt <= deadline)
      .sort((a, b) => guessedAt(a.call) - guessedAt(b.call))
      .some(({ queue }) => take(queue));
  }

  try {
    return search();
  } catch (error) {
    if (error instanceof OutOfBudget) return undefined;
    throw error;
  }
}

function fits({ operation, result }: Call, value: number | undefined): boolean {
  return result === undefined || detailOf(execute(operation, value).result) === detailOf(result);
}

/** Without the fields that a protocol adds. */
function detailOf(result: Result): string {
  return result.type === 'error' ? `error ${result.code}` : 'value' in result ? `value ${result.value}` : 'ok';
}

/** Is it possible with this value alone? An addition cannot tell a missing key from 0. */
function needs(call: Call, value: number | undefined): boolean {
  const { type } = call.result ?? {};
  const isExact = call.operation.type === 'read' || type === 'cas_ok' || (type === 'add_ok' && Boolean(value));
  return isExact && call.result !== undefined && fits(call, value);
}

function changesValue({ operation, result }: Call): boolean {
  return operation.type !== 'read' && result?.type !== 'error';
}

/** Could the calls take the key from its current value to `wanted`? It errs towards yes. */
function mayReach(wanted: number | undefined, current: number | undefined, calls: History): boolean {
  if (wanted === undefined) return false;
  const written = [current ?? 0];
  /** What additions with an unknown outcome can add and subtract. */
  let [up, down] = [0, 0];
  for (const { operation, result } of calls.filter(changesValue)) {
    if (operation.type === 'write') written.push(operation.value);
    else if (operation.type === 'cas') written.push(operation.to);
    else if (result?.type === 'add_ok') written.push(result.value);
    else if (operation.type === 'add')
      [up, down] = [up + Math.max(operation.delta, 0), down + Math.max(-operation.delta, 0)];
  }
  return written.some((value) => value - down <= wanted && wanted <= value + up);
}
