/**
 * The balance of each window as a PN-counter (Shapiro et al., 2011): one grow-only counter for the deposits and one for the
 * withdrawals. A producer sends its own entries of both, and the consumer merges them by maximum.
 */
import type { NodeProgram } from 'crosscore/exercise';
import type { Pipeline } from './pipeline.ts';
import { sum } from './queries.ts';
import type { Input, Result } from './solution.ts';

interface Totals {
  readonly up: number;
  readonly down: number;
}

type Update = Totals & { readonly type: 'update'; readonly window: number };

const ZERO: Totals = { up: 0, down: 0 };

export const pnCounter: Pipeline = {
  producer: (): NodeProgram<Map<number, Totals>, Input | Update> => ({
    init(context) {
      context.state = new Map();
    },

    onMessage(context, _, input) {
      // A seal, which the consumer ignores.
      if (input.type !== 'event') return context.send('consumer', input);
      const { window, amount } = input;
      const { up, down } = context.state.get(window) ?? ZERO;
      const totals = { up: up + Math.max(amount, 0), down: down + Math.max(-amount, 0) };
      context.state.set(window, totals);
      context.send('consumer', { type: 'update', window, ...totals });
    },
  }),

  consumer: (): NodeProgram<Map<number, Map<string, Totals>>, Update | Result> => ({
    init(context) {
      context.state = new Map();
    },

    onMessage(context, from, message) {
      if (message.type !== 'update') return;
      const { window } = message;
      const counter = context.state.get(window) ?? new Map<string, Totals>();
      const known = counter.get(from) ?? ZERO;
      const merged = { up: Math.max(known.up, message.up), down: Math.max(known.down, message.down) };
      if (merged.up === known.up && merged.down === known.down) return;
      context.state.set(window, counter.set(from, merged));
      const value = sum([...counter.values()].map(({ up, down }) => up - down));
      context.send('sink', { type: 'result', window, value });
    },
  }),
};
