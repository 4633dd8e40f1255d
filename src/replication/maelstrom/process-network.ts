/** Routes messages between node processes and clients in real time, and checks that they follow Maelstrom's protocol. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Body } from '../../net/program.ts';
import { type Envelope, excerpt, type Fields, flawOfReply, parseEnvelope } from './messages.ts';
import { NodeFailure, NodeProcess } from './node-process.ts';

/** A node that sends more than this, and so many more for each request of a client, floods the network. */
const [MAX_MESSAGES, MAX_MESSAGES_PER_REQUEST] = [50_000, 500];
const POLL_MS = 10;

/** Maelstrom runs these beside the nodes. */
const SERVICES: readonly string[] = ['lin-kv', 'seq-kv', 'lww-kv', 'lin-tso'];

/** The node needs a part of Maelstrom that does not exist here, which is no fault of its own. */
export class NotSupported extends Error {
  override name = 'NotSupported';
}

interface Client {
  /** The latest request, until it is answered. As in Maelstrom, a client skips every other message. */
  pending: Body | null;
  readonly onReply: (reply: Fields, request: Body) => void;
}

export class ProcessNetwork {
  /** n0, n1 … */
  readonly nodes: readonly string[];
  /** No message passes between these nodes and the others. Clients reach all. */
  isolated: readonly string[] = [];
  /** Between nodes, including those that were lost. */
  messages = 0;
  /** By node: how many of those it has sent or been sent since this was last cleared. */
  readonly traffic: Map<string, number> = new Map();
  readonly #processes = new Map<string, NodeProcess>();
  readonly #clients = new Map<string, Client>();
  readonly #sent = new Map<string, number>();
  /** By node: its latest message to a client that has no `in_reply_to`. */
  readonly #strays = new Map<string, string>();
  readonly #stop = new AbortController();
  readonly #signal: AbortSignal;
  readonly #startMs = performance.now();
  #requests = 0;

  /** @param signal - ends all waiting. */
  constructor(count: number, signal: AbortSignal) {
    this.nodes = Array.from({ length: count }, (_, nth) => `n${nth}`);
    this.#signal = AbortSignal.any([signal, this.#stop.signal]);
  }

  readonly now = (): number => performance.now() - this.#startMs;

  /** All waiting ends with the first of these errors. */
  readonly fail = (error: unknown): void => this.#stop.abort(error);

  /** Starts and initializes all nodes. */
  async start(command: readonly string[], cwd: string, timeoutMs: number): Promise<void> {
    for (const node of this.nodes)
      this.#processes.set(node, new NodeProcess(node, command, cwd, (line) => this.#onLine(node, line), this.fail));
    await this.tellAll((node_id) => ({ type: 'init', node_id, node_ids: this.nodes }), timeoutMs);
  }

  /** A request that every node must accept. */
  async tellAll(requestFor: (node: string) => Fields, timeoutMs: number): Promise<void> {
    const tell = async (node: string): Promise<void> => {
      const request = requestFor(node);
      const reply = await this.caller()(node, request, timeoutMs);
      if (reply === null) throw this.silent(node, request, timeoutMs);
      if (reply.type === 'error')
        throw new NodeFailure(node, `${node} rejected '${request.type}': ${excerpt(JSON.stringify(reply))}`);
    };
    await Promise.all(this.nodes.map(tell));
  }

  /** Adds a client, c1, c2 …, and returns its name. */
  addClient(onReply: Client['onReply']): string {
    const name = `c${this.#clients.size + 1}`;
    this.#clients.set(name, { pending: null, onReply });
    return name;
  }

  request(src: string, dest: string, body: Body): void {
    this.#requests++;
    this.#clients.get(src)!.pending = body;
    this.#processes.get(dest)!.write(JSON.stringify({ src, dest, body }));
  }

  /** A new client with one request at a time. `null`: no reply came in time. */
  caller(): (node: string, request: Fields, timeoutMs: number) => Promise<Fields | null> {
    let [msg_id, reply] = [0, null as Fields | null];
    const name = this.addClient((body) => {
      reply = body;
    });
    return async (node, request, timeoutMs) => {
      reply = null;
      this.request(name, node, { ...request, msg_id: ++msg_id });
      await this.until(() => reply !== null, timeoutMs);
      return reply;
    };
  }

  /** Whether the condition came true in time. @throws the first failure, or the reason of the signal. */
  async until(condition: () => boolean, timeoutMs = Number.POSITIVE_INFINITY): Promise<boolean> {
    const deadlineMs = this.now() + timeoutMs;
    for (; ; await sleep(POLL_MS)) {
      this.#signal.throwIfAborted();
      if (condition()) return true;
      if (this.now() >= deadlineMs) return false;
    }
  }

  /** The failure of a node that has not answered a request. */
  silent(node: string, { type }: Body, timeoutMs: number): NodeFailure {
    const stray = this.#strays.get(node);
    const advice =
      stray === undefined
        ? 'Does it flush standard output after each line? If it is only slow, raise --timeout.'
        : `A reply needs the request's msg_id as its 'in_reply_to', which this line lacks: ${excerpt(stray)}`;
    return new NodeFailure(node, `${node} did not answer '${type}' within ${timeoutMs / 1000} s. ${advice}`);
  }

  /** Ends all processes. @returns by node, the end of what it has written to stderr. */
  async close(): Promise<Map<string, string>> {
    this.#stop.abort();
    await Promise.all(this.#processes.values().map((one) => one.close()));
    return new Map(this.#processes.entries().map(([node, { log }]) => [node, log]));
  }

  #onLine(node: string, line: string): void {
    if (this.#signal.aborted) return;
    const envelope = parseEnvelope(line);
    const flaw =
      typeof envelope === 'string'
        ? `printed a line that ${envelope}. Standard output is for messages, one per line; log to standard error.`
        : this.#route(node, envelope, line);
    if (flaw !== undefined) this.fail(new NodeFailure(node, `${node} ${flaw}\nThe line: ${excerpt(line)}`));
  }

  /** @returns what is wrong with the message. */
  #route(node: string, { src, dest, body }: Envelope, line: string): string | undefined {
    const sent = (this.#sent.get(node) ?? 0) + 1;
    this.#sent.set(node, sent);
    if (sent > MAX_MESSAGES + MAX_MESSAGES_PER_REQUEST * this.#requests)
      return `floods the network: it has sent ${sent.toLocaleString('en')} messages. Does it send in a loop, or reply to replies?`;
    // A node may pass on a message as it is.
    if (!this.#processes.has(src) && !this.#clients.has(src)) return `sent a message whose 'src' is not its node_id.`;
    const [receiver, client] = [this.#processes.get(dest), this.#clients.get(dest)];
    if (receiver) {
      this.messages++;
      for (const end of [node, dest]) this.traffic.set(end, (this.traffic.get(end) ?? 0) + 1);
      if (this.isolated.includes(node) === this.isolated.includes(dest)) receiver.write(line);
      return undefined;
    }
    if (SERVICES.includes(dest)) {
      const sentence = `${node} uses Maelstrom's service ${dest}, and crosscore has none of its services. Test this node with Maelstrom itself.`;
      this.fail(new NotSupported(sentence));
      return undefined;
    }
    if (!client) return 'sent a message to neither a node nor a client.';
    const request = client.pending;
    if (typeof body.in_reply_to !== 'number') this.#strays.set(node, line);
    if (request === null || request.msg_id !== body.in_reply_to) return undefined;
    client.pending = null;
    const flaw = flawOfReply(request, body);
    if (flaw !== undefined) return `sent an invalid reply to '${request.type}'. ${flaw}`;
    client.onReply(body, request);
    return undefined;
  }
}
