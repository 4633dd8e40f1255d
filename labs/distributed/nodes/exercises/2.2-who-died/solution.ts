/**
 * One worker at a time may write to a store: the holder of the lease. A supervisor renews the lease while it hears from the
 * holder, and gives it to another worker when it does not. The supervisor, the store and the workers all run this program.
 */
import type { Body, Context, NodeProgram } from '../../../../../src/net/program.ts';

export interface Lease {
  /** 1 for the first, and one more for each change of the holder. 0: there is none yet. */
  readonly number: number;
  readonly holder: string;
  /** All clocks agree here. */
  readonly endsMs: number;
}

export interface Write {
  /** The number of the lease under which it was sent. */
  readonly lease: number;
  readonly value: string;
}

export type Message = Body &
  (
    | { readonly type: 'watch'; readonly timeoutMs: number }
    | { readonly type: 'heartbeat' }
    | ({ readonly type: 'lease' } & Lease)
    | ({ readonly type: 'write' } & Write)
  );

export interface State {
  /** The latest lease that the supervisor has given, or that a worker has heard of. */
  lease: Lease;
  /** The supervisor's: after how long a silent worker counts as dead, and when it last heard from each. */
  timeoutMs: number;
  heardMs: Record<string, number>;
  /** The store's: the last write that it has accepted. */
  written: Write;
}

export default {
  init(context) {
    const lease = { number: 0, holder: '', endsMs: 0 };
    context.state = { lease, timeoutMs: 0, heardMs: {}, written: { lease: 0, value: '' } };
    if (!context.peers.includes('store')) return;
    context.setTimer('heartbeat', 100);
    context.setTimer('write', 100);
  },

  onMessage(context, from, message) {
    const { state, peers } = context;
    switch (message.type) {
      // An operator tells the supervisor to begin.
      case 'watch':
        state.timeoutMs = message.timeoutMs;
        for (const worker of peers) state.heardMs[worker] = context.now();
        giveLease(context, peers[0]);
        context.setTimer('check', state.timeoutMs);
        break;

      // A worker tells the supervisor that it is alive, and learns who has the lease.
      case 'heartbeat':
        // #hole heartbeat: the worker `from` is alive
        state.heardMs[from] = context.now();
        // #end
        context.send(from, { type: 'lease', ...state.lease, endsMs: context.now() + state.timeoutMs });
        break;

      // The supervisor answers.
      case 'lease':
        if (message.number >= state.lease.number) state.lease = message;
        break;

      // A worker writes to the store.
      case 'write':
        // #hole store: to accept this write, put it in state.written
        if (message.lease >= state.written.lease) state.written = message;
        // #end
        break;
    }
  },

  onTimer(context, name) {
    const { self, state, peers } = context;
    if (name === 'check') {
      // #hole check: replace a holder that seems to be dead, with giveLease(context, worker)
      const living = peers.filter((worker) => context.now() - state.heardMs[worker] <= state.timeoutMs);
      if (living.length > 0 && !living.includes(state.lease.holder)) giveLease(context, living[0]);
      // #end
      context.setTimer('check', 50);
    } else if (name === 'heartbeat') {
      context.send('supervisor', { type: 'heartbeat' });
      context.setTimer('heartbeat', 100);
    } else {
      // #hole write: call write(context) if this worker may write
      if (state.lease.holder === self && context.now() < state.lease.endsMs) write(context);
      // #end
      context.setTimer('write', 100);
    }
  },
} satisfies NodeProgram<State, Message>;

/** The supervisor's. The worker learns of it with the answer to its next heartbeat. */
function giveLease({ state }: Context<State, Message>, holder: string): void {
  state.lease = { number: state.lease.number + 1, holder, endsMs: 0 };
}

/** The holder's. All values differ: 'w1 1200'. */
function write(context: Context<State, Message>): void {
  const value = `${context.self} ${context.now()}`;
  context.send('store', { type: 'write', lease: context.state.lease.number, value });
}
