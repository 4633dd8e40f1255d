/** Message channels and transfers for the code under test. Their queues are in mailboxes.ts. */
import { AsyncResource } from 'node:async_hooks';
import { types } from 'node:util';
import { isMarkedAsUntransferable } from 'node:worker_threads';
import type { Message } from '../mailboxes.ts';
import { running } from '../running.ts';
import { clone, cloneError, fingerprint, PortInTransit } from './clone.ts';
import { nodeError } from './gaps.ts';
import { PortEvents } from './port-events.ts';

export type Transfers = Iterable<unknown> | { readonly transfer?: Iterable<unknown> } | null | undefined;

/** Calls back in a task of its own for each message of a queue. Returns a function that stops this. */
export function listen(queue: number, callback: (message: Message) => void, isCloseOnly = false): () => void {
  const thread = running();
  const task = thread.newTask();
  thread.perform({ kind: 'listen', cell: queue, value: Number(!isCloseOnly), operand: Number.POSITIVE_INFINITY, task });
  thread.onTask(task, () => {
    const message = take(queue, 'deliver');
    if (message) callback(message);
  });
  return () => void thread.perform({ kind: 'cancel', task });
}

export function take(queue: number, kind: 'receive' | 'deliver'): Message | undefined {
  return running().mailboxes.messageOf(running().perform({ kind, cell: queue }));
}

export class MessagePort extends PortEvents {
  readonly #queue: number;
  /** Listeners run in the async context that has created the port. */
  readonly #context = new AsyncResource('MESSAGEPORT');
  /** False once it is closed or transferred. */
  #isAttached = true;
  #isStarted = false;
  /** The number of the task in which it was detached, while its `close` event is still to come. */
  #closingIn: number | undefined;
  #stopListening: (() => void) | undefined;

  constructor(queue: number) {
    super();
    this.#queue = queue;
  }

  /** Clones a value for sending, and detaches what it transfers. */
  static pack(event: Message['event'], value: unknown, transfers?: Transfers): Message {
    const list = transferList(transfers);
    const ports = list.filter((one) => one instanceof MessagePort);
    if (ports.some((port) => !port.#isAttached)) throw cloneError('MessagePort in transfer list is already detached');
    const copy = clone(value, (part) => {
      if (part instanceof MessagePort && !ports.includes(part))
        throw cloneError('Object that needs transfer was found in message but not listed in transferList');
      return MessagePort.inTransit(part);
    });
    if (list.length > ports.length) structuredClone(null, { transfer: list.filter(types.isArrayBuffer) });
    for (const port of ports) port.#detach();
    const queues = ports.map((port) => port.#queue);
    return new Packed(event, copy, queues);
  }

  static inTransit(value: object): PortInTransit | undefined {
    return value instanceof MessagePort ? new PortInTransit(value.#queue) : undefined;
  }

  /** `receiveMessageOnPort`. */
  static receive(port: MessagePort, kind: 'receive' | 'deliver'): { message: unknown } | undefined {
    if (!(port instanceof MessagePort))
      throw nodeError('ERR_INVALID_ARG_TYPE', 'The "port" argument must be a MessagePort instance');
    const message = port.#isAttached ? take(port.#queue, kind) : undefined;
    if (message?.event === 'close') port.#detach();
    return message?.event === 'message' ? { message: unpack(message.value) } : undefined;
  }

  postMessage(value: unknown, transfers?: Transfers): void {
    const detail = MessagePort.pack('message', value, transfers);
    if (detail.ports.includes(this.#queue)) throw cloneError('Transfer list contains source port');
    if (this.#isAttached) running().perform({ kind: 'send', cell: running().mailboxes.peerOf(this.#queue), detail });
  }

  start(): void {
    this.#listen(true);
  }

  close(callback?: () => void): void {
    if (typeof callback === 'function') this.once('close', callback);
    if (!this.#isAttached) return;
    running().perform({ kind: 'close', cell: this.#queue });
    this.#detach();
  }

  ref(): void {
    if (this.#isAttached) running().refs.add(this);
    this.#listen(this.#isStarted);
  }

  unref(): void {
    running().refs.delete(this);
  }

  hasRef(): boolean {
    return running().refs.has(this);
  }

  protected onListening(type: string, isListening: boolean): void {
    if (type === 'close') running().mailboxes.heard.add(this.#queue);
    if (type === 'close' && this.#isAttached) this.#listen(this.#isStarted);
    else if (type === 'close' && isListening) this.#emitCloseLater();
    if (type !== 'message') return;
    this.#listen(isListening);
    if (isListening) this.ref();
    else this.unref();
  }

  /** A port that is not started keeps its messages, but notices a close that no message precedes. */
  #listen(isStarted: boolean): void {
    if (!this.#isAttached || (this.#stopListening && isStarted === this.#isStarted)) return;
    this.#stopListening?.();
    this.#isStarted = isStarted;
    this.#stopListening = listen(
      this.#queue,
      (message) => this.#context.runInAsyncScope(() => this.#deliver(message)),
      !isStarted,
    );
  }

  #deliver({ event, value, ports: queues }: Message): void {
    if (event === 'close') {
      this.#detach(false);
      this.emit('close');
      return;
    }
    const [data, ports] = unpack([value, queues.map((queue) => new PortInTransit(queue))] as const);
    this.emit('message', data, ports);
  }

  #detach(emitsLater = true): void {
    this.#isAttached = false;
    this.#stopListening?.();
    this.unref();
    if (emitsLater) this.#closingIn = running().tasksRun;
    if (this.listenerCount('close') > 0) this.#emitCloseLater();
  }

  /** Only for a listener, because each task multiplies the interleavings. */
  #emitCloseLater(): void {
    if (this.#closingIn !== running().tasksRun) return;
    this.#closingIn = undefined;
    void running()
      .later({ kind: 'post' })
      .then(() => this.emit('close'));
  }
}

class Packed implements Message {
  readonly event: Message['event'];
  readonly value: unknown;
  readonly ports: readonly number[];
  #key: string | undefined;

  constructor(event: Message['event'], value: unknown, ports: readonly number[]) {
    this.event = event;
    this.value = value;
    this.ports = ports;
  }

  /** Lazy, because most executions only repeat a known send. */
  get key(): string {
    this.#key ??= `${this.event} ${this.ports} ${fingerprint(this.value)}`;
    return this.#key;
  }
}

function transferList(transfers: Transfers): unknown[] {
  if (transfers === undefined || transfers === null) return [];
  if (typeof transfers !== 'object')
    throw nodeError('ERR_INVALID_ARG_TYPE', 'Optional transferList argument must be an iterable');
  const list = [...(Symbol.iterator in transfers ? transfers : (transfers.transfer ?? []))];
  if (new Set(list).size < list.length) throw cloneError('Transfer list contains a duplicate');
  for (const one of list) {
    if (isMarkedAsUntransferable(one as object)) throw cloneError('Cannot transfer object of unsupported type.');
    if (one instanceof MessagePort || types.isArrayBuffer(one)) continue;
    const type = [ReadableStream, WritableStream, TransformStream, AbortSignal].find((other) => one instanceof other);
    if (type) running().uses(`a transferred ${type.name}`);
    throw cloneError('Found invalid object in transferList.');
  }
  return list;
}

/** The receiver's copy of a packed value. */
export function unpack<T>(value: T): T {
  const ports: MessagePort[] = [];
  return clone(value, (part) => {
    if (!(part instanceof PortInTransit)) return undefined;
    ports[part.queue] ??= new MessagePort(part.queue);
    return ports[part.queue];
  });
}

export class MessageChannel {
  readonly port1: MessagePort;
  readonly port2: MessagePort;

  constructor() {
    const thread = running();
    const buffer = thread.newBufferId();
    const [first, second] = [0, 4].map((byte) => thread.cellAt(buffer, byte, 4));
    thread.perform({ kind: 'channel', cell: first });
    this.port1 = new MessagePort(first);
    this.port2 = new MessagePort(second);
  }
}
