/** Judges when the consumer emits, what it emits, and what the nodes keep. */
import { inspect } from 'node:util';
import { canonicalText, counted, fail, ms, type Run, type Verdict, valueText } from 'crosscore/exercise';
import { type History, type Item, type Pipeline, run, type Stream, withoutClosures } from './pipeline.ts';
import type { Query } from './solution.ts';

const MAX_MEMORY_CHARACTERS = 1000;

type Event = Extract<Item, { type: 'event' }>;

function textOf(item: Item): string {
  const what = item.type === 'seal' ? 'the seal' : `the event of ${item.amount} at time ${item.time}`;
  return `${what} from ${inspect(item.producer)}`;
}

/** The sort is stable, so a producer's events with equal times stay in the order of the stream. */
function inEventOrder(items: readonly Item[]): Event[] {
  return items
    .filter((item) => item.type === 'event')
    .sort((a, b) => a.time - b.time || Number(a.producer > b.producer) - Number(a.producer < b.producer));
}

export const amountsOf = (items: readonly Item[]): number[] => inEventOrder(items).map(({ amount }) => amount);

/** If `value` is a list of amounts, names the first event that is not in its place. */
function firstDifference(value: unknown, items: readonly Item[]): string {
  if (!Array.isArray(value)) return '';
  const events = inEventOrder(items);
  if (value.length !== events.length) return ` The window has ${counted(events.length, 'event')}, not ${value.length}.`;
  const at = events.findIndex(({ amount }, nth) => amount !== value[nth]);
  if (at < 0) return '';
  const next = events.slice(at, at + 2).map(textOf);
  return ` The first difference is at index ${at}, where ${next.join(' and then ')} should follow.`;
}

/** The run as it was at `atMs`. A failure shows only the end of its trace, so later arrivals would hide the faulty step. */
function upTo({ nodes, trace, faults }: Run, atMs: number): Run {
  const onItsWay = { arrivedMs: null, arrivedStep: null, fate: 'on its way' } as const;
  const flights = trace.flights
    .filter(({ sentMs }) => sentMs <= atMs)
    .map((flight) => (Number(flight.arrivedMs) > atMs ? { ...flight, ...onItsWay } : flight));
  return { nodes, faults, trace: { flights, notes: trace.notes.filter((note) => note.atMs <= atMs) } };
}

export function wrongResult(history: History, { items }: Stream, query: Query): Verdict {
  const windows = Map.groupBy(items, ({ window }) => window);
  const missing = new Map([...windows].map(([window, own]) => [window, new Set(own)]));
  const emittedMs = new Map<number, number>();
  for (const { item, atMs, results } of history.arrivals) {
    const failure = (sentence: string): Verdict => fail(sentence, upTo(history, atMs));
    missing.get(item.window)?.delete(item);
    for (const { window, value } of results) {
      const own = windows.get(window);
      if (!own)
        return failure(`The consumer emitted a result for the window ${inspect(window)}, which does not exist.`);
      const emitted = `The consumer emitted window ${window} at ${ms(atMs)}`;
      if (emittedMs.has(window))
        return failure(`${emitted} for the second time; the first was at ${ms(emittedMs.get(window)!)}.`);
      const [awaited] = missing.get(window)!;
      if (awaited) return failure(`${emitted}, before ${textOf(awaited)} had arrived.`);
      const amounts = amountsOf(own);
      const expected = query(amounts);
      if (canonicalText(value) !== canonicalText(expected)) {
        const truth = `In event order its amounts are ${valueText(amounts)}`;
        const detail = Array.isArray(expected)
          ? `.${firstDifference(value, own)}`
          : `, for which the query returns ${valueText(expected)}.`;
        return failure(`${emitted} with the value ${valueText(value)}. ${truth}${detail}`);
      }
      emittedMs.set(window, atMs);
    }
    if (missing.get(item.window)?.size === 0 && !emittedMs.has(item.window))
      return failure(
        `Window ${item.window} was complete when ${textOf(item)} arrived at ${ms(atMs)}, but the consumer did not emit it.`,
      );
  }
}

/** For a run that has passed. It must pass again without closures, whose size `tooMuchMemory` cannot measure. */
export function hiddenState(pipeline: Pipeline, stream: Stream, query: Query, seed: number): Verdict {
  const diagnosis =
    'The run fails if producer() and consumer() are called anew for each step, so a node keeps a variable in a closure or in a field of its program. Move it to context.state.';
  try {
    return wrongResult(run(withoutClosures(pipeline), stream, query, seed), stream, query) && diagnosis;
  } catch {
    return diagnosis;
  }
}

/** For the end of a run. Only the size counts, not the shape. */
export function tooMuchMemory({ memories }: History): Verdict {
  for (const [node, memory] of memories) {
    const whole = { depth: null, maxArrayLength: null, maxStringLength: null };
    const { length } = inspect(memory, whole).replace(/\s/g, '');
    if (length > MAX_MEMORY_CHARACTERS)
      return `All windows have been emitted, but ${node === 'consumer' ? 'the consumer' : node} still keeps ${length.toLocaleString('en')} characters of state; the limit is ${MAX_MEMORY_CHARACTERS.toLocaleString('en')}.`;
  }
}
