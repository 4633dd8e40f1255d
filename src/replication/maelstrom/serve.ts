/** Runs a node program or a replica of a protocol as a Maelstrom node: one JSON message per line, in and out. */
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import type { Body, NodeProgram } from '../../net/program.ts';
import { ERROR } from '../kv.ts';
import type { Protocol } from '../protocol.ts';
import { leaderNamedBy, toReply, toRequest } from './lin-kv-replica.ts';
import { type Envelope, excerpt, type Fields, MALFORMED_REQUEST, parseEnvelope } from './messages.ts';
import { RealTimeNode } from './real-time-node.ts';

export type Served = { readonly program: NodeProgram } | { readonly protocol: Protocol; readonly roundTripMs: number };

export interface Streams {
  readonly input: Readable;
  /** One line for the network. */
  write(line: string): void;
  log(line: string): void;
}

/** A message whose sender or receiver is not a process: a service, or a client whose request is passed on. */
interface Relayed extends Body {
  readonly from: string;
  readonly to: string;
  readonly message: Body;
}

const RELAYED = 'crosscore_relayed';
const MAX_BATCH = 256;

/** Resolves when the input ends. @throws whatever the program throws. */
export async function serve(served: Served, { input, write, log }: Streams): Promise<void> {
  const lines = createInterface({ input });
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  const send = (src: string, dest: string, body: Body): void => write(JSON.stringify({ src, dest, body }));
  /** Other nodes may start sooner. */
  const early: Envelope[] = [];
  let host: Host | undefined;

  function onLine(line: string): void {
    const envelope = parseEnvelope(line);
    if (typeof envelope === 'string') {
      log(`Ignored a line that ${envelope}: ${excerpt(line)}`);
      return;
    }
    const { src, dest, body } = envelope;
    const { type, msg_id: in_reply_to, node_id: self, node_ids: nodes } = body;
    const refuse = (code: number, text: string): void =>
      send(dest, src, { type: 'error', in_reply_to, code, text } as Body);
    if (type === 'topology') send(dest, src, { type: 'topology_ok', in_reply_to });
    else if (type !== 'init') host ? host.receive(envelope) : early.push(envelope);
    else if (host) refuse(ERROR.notSupported, 'This node has been initialized already.');
    else if (typeof self !== 'string' || !Array.isArray(nodes) || !nodes.includes(self))
      refuse(MALFORMED_REQUEST, 'An init needs a node_id, and node_ids that include it.');
    else {
      send(self, src, { type: 'init_ok', in_reply_to });
      host = new Host(served, self, nodes, { send: (to, message) => send(self, to, message), log, fail: reject });
      for (const waiting of early.splice(0)) host.receive(waiting);
    }
  }

  lines.on('close', resolve).on('line', (line) => {
    try {
      if (line.trim() !== '') onLine(line);
    } catch (error) {
      reject(error);
    }
  });
  try {
    await promise;
  } finally {
    host?.stop();
    lines.close();
  }
}

interface Outside {
  send(to: string, message: Body): void;
  log(line: string): void;
  fail(error: unknown): void;
}

/** The programs of one process. The first node also runs the protocol's services, as Maelstrom starts only replicas. */
class Host {
  readonly #self: string;
  readonly #nodes: readonly string[];
  readonly #services: readonly string[];
  readonly #isReplica: boolean;
  readonly #outside: Outside;
  readonly #running = new Map<string, RealTimeNode>();
  /** By client: its latest request to this node, until that is answered or passed on. */
  readonly #requests = new Map<string, Body>();

  constructor(served: Served, self: string, nodes: readonly string[], outside: Outside) {
    this.#self = self;
    this.#nodes = nodes;
    this.#outside = outside;
    this.#isReplica = 'protocol' in served;
    this.#services = 'protocol' in served ? Object.keys(served.protocol.services ?? {}) : [];
    const startMs = performance.now();
    for (const name of self === nodes[0] ? [self, ...this.#services] : [self]) {
      const node = new RealTimeNode(programOf(served, name, nodes), {
        self: name,
        peers: [...nodes, ...this.#services].filter((other) => other !== name),
        now: () => performance.now() - startMs,
        send: (to, message) => this.#send(name, to, message),
        note: outside.log,
        fail: outside.fail,
      });
      this.#running.set(name, node);
    }
    for (const node of this.#running.values()) node.handle({ kind: 'init' });
  }

  receive({ src, body }: Envelope): void {
    if (body.type === RELAYED) this.#deliver(body as Body as Relayed);
    else if (!this.#isReplica || this.#nodes.includes(src)) this.#deliver({ from: src, to: this.#self, message: body });
    else this.#onRequest(src, toRequest(body));
  }

  stop(): void {
    for (const node of this.#running.values()) node.stop();
  }

  #onRequest(client: string, request: Fields): void {
    if (request.type === 'error') this.#outside.send(client, request);
    else {
      this.#requests.set(client, request);
      this.#deliver({ from: client, to: this.#self, message: request });
    }
  }

  #deliver({ from, to, message }: Omit<Relayed, 'type'>): void {
    this.#running.get(to)?.handle({ kind: 'message', from, message });
  }

  #send(from: string, to: string, message: Body): void {
    const isService = this.#services.includes(to);
    if (this.#isReplica && !isService && !this.#nodes.includes(to)) this.#reply(to, message);
    else if (isService || from !== this.#self) this.#relay(isService ? this.#nodes[0] : to, { from, to, message });
    else this.#outside.send(to, message);
  }

  #reply(client: string, reply: Body): void {
    const request = this.#requests.get(client);
    const isOwn = request !== undefined && request.msg_id === reply.in_reply_to;
    if (isOwn) this.#requests.delete(client);
    const leader = leaderNamedBy(reply);
    if (isOwn && leader !== undefined) this.#relay(leader, { from: client, to: leader, message: request });
    else this.#outside.send(client, toReply(reply));
  }

  #relay(process: string, relayed: Omit<Relayed, 'type'>): void {
    this.#outside.send(process, { type: RELAYED, ...relayed });
  }
}

function programOf(served: Served, name: string, replicas: readonly string[]): NodeProgram {
  if ('program' in served) return served.program;
  const { protocol, roundTripMs } = served;
  return (protocol.services?.[name] ?? protocol.program)({ replicas, roundTripMs, maxBatch: MAX_BATCH });
}
