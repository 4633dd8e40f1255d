/**
 * What the consumer does with a message. Comparing each one would take longer than passing it, so the consumer counts them
 * all, keeps a sample, and compares that with the producers' originals after the trial.
 */
import type { BufferField, MessageReceiver } from '../../src/contract.ts';
import { binaryAt, copyOf } from './buffers.ts';
import type { Originals } from './originals.ts';

const LINE_BYTES = 64;
/** The first message that a trial keeps is one of so many. The gaps then double. */
const FIRST_GAP = 16;

export class Inbox {
  readonly receiver: MessageReceiver;
  /** Messages of this trial. */
  received = 0;
  /** Keeps the result of the reads, so that no compiler removes them. */
  zeros = 0;
  readonly #buffers: readonly BufferField[];
  readonly #isBatched: boolean;
  #receivedBefore = 0;
  #nextKept = 0;
  readonly #kept = new Map<number, unknown>();

  constructor(receiver: MessageReceiver, buffers: readonly BufferField[], isBatched: boolean) {
    this.receiver = receiver;
    this.#buffers = buffers;
    this.#isBatched = isBatched;
  }

  /** Calls `onDelivery` after each message or batch, until it returns false. */
  listen(onDelivery: () => boolean): Promise<void> {
    if (!this.#isBatched)
      return this.receiver.listen((message) => {
        this.#accept(message);
        return onDelivery();
      });
    return this.receiver.listenForBatches((batch) => {
      for (let i = 0; i < batch.length; i++) this.#accept(batch[i]);
      return onDelivery();
    });
  }

  /** Ends a trial, and returns how many of the kept messages are wrong. A message that was never sent counts as one. */
  countWrong(originals: Originals): number {
    let wrong = this.receiver.hasSurplus() ? 1 : 0;
    for (const [position, message] of this.#kept)
      if (!originals.mayArriveAt(this.#receivedBefore + position, message)) wrong++;
    this.#kept.clear();
    this.#receivedBefore += this.received;
    this.received = 0;
    this.#nextKept = Math.floor(Math.random() * FIRST_GAP);
    return wrong;
  }

  #accept(message: unknown): void {
    if (this.#buffers.length > 0) this.#readBuffers(message);
    if (this.received++ === this.#nextKept) this.#keep(message);
  }

  /** A way that does not copy a buffer leaves it in the producer's cache, from where a program would have to fetch it. */
  #readBuffers(message: unknown): void {
    for (const { path } of this.#buffers) {
      const binary = binaryAt(message, path);
      const elements = ArrayBuffer.isView(binary) ? binary : new Uint8Array(binary);
      const step = LINE_BYTES / elements.BYTES_PER_ELEMENT;
      let zeros = 0;
      for (let i = 0; i < elements.length; i += step) if (!elements[i]) zeros++;
      this.zeros = zeros;
    }
  }

  #keep(message: unknown): void {
    // A ring only lends its block.
    const isLent = ArrayBuffer.isView(message) && message.buffer instanceof SharedArrayBuffer;
    this.#kept.set(this.#nextKept, isLent ? copyOf(message as NodeJS.TypedArray) : message);
    this.#nextKept = 2 * this.#nextKept + FIRST_GAP + 1;
  }
}
