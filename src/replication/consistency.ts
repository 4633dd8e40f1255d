/** Checks the history of a key-value store against a consistency model. */
import type { Operation as Recorded } from '../check/linearizable/history.ts';
import type { Model } from '../check/linearizable/model.ts';
import { linearize } from '../check/linearizable/wgl.ts';
import { type Call, callText, type History } from './history.ts';
import { ERROR, execute, type Result } from './kv.ts';
import { hasSequentialOrder } from './sequential.ts';

/** `eventual`: a read returns only what was written, and all final reads of a key agree. */
export type Consistency = 'linearizable' | 'sequential' | 'eventual';

export interface Violation {
  /** `unknown`: the search gave up, which is neither a pass nor a failure. */
  readonly verdict: 'fail' | 'unknown';
  readonly sentence: string;
  /** The history is already wrong at this time. */
  readonly atMs: number;
  /** The calls that show it, in order of time. */
  readonly calls: History;
}

/** `undefined`: the search gave up. */
type Test = (history: History) => boolean | undefined;

const TESTS: Readonly<Record<Consistency, { readonly test: Test; readonly broken: string }>> = {
  linearizable: { test: isLinearizable, broken: 'The history is not linearizable' },
  sequential: { test: hasSequentialOrder, broken: 'The history is not sequentially consistent' },
  eventual: { test: converges, broken: 'The history is not eventually consistent' },
};

/** Earlier calls that a sentence names. */
const MAX_NAMED = 3;

/** The earliest violation, or null if the history has that consistency. */
export function violationOf(whole: History, consistency: Consistency): Violation | null {
  const { test, broken } = TESTS[consistency];
  const history = whole.filter(mayMatter);
  const verdict = test(history);
  if (verdict === true) return null;
  const returned = history.filter(({ outcome }) => outcome === 'ok').sort((a, b) => a.returnedAt - b.returnedAt);
  let [low, high] = [0, returned.length - 1];
  if (verdict === undefined) {
    const sentence = `The checker gave up on a history of ${history.length} operations.`;
    return { verdict: 'unknown', sentence, atMs: returned[high]?.endMs ?? 0, calls: [] };
  }
  while (low < high) {
    const middle = (low + high) >> 1;
    if (test(asOf(history, returned[middle].returnedAt)) === false) high = middle;
    else low = middle + 1;
  }
  const last = returned[high];
  const before = returned.slice(0, high).filter(({ operation }) => operation.key === last.operation.key);
  const named = before.slice(-MAX_NAMED);
  const context =
    named.length > 0
      ? `Before that, ${named.map(callText).join('; ')}.`
      : 'No earlier operation on that key had completed.';
  return {
    verdict: 'fail',
    sentence: `${broken}: ${callText(last)}. ${context}`,
    atMs: last.endMs,
    calls: [...named, last],
  };
}

function mayMatter({ outcome, operation }: Call): boolean {
  return outcome === 'ok' || (outcome === 'unknown' && operation.type !== 'read');
}

/** What was known at that point: later replies have not come yet. */
function asOf(history: History, at: number): History {
  return history
    .filter(({ calledAt }) => calledAt <= at)
    .map(({ result, ...call }): Call => {
      if (result && call.returnedAt <= at) return { ...call, result };
      return { ...call, outcome: 'unknown', returnedAt: Number.POSITIVE_INFINITY };
    })
    .filter(mayMatter);
}

function isLinearizable(history: History): boolean | undefined {
  const recorded = history.map(
    ({ operation, result, calledAt, returnedAt }, nth): Recorded => ({
      ...{ thread: nth, name: operation.type, args: [nth], calledAt, returnedAt },
      ...(result && { result: numberOf(result) }),
    }),
  );
  const { verdict } = linearize(recorded, registersOf(history));
  return verdict === 'unknown' ? undefined : verdict === 'ok';
}

interface Register {
  readonly value: number | undefined;
  /** A call with an unknown outcome has changed the value, and no result has depended on that yet. */
  readonly isUnobserved: boolean;
  /** Increments with an unknown outcome that have taken effect. */
  readonly increments: number;
  /** The same for `unseenWrites`. */
  readonly writes: number;
}

/**
 * A call's only argument is its index in the history. Calls with an unknown outcome may be left out, so the model rejects
 * those whose effect nobody would see. Equal increments are interchangeable, and so are writes of values that nobody
 * sees, so it takes them in the order of their calls. Otherwise the search would try all their subsets.
 */
function registersOf(history: History): Model<Register> {
  const keys = [...Map.groupBy(history, ({ operation }) => operation.key).values()];
  const ranksOf = (alike: (calls: History) => History): Map<Call, number> =>
    new Map(
      keys.flatMap((calls) =>
        alike(calls)
          .toSorted((a, b) => a.calledAt - b.calledAt)
          .map((call, rank) => [call, rank] as const),
      ),
    );
  const [incrementRanks, writeRanks] = [ranksOf(unknownIncrements), ranksOf(unseenWrites)];
  return {
    name: 'key-value store',
    initial: { value: undefined, isUnobserved: false, increments: 0, writes: 0 },
    outcomes(state, { args: [nth] }) {
      const { operation, outcome } = history[nth];
      const { value, result } = execute(operation, state.value);
      const isUnknown = outcome === 'unknown';
      if ((isUnknown && value === state.value) || (state.isUnobserved && operation.type === 'write')) return [];
      const [increment, write] = [incrementRanks.get(history[nth]), writeRanks.get(history[nth])];
      if ((increment ?? state.increments) !== state.increments || (write ?? state.writes) !== state.writes) return [];
      const increments = state.increments + Number(increment !== undefined);
      const writes = state.writes + Number(write !== undefined);
      return [{ state: { value, isUnobserved: isUnknown, increments, writes }, result: numberOf(result) }];
    },
    key: (state) => `${Object.values(state)}`,
    partition: ({ args: [nth] }) => String(history[nth].operation.key),
    ignoresOverlap: true,
  };
}

function unknownIncrements(calls: History): History {
  return calls.filter(
    ({ operation, outcome }) => outcome === 'unknown' && operation.type === 'add' && operation.delta === 1,
  );
}

/** Of one key: the writes with an unknown outcome whose value, even after additions, no call returns or compares with. */
function unseenWrites(calls: History): History {
  const isExact = ({ operation }: Call): boolean =>
    Number.isInteger(operation.type === 'add' ? operation.delta : operation.type === 'write' ? operation.value : 0);
  if (!calls.every(isExact)) return []; // rounding would blur what an addition has seen
  // An addition that succeeded has seen the value itself.
  const deltas = calls.flatMap(({ operation, outcome }) =>
    operation.type === 'add' && outcome === 'unknown' ? operation.delta : [],
  );
  const [down, up] = [Math.min, Math.max].map((bound) => deltas.reduce((sum, delta) => sum + bound(delta, 0), 0));
  const seen = calls.flatMap(({ operation, result }) => {
    if (operation.type === 'cas') return operation.from;
    if (result?.type === 'add_ok' && operation.type === 'add') return result.value - operation.delta;
    return result?.type === 'read_ok' ? result.value : [];
  });
  return calls.filter(
    ({ operation, outcome }) =>
      outcome === 'unknown' &&
      operation.type === 'write' &&
      !seen.some((value) => operation.value + down <= value && value <= operation.value + up),
  );
}

/** The checker compares results as numbers. No operation returns an infinite value. */
function numberOf(result: Result): number {
  if (result.type !== 'error') return 'value' in result ? result.value : 0;
  return result.code === ERROR.keyMissing ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY;
}

/** For reads and writes only. */
function converges(history: History): boolean {
  return [...Map.groupBy(history, ({ operation }) => operation.key).values()].every((calls) => {
    const valueRead = ({ result }: Call): number | undefined => (result?.type === 'read_ok' ? result.value : undefined);
    const reads = calls.filter(({ operation }) => operation.type === 'read');
    const isWritten = (read: Call): boolean =>
      calls.some(
        ({ operation, calledAt }) =>
          operation.type === 'write' && operation.value === valueRead(read) && calledAt <= read.returnedAt,
      );
    const finals = new Set(reads.filter(({ isFinal }) => isFinal).map(valueRead));
    const isLost = finals.has(undefined) && calls.some(({ result }) => result?.type === 'write_ok');
    return reads.every((read) => valueRead(read) === undefined || isWritten(read)) && finals.size <= 1 && !isLost;
  });
}
