/**
 * The message queues of a run. A queue is named by a cell, which holds its length, so that a thread can poll it like
 * memory. The two ports of a channel have the first two words of a buffer.
 */
import type { Step } from './history.ts';
import { MAX_BUFFERS, type Memory } from './memory.ts';

export interface Message {
  readonly event: 'message' | 'close' | 'start' | 'online' | 'error' | 'exit' | 'output';
  readonly value: unknown;
  /** The queues of the ports that it transfers. */
  readonly ports: readonly number[];
  /** Equal only for messages that a receiver cannot tell apart. */
  readonly key: string;
}

interface Envelope {
  readonly queue: number;
  readonly id: number;
  /** The sender's vector clock. */
  readonly clock: Int32Array;
  readonly source: Step | undefined;
}

/** It is replaced and never changed, so that snapshots can share it. */
export interface MailState {
  /** Sorted by queue, and oldest first within a queue. */
  readonly envelopes: readonly Envelope[];
  /** The thread that has each port, or CLOSED. A port in a message is absent. */
  readonly owners: ReadonlyMap<number, number>;
}

interface Sender {
  readonly id: number;
  readonly next: Step | undefined;
}

const CLOSED = -1;
/** A worker's queues, as byte offsets: the two ends of `parentPort`, its `online` event, `error` and `exit`, and its output. */
export const WORKER_QUEUE = { PARENT: 0, CHILD: 4, ONLINE: 8, END: 12, OUTPUT: 16 } as const;

/** Below the buffers of the test programs. */
export function workerBuffer(threadId: number): number {
  return MAX_BUFFERS - 3 - threadId;
}

export function signalOf(event: Message['event'], value?: number): Message {
  return { event, value, ports: [], key: `${event} ${value}` };
}

export class Mailboxes {
  state: MailState = { envelopes: [], owners: new Map() };
  /** The step that has sent the message which was received last. */
  lastSource: Step | undefined;
  /** The queues whose `online`, `exit` or `close` event the code could notice in any run. */
  readonly heard = new Set<number>();
  readonly #memory: Memory;
  /** Equal messages have one id, so that their receiver is executed once for all histories of the sender. */
  readonly #ids = new Map<string, number>();
  readonly #messages: Message[] = [];

  constructor(memory: Memory) {
    this.#memory = memory;
  }

  /** Undefined for 0. */
  messageOf(id: number): Message | undefined {
    return id === 0 ? undefined : this.#messages[id - 1];
  }

  peerOf(queue: number): number {
    const { buffer, byte } = this.#memory.cells[queue];
    return this.#memory.cellAt(buffer, byte ^ 4, 4)!;
  }

  first(queue: number): Message | undefined {
    return this.messageOf(this.state.envelopes.find((one) => one.queue === queue)?.id ?? 0);
  }

  setOwner(ports: readonly number[], owner: number | undefined): void {
    if (ports.length === 0) return;
    const owners = new Map(this.state.owners);
    for (const port of ports)
      if (owner === undefined) owners.delete(port);
      else owners.set(port, owner);
    this.state = { envelopes: this.state.envelopes, owners };
  }

  send(sender: Sender, queue: number, message: Message): void {
    this.setOwner(message.ports, undefined);
    const { envelopes, owners } = this.state;
    if (owners.get(queue) === CLOSED) {
      for (const port of message.ports) this.close(sender, port);
      return;
    }
    const { key } = message;
    if (!this.#ids.has(key)) this.#ids.set(key, this.#messages.push(message));
    const envelope = { queue, id: this.#ids.get(key)!, clock: this.#memory.clockOf(sender.id), source: sender.next };
    const at = envelopes.findLastIndex((one) => one.queue <= queue) + 1;
    this.state = { envelopes: envelopes.toSpliced(at, 0, envelope), owners };
    this.#memory.add(queue, 1);
  }

  /** Returns the id of the oldest message, or 0. Its sending happens before the thread's next step. */
  receive(thread: number, queue: number): number {
    const envelope = this.#take(queue);
    this.lastSource = envelope?.source;
    if (!envelope) return 0;
    this.#memory.acquire(thread, envelope.clock);
    this.setOwner(this.messageOf(envelope.id)!.ports, thread);
    return envelope.id;
  }

  /** Discards the port's messages, and tells its peer after those that it has sent. */
  close(sender: Sender, port: number): void {
    if (this.state.owners.get(port) === CLOSED) return;
    this.setOwner([port], CLOSED);
    for (let lost = this.#take(port); lost; lost = this.#take(port))
      for (const inner of this.messageOf(lost.id)!.ports) this.close(sender, inner);
    this.send(sender, this.peerOf(port), signalOf('close'));
  }

  closeAll(thread: Sender): void {
    for (const [port, owner] of this.state.owners) if (owner === thread.id) this.close(thread, port);
  }

  #take(queue: number): Envelope | undefined {
    const { envelopes, owners } = this.state;
    const at = envelopes.findIndex((one) => one.queue === queue);
    if (at < 0) return undefined;
    this.state = { envelopes: envelopes.toSpliced(at, 1), owners };
    this.#memory.add(queue, -1);
    return envelopes[at];
  }
}
