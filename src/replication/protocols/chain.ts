/**
 * Chain replication. A write enters at the head and passes through every replica; the tail answers it, and answers reads
 * by itself. A configuration service removes replicas that fall silent, and adds them at the tail when they return.
 *
 * The paper assumes that failures are detected without error. Here a silent replica may be alive, so each chain has an
 * epoch, and a tail reads only while it holds a lease. The lease needs clocks that run at the same rate.
 */
import type { Context, NodeProgram } from '../../net/program.ts';
import { type Command, isRequest, type Reply, type Request, Store, unavailable } from '../kv.ts';
import { CRASH_RECOVERY } from '../nemesis.ts';
import { OUTAGES } from '../outage.ts';
import type { Protocol, Setting } from '../protocol.ts';
import { invariantOf } from '../rule.ts';
import { RULES } from '../rules/chain.ts';
import { appliedAlike, Progress } from './_log.ts';

const SERVICE = 'config';
/** In round trips. */
const LEASE = 4;

interface Configuration {
  readonly epoch: number;
  /** From the head to the tail. */
  readonly chain: readonly string[];
  /** By member: the epoch in which it was added. */
  readonly joined: Readonly<Record<string, number>>;
}

type Rpc =
  /** `synced`: the sender has caught up after joining in this epoch. `hears`: the service's answers reach it. */
  | { readonly type: 'ping'; readonly sentMs: number; readonly synced: number; readonly hears: boolean }
  /** `sentMs`: that of the ping, or null if it grants no lease. */
  | { readonly type: 'lease'; readonly sentMs: number | null; readonly configuration: Configuration }
  | {
      readonly type: 'forward';
      readonly epoch: number;
      readonly from: number;
      readonly commands: readonly Command[];
      readonly length: number;
    }
  | { readonly type: 'ack'; readonly epoch: number; readonly position: number; readonly committed: number };

type Message = Rpc | Request | Reply;

export interface Disk {
  configuration: Configuration;
  synced: number;
  /** Each replica's log is a prefix of its predecessor's. */
  readonly log: Command[];
  /** A tail has had the log up to here. */
  committed: number;
}

export interface State {
  successor: Progress;
  leaseUntilMs: number;
  /** When the service last answered, or the replica started. */
  answeredMs: number;
  applied: number;
  readonly store: Store;
}

type Link = Context<State, Message, Disk> & { readonly disk: Disk };

function firstConfiguration(replicas: readonly string[]): Configuration {
  return { epoch: 0, chain: replicas, joined: Object.fromEntries(replicas.map((replica) => [replica, 0])) };
}

function replica({ replicas, roundTripMs, maxBatch }: Setting): NodeProgram<State, Message, Disk> {
  const isSynced = ({ disk, self }: Link): boolean => disk.configuration.joined[self] === disk.synced;
  const isTail = (node: Link): boolean => node.disk.configuration.chain.at(-1) === node.self && isSynced(node);

  /** Passes new commands on, or commits them at the tail. @param known - clients wait only for commands after these. */
  function propagate(node: Link, known: number, isHeartbeat = false): void {
    const { state, disk } = node;
    const { epoch, chain } = disk.configuration;
    if (isTail(node)) disk.committed = disk.log.length;
    while (state.applied < disk.committed) {
      const command = disk.log[state.applied++];
      const reply = state.store.apply(command);
      if (reply && isTail(node) && state.applied > known) node.send(command.client, reply);
    }
    const successor = chain.includes(node.self) ? chain[chain.indexOf(node.self) + 1] : undefined;
    if (successor === undefined || !(isHeartbeat || state.successor.isDue(disk.log))) return;
    const commands = state.successor.batchOf(disk.log, maxBatch);
    node.send(successor, { type: 'forward', epoch, from: state.successor.next, commands, length: disk.log.length });
  }

  function onForward(
    node: Link,
    predecessor: string,
    { epoch, from, commands, length }: Extract<Rpc, { type: 'forward' }>,
  ): void {
    const { disk } = node;
    const known = disk.log.length;
    if (from <= known) disk.log.push(...commands.slice(known - from));
    // A new tail serves only once it has all that the former tail may have committed.
    if (disk.log.length >= length) disk.synced = disk.configuration.joined[node.self];
    propagate(node, known);
    node.send(predecessor, { type: 'ack', epoch, position: disk.log.length, committed: disk.committed });
  }

  function onLease(node: Link, sentMs: number | null, configuration: Configuration): void {
    const { state, disk, self } = node;
    state.answeredMs = node.now();
    if (configuration.epoch < disk.configuration.epoch) return;
    // It counts from the ping, so it ends before the service stops waiting for this node.
    if (sentMs !== null) state.leaseUntilMs = Math.max(state.leaseUntilMs, sentMs + LEASE * roundTripMs);
    if (configuration.epoch === disk.configuration.epoch) return;
    // The chain has gone on without this node, and may have put other commands after the committed ones.
    if (configuration.joined[self] !== disk.configuration.joined[self]) disk.log.length = disk.committed;
    disk.configuration = configuration;
    state.successor = new Progress(disk.committed);
    propagate(node, disk.committed, true);
  }

  function onRequest(node: Link, client: string, request: Request): void {
    const { state, disk } = node;
    const { chain } = disk.configuration;
    const responsible = request.type === 'read' ? chain[chain.length - 1] : chain[0];
    if (responsible !== node.self) node.send(client, unavailable(request, responsible));
    else if (request.type !== 'read') propagate(node, disk.log.push({ client, request }) - 1);
    else if (isTail(node) && node.now() < state.leaseUntilMs) node.send(client, state.store.read(request));
    else node.send(client, unavailable(request));
  }

  function tick(node: Link): void {
    const hears = node.now() - node.state.answeredMs <= LEASE * roundTripMs;
    node.send(SERVICE, { type: 'ping', sentMs: node.now(), synced: node.disk.synced, hears });
    propagate(node, node.disk.log.length, true);
    node.setTimer('tick', roundTripMs);
  }

  return {
    init(node) {
      node.disk ??= { configuration: firstConfiguration(replicas), synced: 0, log: [], committed: 0 };
      node.state = {
        successor: new Progress(node.disk.committed),
        leaseUntilMs: 0,
        answeredMs: node.now(),
        applied: 0,
        store: new Store(),
      };
      tick(node as Link);
    },

    onMessage(context, from, message) {
      const node = context as Link;
      const { state, disk } = node;
      if (isRequest(message)) onRequest(node, from, message);
      else if (message.type === 'lease') onLease(node, message.sentMs, message.configuration);
      else if (!('epoch' in message) || message.epoch !== disk.configuration.epoch) return;
      else if (message.type === 'forward') onForward(node, from, message);
      else {
        state.successor.acknowledge(message.position);
        disk.committed = Math.max(disk.committed, message.committed);
        propagate(node, disk.log.length);
      }
    },

    onTimer: (node) => tick(node as Link),
  };
}

interface ServiceState {
  configuration: Configuration;
  readonly heardMs: Map<string, number>;
  /** The member that has yet to catch up. */
  joiner: string | null;
}

/** It stands for a replicated service, and so never fails. It can be cut off. */
function service({ replicas, roundTripMs }: Setting): NodeProgram<ServiceState, Message> {
  function install(node: Context<ServiceState, Message>, chain: readonly string[]): void {
    const { epoch, joined } = node.state.configuration;
    const since = Object.fromEntries(chain.map((member) => [member, joined[member] ?? epoch + 1]));
    node.state.configuration = { epoch: epoch + 1, chain, joined: since };
    node.note(`epoch ${epoch + 1}: ${chain.join(' → ')}`);
  }

  return {
    init(node) {
      node.state = { configuration: firstConfiguration(replicas), heardMs: new Map(), joiner: null };
    },

    onMessage(node, from, message) {
      if (message.type !== 'ping') return;
      const { state } = node;
      // A replica that sends but does not receive would block the chain, so it counts as silent.
      if (!message.hears) {
        node.send(from, { type: 'lease', sentMs: null, configuration: state.configuration });
        return;
      }
      state.heardMs.set(from, node.now());
      if (from === state.joiner && message.synced === state.configuration.joined[from]) state.joiner = null;
      const { chain } = state.configuration;
      const alive = chain.filter((member) => node.now() - (state.heardMs.get(member) ?? 0) <= LEASE * roundTripMs);
      // A member that has the whole log must remain, or the service waits for one to return.
      if (alive.length < chain.length && alive.some((member) => member !== state.joiner)) {
        if (state.joiner !== null && !alive.includes(state.joiner)) state.joiner = null;
        install(node, alive);
      } else if (state.joiner === null && alive.length === chain.length && !chain.includes(from)) {
        state.joiner = from;
        install(node, [...chain, from]);
      }
      node.send(from, { type: 'lease', sentMs: message.sentMs, configuration: state.configuration });
    },
  };
}

export default {
  name: 'chain',
  title: 'Chain replication',
  source: 'van Renesse & Schneider, Chain replication for supporting high throughput and availability, OSDI 2004, §3',
  omits: ['replication of the configuration service', 'several chains', 'serving while a new tail catches up'],
  consistency: 'linearizable',
  routesReadsSeparately: true,
  tolerates: CRASH_RECOVERY,
  availableDuring: OUTAGES,
  // One member that has caught up must remain.
  maxDown(replicas) {
    const [{ joined }] = replicas.map(({ disk }) => disk!.configuration).sort((a, b) => b.epoch - a.epoch);
    return replicas.filter(({ name, disk }) => disk!.synced === joined[name]).length - 1;
  },
  services: { [SERVICE]: service },
  program: replica,
  invariant: invariantOf<State, Disk>(replica, RULES, () => appliedAlike(({ log }, index) => log[index])),
} satisfies Protocol<State, Message, Disk>;
