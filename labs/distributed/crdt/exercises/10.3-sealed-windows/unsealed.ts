/** A pipeline without coordination: it ignores seals, and emits a result after each new event, in the order of arrival. */
import type { Body, NodeProgram } from 'crosscore/exercise';
import type { Pipeline } from './pipeline.ts';
import type { Input, Result } from './solution.ts';

type Message = Body & (Input | Result);

export const unsealed: Pipeline = {
  producer: (): NodeProgram => ({
    init() {},
    onMessage: (context, _, input) => context.send('consumer', input),
  }),

  /** The state has the amounts by window and by the `msg_id` of the client's input. */
  consumer: (_, query): NodeProgram<Map<number, Map<unknown, number>>, Message> => ({
    init(context) {
      context.state = new Map();
    },

    onMessage(context, _from, message) {
      const { window, msg_id } = message;
      const amounts = context.state.get(window) ?? new Map<unknown, number>();
      if (message.type !== 'event' || amounts.has(msg_id)) return;
      context.state.set(window, amounts.set(msg_id, message.amount));
      context.send('sink', { type: 'result', window, value: query([...amounts.values()]) });
    },
  }),
};
