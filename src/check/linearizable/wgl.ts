/**
 * Searches for a linearization: an order of a history's operations that satisfies the model and the real-time order.
 *
 * Source: Wing and Gong, "Testing and verifying concurrent objects", JPDC 17, 1993; with Lowe's cache of (operations
 * done, state) pairs (CCPE 29(4), 2017) and the structure of Porcupine (Athalye). The problem is NP-complete. The
 * search is slow if many operations overlap or if a wrong choice is discovered late (the order of two pushes in a long
 * queue), hence the budget. It is iterative, so long histories do not overflow the stack.
 *
 * Pending operations may take effect at any time after their call, with any result, or not at all.
 */
import type { HistoryVerdict } from './finding.ts';
import type { History } from './history.ts';
import { endOf, overlappedOf } from './intervals.ts';
import { fits, type Model, type ModelCall, type Outcome } from './model.ts';

export interface Linearization {
  readonly verdict: HistoryVerdict;
  /**
   * Indexes into the history: an order that explains it, or, with `illegal` and `unknown`, the longest prefix found.
   */
  readonly order: readonly number[];
  /** With `illegal` and `unknown`: the indexes of all operations on the object that has this verdict. */
  readonly failing?: readonly number[];
  /** Number of operations tried. */
  readonly steps: number;
}

/** The default maximum number of operations tried: about ten seconds, and 100 bytes each. */
const BUDGET = 1_000_000;

/** The steps of each object in the first round. */
const FIRST_TURN = 1000;

/** @throws RangeError if an operation returns before its call, or the model does not support an operation. */
export function linearize<S>(history: History, model: Model<S>, { budget = BUDGET } = {}): Linearization {
  const overlapped = overlappedOf(history);
  const calls = history.map(({ name, args }, index): ModelCall => ({ name, args, overlapped: overlapped[index] }));
  const objects = [...Map.groupBy(history.keys(), (index) => model.partition?.(calls[index]) ?? '').values()];
  const searches = objects.map((operations) => searchObject(history, operations, calls, model));
  const results = searches.map((): Linearization => ({ verdict: 'unknown', order: [], steps: 0 }));
  let steps = 0;
  const resultWith = (verdict: HistoryVerdict): Linearization => ({
    verdict,
    order: merge(
      history,
      results.map(({ order }) => order),
    ),
    steps,
  });
  // The objects share the budget in rounds, so that a hard one cannot hide a plain violation in another.
  for (let open = [...searches.keys()], turn = FIRST_TURN; open.length > 0; turn *= 2) {
    const share = Math.min(turn, Math.ceil((budget - steps) / open.length));
    for (const nth of open) {
      const result = searches[nth](Math.min(share, budget - steps));
      steps += result.steps - results[nth].steps;
      results[nth] = result;
      if (result.verdict === 'illegal') return { ...resultWith('illegal'), failing: objects[nth] };
    }
    open = open.filter((nth) => results[nth].verdict === 'unknown');
    if (open.length > 0 && steps >= budget) return { ...resultWith('unknown'), failing: objects[open[0]] };
  }
  return resultWith('ok');
}

/**
 * Merges the orders of several objects. Each operation takes effect at its call or at the latest call before it in its
 * order, whichever is later. That is within its interval, since the order agrees with real time.
 */
function merge(history: History, orders: readonly (readonly number[])[]): number[] {
  const effects = orders.flatMap((order) => {
    let at = Number.NEGATIVE_INFINITY;
    return order.map((index) => {
      at = Math.max(at, history[index].calledAt);
      return { index, at };
    });
  });
  return effects.sort((a, b) => a.at - b.at).map(({ index }) => index);
}

/**
 * List entries: `1 + n` is the call of the nth operation, `1 + operations.length + n` its return, and 0 both ends of
 * the list.
 */
const ENDS = 0;

/** @returns a function that continues the search for at most so many steps. `unknown`: it can be continued again. */
function searchObject<S>(
  history: History,
  operations: readonly number[],
  calls: readonly ModelCall[],
  model: Model<S>,
): (maxSteps: number) => Linearization {
  const count = operations.length;
  const { next, previous } = listOf(history, operations);
  const done = new DoneSet(history, operations);
  const states = new Map<string, number>();
  const tried = new Set<string>();
  const chosen: { entry: number; state: S; others: readonly Outcome<S>[]; at: number }[] = [];
  let longest: number[] = [];
  let steps = 0;

  const order = () => chosen.map(({ entry }) => operations[entry - 1]);
  const idOf = (state: S): number => {
    const key = model.key(state);
    const id = states.get(key) ?? states.size;
    if (id === states.size) states.set(key, id);
    return id;
  };
  const outcomesOf = (entry: number): readonly Outcome<S>[] => {
    const index = operations[entry - 1];
    const { result } = history[index];
    const outcomes = model.outcomes(state, calls[index]);
    return result === undefined ? outcomes : outcomes.filter((outcome) => fits(outcome.result, result));
  };
  const unlink = (entry: number) => {
    next[previous[entry]] = next[entry];
    previous[next[entry]] = previous[entry];
  };
  const relink = (entry: number) => {
    next[previous[entry]] = entry;
    previous[next[entry]] = entry;
  };

  let state = model.initial;
  let entry = next[ENDS];
  let outcomes: readonly Outcome<S>[] | null = null;
  let at = 0;
  return (maxSteps) => {
    const budget = steps + maxSteps;
    // Ends: every pair is added to `tried` at most once, and between two additions the list is traversed at most once.
    while (entry !== ENDS) {
      if (entry <= count) {
        outcomes ??= outcomesOf(entry);
        if (at === outcomes.length) {
          entry = next[entry];
          outcomes = null;
          at = 0;
          continue;
        }
        if (steps >= budget)
          return { verdict: 'unknown', order: chosen.length > longest.length ? order() : longest, steps };
        steps++;
        const outcome = outcomes[at++];
        done.add(entry - 1);
        const key = `${idOf(outcome.state)},${done.key()}`;
        if (tried.has(key)) {
          done.remove(entry - 1);
          continue;
        }
        tried.add(key);
        chosen.push({ entry, state, others: outcomes, at });
        state = outcome.state;
        unlink(entry);
        unlink(entry + count);
        entry = next[ENDS];
        outcomes = null;
        at = 0;
      } else {
        // The return of an operation that has not been placed: backtrack.
        if (chosen.length > longest.length) longest = order();
        const last = chosen.pop();
        if (!last) return { verdict: 'illegal', order: longest, steps };
        ({ entry, state, others: outcomes, at } = last);
        relink(entry + count);
        relink(entry);
        done.remove(entry - 1);
      }
    }
    return { verdict: 'ok', order: order(), steps };
  };
}

/**
 * A linked list of all calls and returns by time, calls first at equal times. The return of a pending operation is
 * linked to itself, so that unlinking and relinking it has no effect.
 */
function listOf(history: History, operations: readonly number[]): { next: Int32Array; previous: Int32Array } {
  const count = operations.length;
  const timeOf = (entry: number): number =>
    entry <= count ? history[operations[entry - 1]].calledAt : endOf(history[operations[entry - 1 - count]]);
  const calls = operations.map((_, nth) => 1 + nth);
  const returns = calls
    .map((call) => call + count)
    .filter((entry) => history[operations[entry - 1 - count]].result !== undefined);
  // The sort is stable: calls stay before returns.
  const entries = [...calls, ...returns].sort((a, b) => (timeOf(a) < timeOf(b) ? -1 : timeOf(a) > timeOf(b) ? 1 : 0));
  const next = Int32Array.from({ length: 1 + 2 * count }, (_, entry) => entry);
  const previous = next.slice();
  let last = ENDS;
  for (const entry of entries) {
    next[last] = entry;
    previous[entry] = last;
    last = entry;
  }
  next[last] = ENDS;
  previous[ENDS] = last;
  return { next, previous };
}

/**
 * The set of operations placed so far, with a short key. Bits are in the order of calls; all bits before a window are
 * set and all after it are clear. Pending operations may never be placed, so their bits are stored separately;
 * otherwise they would block the window.
 */
class DoneSet {
  readonly #bitOf: Int32Array;
  readonly #words: Uint16Array;
  /** The number of words for pending operations, which come first. */
  readonly #openWords: number;
  /** All words before this one are full, except those of pending operations. */
  #from: number;
  /** This word and all later ones are empty. */
  #to: number;

  constructor(history: History, operations: readonly number[]) {
    const isOpen = (nth: number) => history[operations[nth]].result === undefined;
    const byCall = [...operations.keys()].sort(
      (a, b) => history[operations[a]].calledAt - history[operations[b]].calledAt,
    );
    const open = byCall.filter(isOpen);
    this.#openWords = (open.length + 15) >> 4;
    this.#bitOf = new Int32Array(operations.length);
    for (const [bit, nth] of open.entries()) this.#bitOf[nth] = bit;
    const closed = byCall.filter((nth) => !isOpen(nth));
    for (const [bit, nth] of closed.entries()) this.#bitOf[nth] = 16 * this.#openWords + bit;
    this.#words = new Uint16Array(this.#openWords + ((closed.length + 15) >> 4));
    this.#from = this.#openWords;
    this.#to = this.#openWords;
  }

  add(nth: number): void {
    const bit = this.#bitOf[nth];
    this.#words[bit >> 4] |= 1 << (bit & 15);
    while (this.#words[this.#from] === 0xffff) this.#from++;
    this.#to = Math.max(this.#to, (bit >> 4) + 1, this.#from);
  }

  remove(nth: number): void {
    const bit = this.#bitOf[nth];
    this.#words[bit >> 4] &= ~(1 << (bit & 15));
    if (bit >> 4 >= this.#openWords) this.#from = Math.min(this.#from, bit >> 4);
    while (this.#to > this.#openWords && this.#words[this.#to - 1] === 0) this.#to--;
  }

  key(): string {
    let key = `${this.#from},`;
    for (let word = 0; word < this.#openWords; word++) key += String.fromCharCode(this.#words[word]);
    for (let word = this.#from; word < this.#to; word++) key += String.fromCharCode(this.#words[word]);
    return key;
  }
}
