import type { BufferField, MessageSender, Traffic } from '../../src/contract.ts';
import type { MessageFunction } from '../../src/user-modules/message-export.ts';
import { withNewBuffer } from './buffers.ts';

/**
 * Returns a producer's share of the sample, which has at least the messages of a batch. No two of them have an object in common,
 * because `postMessage` would copy that only once for a batch.
 */
export function createMessages(message: MessageFunction, traffic: Traffic, producer: number): unknown[] {
  const { shape, producers, messagesInRow, isBatched } = traffic;
  const share = Math.ceil(shape.count / producers);
  return Array.from({ length: isBatched ? Math.max(share, messagesInRow) : share }, (_, at) => {
    const created = message((producer * share + at) % shape.count);
    return shape.reusesObject ? structuredClone(created) : created;
  });
}

/** A producer's messages, which it has created before the trials and sends over and over. */
export class Outbox {
  readonly #sender: MessageSender;
  readonly #messages: readonly unknown[];
  readonly #isBatched: boolean;
  #next = 0;

  constructor(sender: MessageSender, messages: readonly unknown[], isBatched: boolean) {
    this.#sender = sender;
    this.#messages = messages;
    this.#isBatched = isBatched;
  }

  /** A longer batch would have a message twice. */
  get size(): number {
    return this.#messages.length;
  }

  take(count: number): unknown[] {
    const taken: unknown[] = [];
    while (taken.length < count) {
      taken.push(this.#messages[this.#next]);
      if (++this.#next === this.#messages.length) this.#next = 0;
    }
    return taken;
  }

  takeWithNewBuffers(count: number, buffers: readonly BufferField[]): unknown[] {
    return this.take(count).map((message) => buffers.reduce((copy, { path }) => withNewBuffer(copy, path), message));
  }

  /** Sends without a pause. The last call's promise settles after those of the others. */
  sendAtOnce(messages: unknown[]): Promise<void> | void {
    if (this.#isBatched) return this.#sender.sendMany(messages);
    const last = messages.length - 1;
    for (let at = 0; at < last; at++) void this.#sender.send(messages[at]);
    return this.#sender.send(messages[last]);
  }

  /** Awaits each call, as a program must whose queue is often full. */
  async sendInTurn(messages: unknown[]): Promise<void> {
    if (this.#isBatched) return this.#sender.sendMany(messages);
    for (let at = 0; at < messages.length; at++) {
      const sent = this.#sender.send(messages[at]);
      if (sent) await sent;
    }
  }
}
