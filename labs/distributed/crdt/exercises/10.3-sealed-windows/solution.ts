/** Sealed windows: a consumer emits the result of each window once, as soon as it knows that the window is complete. */
import type { NodeProgram } from '../../../../../src/net/program.ts';

/** What a client gives to a producer. It expects no reply. */
export type Input =
  | { readonly type: 'event'; readonly window: number; readonly time: number; readonly amount: number }
  | { readonly type: 'seal'; readonly window: number };

/** Computes the result of a window from the amounts of its events, in event order. */
export type Query = (amounts: readonly number[]) => unknown;

/** What the consumer sends to the node 'sink'. */
export interface Result {
  readonly type: 'result';
  readonly window: number;
  readonly value: unknown;
}

// #omit Define your messages, state and helper functions here.
/** `sequence` counts the producer's earlier events in this window. In a seal, that is all of them. */
type Numbered = Input & { readonly sequence: number };
type Entry = Extract<Numbered, { type: 'event' }> & { readonly from: string };

interface Window {
  /** By sequence number and producer. */
  readonly events: Map<string, Entry>;
  /** By producer: how many events it has sent. */
  readonly seals: Map<string, number>;
}

interface State {
  /** All windows below this one have been emitted. */
  watermark: number;
  readonly windows: Map<number, Window | 'emitted'>;
}

function byEventOrder(a: Entry, b: Entry): number {
  if (a.time !== b.time) return a.time - b.time;
  if (a.from !== b.from) return a.from < b.from ? -1 : 1;
  return a.sequence - b.sequence;
}
// #end

function producer(): NodeProgram {
  // #hole return the node program of a producer
  return {
    init(context) {
      context.state = new Map();
    },

    onMessage(context, _, input) {
      const sequence = context.state.get(input.window) ?? 0;
      if (input.type === 'seal') context.state.delete(input.window);
      else context.state.set(input.window, sequence + 1);
      context.send('consumer', { ...input, sequence });
    },
  } satisfies NodeProgram<Map<number, number>, Numbered>;
  // #end
}

function consumer(producers: readonly string[], query: Query): NodeProgram {
  // #hole return the node program of the consumer
  return {
    init(context) {
      context.state = { watermark: 0, windows: new Map() };
    },

    onMessage(context, from, message) {
      const { state } = context;
      const { window } = message;
      const open = state.windows.get(window) ?? { events: new Map<string, Entry>(), seals: new Map<string, number>() };
      if (window < state.watermark || open === 'emitted') return;
      state.windows.set(window, open);
      if (message.type === 'event') open.events.set(`${message.sequence} ${from}`, { ...message, from });
      else if (message.type === 'seal') open.seals.set(from, message.sequence);

      const expected = [...open.seals.values()].reduce((sum, count) => sum + count, 0);
      if (open.seals.size < producers.length || open.events.size < expected) return;
      const amounts = [...open.events.values()].sort(byEventOrder).map(({ amount }) => amount);
      context.send('sink', { type: 'result', window, value: query(amounts) });
      state.windows.set(window, 'emitted');
      while (state.windows.get(state.watermark) === 'emitted') state.windows.delete(state.watermark++);
    },
  } satisfies NodeProgram<State, Numbered | Result>;
  // #end
}

export default { producer, consumer };
