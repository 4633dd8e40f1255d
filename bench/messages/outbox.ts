import type { BufferField, MessageSender } from '../../src/contract.ts';
import { withNewBuffer } from './buffers.ts';

/** A producer's messages, which it has created before the trials and sends over and over. */
export class Outbox {
  readonly #sender: MessageSender;
  readonly #messages: readonly unknown[];
  #next = 0;

  constructor(sender: MessageSender, messages: readonly unknown[]) {
    this.#sender = sender;
    this.#messages = messages;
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

  send(messages: unknown[], isBatched: boolean): void {
    if (isBatched) this.#sender.sendMany(messages);
    else for (const message of messages) this.#sender.send(message);
  }
}
