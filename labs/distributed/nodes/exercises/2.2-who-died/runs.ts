/** Runs of the program, with what is needed to judge them. */
import {
  type Fault,
  Network,
  type NodeProgram,
  type Run,
  relayWrapped,
  type Topology,
  valueText,
  wrap,
} from 'crosscore/exercise';
import type { Lease, Message, State, Write } from './solution.ts';

export type Program = NodeProgram<State, Message>;

export interface Cluster {
  readonly workers: readonly string[];
  readonly timeoutMs: number;
}

export const USUAL: Cluster = { workers: ['w1', 'w2', 'w3'], timeoutMs: 500 };

function topologyOf(workers: readonly string[]): Topology {
  const peers = Object.fromEntries(workers.map((worker) => [worker, ['supervisor', 'store']]));
  return { supervisor: workers, ...peers, store: [] };
}

/** A worker sent a write. */
export interface Decision {
  readonly worker: string;
  readonly atMs: number;
  /** When its lease ends, if the worker keeps that in `state.lease`, which it need not. */
  readonly endsMs: number | undefined;
}

/** The store changed what it keeps. */
export interface Accepted {
  readonly atMs: number;
  readonly written: Write;
  /** `undefined`: no worker has sent this. */
  readonly decision: Decision | undefined;
}

export interface Watched extends Run<Message>, Cluster {
  /** In the order in which the supervisor gave them. */
  readonly leases: readonly (Pick<Lease, 'number' | 'holder'> & { readonly atMs: number })[];
  readonly decisions: readonly Decision[];
  readonly accepted: readonly Accepted[];
  /** The supervisor's, in the end, if it has that field. */
  readonly heardMs: unknown;
  readonly endMs: number;
}

/** Reads field by field, since a state may be missing or have getters. */
function watchedIn(state: Partial<State> | undefined) {
  const { lease, written } = state ?? {};
  return {
    lease: { number: lease?.number, holder: lease?.holder } as Lease,
    written: { lease: written?.lease, value: written?.value } as Write,
  };
}

export function watch(
  program: Program,
  endMs: number,
  faults: readonly Fault[] = [],
  seed = 1,
  cluster = USUAL,
): Watched {
  const peers = topologyOf(cluster.workers);
  const leases: Watched['leases'][number][] = [];
  /** By the value that was to be written. */
  const decisions = new Map<string, Decision>();
  const accepted: Accepted[] = [];
  const observed: Program = wrap({
    /** Writes down what a step has changed. It compares values: a program may change an object, or copy it unchanged. */
    onEvent(context, event) {
      const before = watchedIn(context.state);
      const sent = relayWrapped(program, context, event);
      const { self, state } = context;
      const { lease, written } = watchedIn(state);
      const atMs = context.now();
      if (event.kind !== 'init') {
        if (self === 'supervisor' && (lease.number !== before.lease.number || lease.holder !== before.lease.holder)) {
          leases.push({ ...lease, atMs });
          context.note(`gives the lease to ${valueText(lease.holder)}`);
        }
        if (self === 'store' && (written.value !== before.written.value || written.lease !== before.written.lease))
          accepted.push({ atMs, written, decision: decisions.get(written.value) });
      }
      for (const { to, message } of sent) {
        if (to !== 'store' || message.type !== 'write') context.send(to, message);
        else {
          const endsMs = state?.lease?.endsMs || undefined;
          decisions.set(message.value, { worker: self, atMs, endsMs });
          context.note(`decides to write: lease ${message.lease}${endsMs ? ` ends at ${endsMs} ms` : ''}`);
          context.setTimer(JSON.stringify(message), 1);
        }
      }
    },
    /**
     * On the simulated network a step takes no time, so a worker could not be paused between its decision to write and the
     * sending. Here a write leaves 1 ms later.
     */
    onTimer: (context, write) => context.send('store', JSON.parse(write)),
  });
  const network = new Network(observed, peers, { seed, faults, isTraced: true });
  network.request('supervisor', { type: 'watch', timeoutMs: cluster.timeoutMs });
  network.run(endMs);
  return {
    ...cluster,
    nodes: Object.keys(peers),
    trace: network.trace,
    ...{ faults, leases, decisions: [...decisions.values()], accepted, endMs },
    heardMs: network.stateOf('supervisor')?.heardMs,
  };
}

/** How often a living holder loses the lease because heartbeats get lost. */
export function falseAlarms(program: Program, timeoutMs: number, loss: number, endMs: number): number {
  const faults: Fault[] = [{ kind: 'drop', to: 'supervisor', chance: loss, startMs: 0, endMs }];
  const network = new Network(program, topologyOf(['w1', 'w2']), { faults });
  network.request('supervisor', { type: 'watch', timeoutMs });
  network.run(endMs);
  return (network.stateOf('supervisor')?.lease.number ?? 0) - 1;
}
