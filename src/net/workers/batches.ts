/**
 * Messages between two nodes travel in batches, each one JSON text: over a ring (link.ts), or for comparison by postMessage.
 * Both wake the receiver through its bell, which is faster than a port's event loop.
 */
import { type MessagePort, receiveMessageOnPort } from 'node:worker_threads';
import { signal } from '../../atomics/eventcount.ts';
import type { Words } from '../../contract.ts';
import { Inbox, Outbox } from './link.ts';
import { enter, timed } from './stopwatch.ts';
import type { Wire } from './task.ts';

/** Few enough that the receiver parses one batch while the sender fills the next. */
export const MAX_BATCH = 64;

const NONE: readonly never[] = [];

export class BatchOutbox<Item> {
  readonly #link: Pick<Outbox, 'send' | 'flush'>;
  #batch: Item[] = [];

  constructor(to: string, wire: Wire, bell: Words) {
    this.#link = wire instanceof Int32Array ? new Outbox(to, wire, bell) : portOutbox(wire, bell);
  }

  /** The item leaves when its batch is full, or with the next `flush`. It must not change until then. */
  send(item: Item): void {
    if (this.#batch.push(item) === MAX_BATCH) this.flush();
  }

  /** `false`: some items still wait for room. @throws RangeError if the receiver is too far behind. */
  flush(): boolean {
    if (this.#batch.length > 0) {
      const last = enter('link');
      this.#link.send(this.#batch);
      enter(last);
      this.#batch = [];
    }
    return this.#link.flush();
  }
}

export class BatchInbox<Item> {
  readonly #link: Pick<Inbox, 'isEmpty' | 'receive'>;

  constructor(wire: Wire) {
    this.#link = wire instanceof Int32Array ? new Inbox(wire) : new PortInbox(wire);
  }

  get isEmpty(): boolean {
    return this.#link.isEmpty;
  }

  /** The next batch; empty if there is none. */
  receive(): readonly Item[] {
    return (this.#link.receive() as Item[] | undefined) ?? NONE;
  }
}

function portOutbox(port: MessagePort, bell: Words): Pick<Outbox, 'send' | 'flush'> {
  return {
    send(batch) {
      port.postMessage(timed('json', JSON.stringify, batch));
      signal(bell, 0);
    },
    flush: () => true,
  };
}

class PortInbox {
  readonly #port: MessagePort;
  /** A port cannot be inspected without taking its message. */
  #taken: string | undefined;

  constructor(port: MessagePort) {
    this.#port = port;
  }

  get isEmpty(): boolean {
    this.#taken ??= receiveMessageOnPort(this.#port)?.message;
    return this.#taken === undefined;
  }

  receive(): unknown {
    const text = this.#taken ?? receiveMessageOnPort(this.#port)?.message;
    this.#taken = undefined;
    return text === undefined ? undefined : timed('json', JSON.parse, text);
  }
}
