/** Messages between threads: strings, typed arrays, objects with declared fields, and other values that can be cloned. */

import type { Readable, Writable } from 'node:stream';
import { types } from 'node:util';
import { createRing } from '../../arena.ts';
import type { i32 } from '../../contract.ts';
import { isReserved, READY, ROOM } from '../control.ts';
import { typeError } from '../memory/errors.ts';
import { requireWhole } from '../memory/whole-number.ts';
import { requireOptions } from '../options.ts';
import { drain, END, type End } from '../queues/drain.ts';
import { CONSUMERS, PRODUCERS, QUEUE_OPTIONS, type QueueOptions, withQueueOptions } from '../queues/endpoints.ts';
import { describe, type Fields, parseFields, type RecordOf } from '../queues/fields.ts';
import type { Source } from '../queues/selection.ts';
import { createData } from '../shared.ts';
import { isThenable } from '../thenable.ts';
import { nowMs } from '../threads/host.ts';
import { type AwaitOptions, type Cancel, progressOf, requireTimeout, signalOf } from '../waiting/limits.ts';
import { type ItemWriter, putItem } from '../waiting/put-item.ts';
import { SenderBackoff } from '../waiting/sender-backoff.ts';
import { MAX_BYPASSES } from '../waiting/ticket.ts';
import type { Attempt } from '../waiting/wait.ts';
import { type PutAttempt, Waiters } from '../waiting/waiters.ts';
import { TICK_MS } from '../waiting/watchdog.ts';
import { algorithmFor, ChannelBase } from './channel-base.ts';
import { type ChannelParts, channelLayout, controlCallsOf, recordCallsOf, sharedWordsOf } from './channel-layout.ts';
import { LOCKED, Receiver, type Taken } from './channel-receiver.ts';
import { Sender } from './channel-sender.ts';
import type { Batch, SendOutcome, Sink } from './channel-sink.ts';
import {
  nodeReadable,
  nodeWritable,
  type StreamOptions,
  type WebStreamOptions,
  webReadable,
  webWritable,
} from './channel-streams.ts';
import { encodeMany, encodeRow } from './message-batches.ts';
import { Records } from './message-records.ts';
import { fieldRows } from './message-rows.ts';
import { copyEncoded, discard, type Encoded, encode, messageCount } from './messages.ts';

export interface ChannelOptions extends QueueOptions {
  /**
   * The size of the buffer in bytes, up to 2³⁰, rounded up to a power of two and to at least 64. A message can take up
   * to an eighth of it. Default: 1 MiB.
   */
  readonly capacity?: number | undefined;
  /** How many threads may send. Default: 1. */
  readonly producers?: number | undefined;
  /** How many threads may receive. Each message goes to one of them. Default: 1. */
  readonly consumers?: number | undefined;
  /**
   * The fields of every message, such as `{ id: 'u32', path: 'string' }`. Such objects are checked when they are sent, and
   * are several times as fast as others. The types are `i8`, `u8`, `i16`, `u16`, `i32`, `u32`, `f32`, `f64`, `i64`, `u64`,
   * `boolean` and `string`.
   */
  readonly type?: Fields | undefined;
}

export interface SendManyOptions extends AwaitOptions {
  /** Called with the number of messages sent so far. These are delivered even if the call is then aborted. */
  readonly onProgress?: ((sent: number, total: number) => void) | undefined;
}

const DEFAULT_BATCH_SIZE = 1024;

/**
 * Create a channel of objects with declared fields, from which their TypeScript type is inferred.
 *
 * @example
 * const log = channel({ type: { status: 'u16', path: 'string' } });
 * log.sendMany([{ status: 200, path: '/' }, { status: 404, path: '/missing' }]);
 */
export function channel<const F extends Fields>(options: ChannelOptions & { readonly type: F }): Channel<RecordOf<F>>;
/**
 * Create a channel: a bounded FIFO queue of messages.
 *
 * The receiver gets a copy of each message as it was at the call, as with `postMessage`: Maps, Sets, Dates, errors, bigints and
 * cycles all arrive. A value that cannot be copied, such as a function, is an error at the sender.
 * `T` is not checked at run time. With the option `type`, every message is an object with those fields, and `T` is inferred.
 *
 * @remarks Post it to workers, which call `open` to get their own handle.
 * @example
 * const jobs = channel<Job>();
 * new Worker(url, { workerData: jobs });
 * jobs.send({ id: 1, text: 'Hello' }); // and in the worker: for await (const job of open(workerData)) …
 */
export function channel<T = unknown>(options?: ChannelOptions): Channel<T>;
export function channel(options: ChannelOptions = {}): Channel {
  requireOptions('channel', options, 'capacity', 'producers', 'consumers', 'type', ...QUEUE_OPTIONS);
  const { capacity = 2 ** 20, producers = 1, consumers = 1 } = options;
  requireWhole('producers', producers, 1, 2 ** 16);
  requireWhole('consumers', consumers, 1, 2 ** 16);
  requireWhole('capacity', capacity, 1, 2 ** 30);
  const type = options.type === undefined ? undefined : parseFields(options.type);
  const { spec } = algorithmFor(producers);
  const data = createData('channel', spec.name, {
    ...channelLayout(producers, consumers),
    create: (spare) => createRing(spec, Math.max(64, 2 ** Math.ceil(Math.log2(capacity))), 1, spare),
  });
  return new Channel(withQueueOptions({ ...data, producers, consumers, type }, options));
}

/**
 * Every message that a send has accepted is delivered exactly once, in the order of its producer; a rejected one never is.
 * No waiting sender starves, even if its message is longer than those of the others. `trySend` and a timeout of 0
 * take free room even if calls wait. Receivers are not served in any order.
 */
export class Channel<T = unknown> extends ChannelBase implements Iterable<T>, AsyncIterable<T> {
  readonly #rows = this.type && fieldRows(this.type);
  readonly #records = new Records(this.chosen.spec, this.words, sharedWordsOf(this).forms, this.#rows);
  readonly #parts: ChannelParts = {
    ring: this.chosen.spec,
    calls: recordCallsOf(this.chosen, this),
    controlCalls: controlCallsOf(this),
    words: this.words,
    control: this.control,
    records: this.#records,
    producers: this.producers,
    consumers: this.consumers,
    hasFields: this.type !== undefined,
    delay: this.delay,
  };
  readonly #backoff = new SenderBackoff(this.control, () => this.size <= 4 * this.#records.maxBytes);
  readonly #sender = new Sender(
    this.#parts,
    () => this.enter(PRODUCERS),
    () => this.rejection(),
  );
  readonly #writer: ItemWriter<Encoded> = { tryPut: (encoded) => this.#sender.put(encoded), copy: copyEncoded };
  readonly #receiver = new Receiver(this.#parts, this.#backoff, () => this.enter(CONSUMERS));
  // Senders are not exclusive waiters: they need different amounts of room.
  readonly #sends = new Waiters(this, ROOM, {
    maxBypasses: MAX_BYPASSES,
    backoff: this.#backoff,
  });
  readonly #receives = new Waiters(this, READY, {
    pollsLong: 'for-answers',
    backoff: this.delay,
    ...(this.consumers > 1 && { mayOthersProceed: () => this.size > 0 || this.closed }),
  });
  /** Of calls that wait only for the receivers' lock. */
  readonly #unlocks = new Waiters(this, READY);

  /** The size of the buffer in bytes, after rounding. `size / capacity` tells how full the channel is. */
  get capacity(): number {
    return 8 * this.#records.maxBytes;
  }

  /**
   * Send a message without waiting. Returns false if there is no room. With several producers or consumers, it can also fail
   * while another thread is in the middle of its call.
   */
  trySend(message: T): boolean {
    const encoded = this.#encode(message);
    if (this.#sender.put(encoded)) return true;
    discard(encoded);
    return false;
  }

  /**
   * Receive the oldest message without waiting for one. Returns undefined if there is none. With several consumers, it waits
   * up to 100 ms for another one to finish copying a message. With several producers or consumers, it can also fail while
   * another thread is in the middle of its call.
   */
  tryReceive(): T | undefined {
    const message = this.#takeOne();
    return message === LOCKED ? this.#takeUnlocked(this.#takeOne) : message;
  }

  /**
   * Send a message, blocking while there is no room. Returns false on a timeout.
   *
   * @throws RangeError if the message is too long, TypeError if it cannot be copied, Closed if the channel is closed.
   */
  send(message: T, timeoutMs?: number): boolean {
    requireTimeout(timeoutMs);
    return this.#put(this.#encode(message), timeoutMs, 'send()');
  }

  /**
   * Receive the oldest message, blocking while there is none. Returns undefined on a timeout, or if the channel is
   * closed and empty.
   */
  receive(timeoutMs?: number): T | undefined {
    requireTimeout(timeoutMs);
    return this.#take(this.#takeOne, timeoutMs, 'receive()');
  }

  /**
   * Send all of `messages`, blocking while there is no room. Returns the number sent, which is smaller on a timeout. This is
   * faster than sending them one by one, most of all for strings and declared objects.
   *
   * @throws TypeError or RangeError, before anything is sent, if a message is too long or cannot be copied; Closed
   *   if the channel is closed, with the number sent before as `pushed`.
   */
  sendMany(messages: readonly T[], timeoutMs?: number): number {
    requireTimeout(timeoutMs);
    const records = this.#encodeMany(messages);
    const deadline = timeoutMs === undefined ? undefined : nowMs() + timeoutMs;
    let sent = 0;
    try {
      for (const record of records) {
        const leftMs = deadline === undefined ? undefined : Math.max(0, deadline - nowMs());
        if (!this.#put(record, leftMs, 'sendMany()')) break;
        sent += messageCount(record);
      }
    } catch (error) {
      throw Object.assign(error as Error, { pushed: sent });
    }
    return sent;
  }

  /**
   * Receive all available messages, at most `max` (default: 1024), blocking while there is none. The result is empty on a
   * timeout, or if the channel is closed and empty.
   */
  receiveMany(max: number = DEFAULT_BATCH_SIZE, timeoutMs?: number): T[] {
    requireTimeout(timeoutMs);
    return this.#take(this.#takeMany(max), timeoutMs, 'receiveMany()') ?? [];
  }

  /**
   * Copy the oldest message, a typed array, to the start of `into`, blocking while there is none. Returns its number of
   * elements; undefined on a timeout, or if the channel is closed and empty.
   *
   * @throws RangeError if `into` is too short, TypeError if the message is of another type. The message stays in the channel.
   */
  receiveInto(into: NodeJS.TypedArray, timeoutMs?: number): number | undefined {
    requireTimeout(timeoutMs);
    return this.#take(this.#takeInto(into), timeoutMs, 'receiveInto()');
  }

  /** The async form of `send`. */
  sendAsync(message: T, options?: AwaitOptions): Promise<void> {
    try {
      const encoded = this.#encode(message);
      const signal = signalOf(options);
      if (this.#sends.mayAttemptNow() && this.#putFairly(encoded)) return Promise.resolve();
      return putItem(this.#sends, this.#writer, encoded, signal);
    } catch (error) {
      return Promise.reject(error);
    }
  }

  /** The async form of `receive`. */
  async receiveAsync(options?: AwaitOptions): Promise<T | undefined> {
    const taken = this.#receives.attemptOrWait(this.#orEnd(this.#takeOne), { signal: signalOf(options) });
    const message = isThenable(taken) ? await taken : taken;
    return message === END ? undefined : message;
  }

  /** The async form of `sendMany`. */
  sendManyAsync(messages: readonly T[], options?: SendManyOptions): Promise<void> {
    try {
      const signal = signalOf(options, 'onProgress');
      const onProgress = progressOf(options);
      const records = this.#encodeMany(messages);
      const total = messages.length;
      return this.#putAsync({ records, sent: 0 }, { signal }, (sent) => onProgress(sent, total));
    } catch (error) {
      return Promise.reject(error);
    }
  }

  /** The async form of `receiveMany`. */
  async receiveManyAsync(max: number = DEFAULT_BATCH_SIZE, options?: AwaitOptions): Promise<T[]> {
    const taken = this.#receives.attemptOrWait(this.#orEnd(this.#takeMany(max)), { signal: signalOf(options) });
    const messages = isThenable(taken) ? await taken : taken;
    return messages === END ? [] : messages;
  }

  /** The async form of `receiveInto`. */
  async receiveIntoAsync(into: NodeJS.TypedArray, options?: AwaitOptions): Promise<number | undefined> {
    const taken = this.#receives.attemptOrWait(this.#orEnd(this.#takeInto(into)), { signal: signalOf(options) });
    const length = isThenable(taken) ? await taken : taken;
    return length === END ? undefined : length;
  }

  /**
   * Iterate over batches of all available messages, at most `max` each (default: 1024), until the channel is closed and
   * empty.
   *
   * @example
   * for await (const lines of log.batches()) await file.write(lines.join('\n'));
   */
  batches(max: number = DEFAULT_BATCH_SIZE, options?: AwaitOptions): AsyncGenerator<T[], undefined, void> {
    return drain(this.#receives, () => this.#orEnd(this.#takeMany(max)), options);
  }

  /** The channel's async iterator, with a signal that ends the loop by throwing its reason. */
  values(options?: AwaitOptions): AsyncGenerator<T, undefined, void> {
    return drain(this.#receives, () => this.#orEnd(this.#takeOne), options);
  }

  /** `for … of` receives until the channel is closed and empty, blocking while it is empty. */
  *[Symbol.iterator](): Generator<T, void, void> {
    for (let message = this.receive(); message !== undefined; message = this.receive()) yield message;
  }

  /**
   * `for await` receives until the channel is closed and empty. It yields to the event loop while the channel is empty,
   * and at least every half millisecond.
   */
  [Symbol.asyncIterator](): AsyncIterator<T, undefined> {
    return this.values();
  }

  /** A Node.js stream of the messages. It ends when the channel is closed and empty, and fails if it was aborted. */
  createReadStream(options: StreamOptions = {}): Readable {
    return nodeReadable(this, options);
  }

  /**
   * A Node.js stream that sends its chunks as `sendMany` does, and applies backpressure while the channel is full. When the
   * thread exits or crashes, it sends the chunks that it still holds. Stuck receivers delay that exit by at most 3 s in all.
   * If chunks are left then, the stream fails: it aborts the channel, prints an error, and turns an exit code of 0 into 1.
   */
  createWriteStream(options: StreamOptions = {}): Writable {
    return nodeWritable(this.#sink(), options);
  }

  /** As `createReadStream`, but a web stream. */
  readableWebStream(options: WebStreamOptions = {}): ReadableStream<T> {
    return webReadable(this, options);
  }

  /** A web stream that sends each chunk as one message. */
  writableWebStream(options: WebStreamOptions = {}): WritableStream<T> {
    return webWritable(this.#sink(), options);
  }

  protected vacateEnd(role: number, seat: i32, isOwn: boolean): void {
    const end = role === PRODUCERS ? this.#sender : this.#receiver;
    if (end.isTorn(seat)) this.break(); // first: once the mark is cleared, a receiver may see the end
    end.vacate(seat, isOwn);
  }

  protected source(): Source<T> {
    return { waiters: this.#receives, take: this.#orEnd(this.#takeOne) };
  }

  #encode(message: T): Encoded {
    return this.#rows ? encodeRow(message, this.#rows) : encode(message);
  }

  #encodeMany(messages: readonly unknown[]): Encoded[] {
    if (!Array.isArray(messages))
      throw typeError(`Expected an array of messages, found ${describe(messages)}: pass [message], or call send().`);
    const records = encodeMany(messages, this.#rows, this.#records.maxBytes);
    for (const record of records) this.#records.lengthFor(record); // throws before anything is sent
    return records;
  }

  #put(encoded: Encoded, timeoutMs: number | undefined, call: string): boolean {
    return this.#putFairly(encoded) || this.#blockToPut(encoded, timeoutMs, call);
  }

  #putFairly(encoded: Encoded): boolean {
    return !isReserved(this.control) && this.#sender.put(encoded);
  }

  #blockToPut(encoded: Encoded, timeoutMs: number | undefined, call: string): boolean {
    return this.#sends.block(() => this.#sender.put(encoded) || undefined, timeoutMs, call) ?? false;
  }

  /** Each record waits anew: a long batch neither keeps a reservation from other senders nor stops backing off. */
  #putAsync(batch: Batch, cancel: Cancel, onProgress?: (sent: number) => void): Promise<void> {
    const { records } = batch;
    if (records.length === 0) return Promise.resolve();
    let sent = 0;
    let sentBytes = 0;
    const putNext: PutAttempt = (isAtCall) => {
      // With a fast receiver, a batch of any length would find room and starve the event loop.
      if (isAtCall && sentBytes >= this.capacity) return undefined;
      try {
        if (!this.#sender.put(records[batch.sent])) return undefined;
        batch.sent++;
        return true;
      } catch (error) {
        throw Object.assign(error as Error, { pushed: sent });
      }
    };
    const settled = this.#sends.put(putNext, cancel, () => {
      const record = records[batch.sent - 1];
      sentBytes += this.#records.lengthFor(record);
      sent += messageCount(record);
      onProgress?.(sent);
      return batch.sent < records.length;
    });
    // The caller may modify its typed arrays while the rest waits.
    for (let at = batch.sent; at < records.length; at++) records[at] = copyEncoded(records[at]);
    return settled;
  }

  /** Sends what fits before it returns. Undefined: that was all. */
  #putSoon(batch: Batch, cancel: Cancel): Promise<void> | undefined {
    const { records } = batch;
    try {
      while (batch.sent < records.length && this.#sends.isIdle && this.#putFairly(records[batch.sent])) batch.sent++;
    } catch (error) {
      return Promise.reject(error);
    }
    return batch.sent === records.length ? undefined : this.#putAsync(batch, cancel);
  }

  /** A receiver that ends wakes all waiters, so the attempt notices it. */
  #putUnlessAbandoned(record: Encoded, timeoutMs: number): SendOutcome {
    if (this.#putFairly(record)) return 'sent';
    const attempt: Attempt<SendOutcome> = () => {
      if (this.#sender.put(record)) return 'sent';
      return this.mayOtherThreadReceive() ? undefined : 'abandoned';
    };
    return this.#sends.block(attempt, timeoutMs, 'write()') ?? 'timed-out';
  }

  #sink(): Sink {
    return {
      maxBytes: this.#records.maxBytes,
      fill: () => this.size - this.#receiver.receivedOfOldest,
      encode: (messages) => this.#encodeMany(messages),
      send: (batch, cancel) => this.#putSoon(batch, cancel),
      sendBlocking: (record, timeoutMs) => this.#putUnlessAbandoned(record, timeoutMs),
      close: () => this.close(),
      abort: (reason) => this.abort(reason),
      throwIfAborted: () => this.throwIfAborted(),
    };
  }

  readonly #takeOne = (): Taken<T> => this.#receiver.takeOne() as Taken<T>;

  #takeMany(max: number): () => Taken<T[]> {
    requireWhole('the batch size', max, 1, 2 ** 28);
    return () => this.#receiver.takeMany(max) as Taken<T[]>;
  }

  #takeInto(into: NodeJS.TypedArray): () => Taken<number> {
    if (!types.isTypedArray(into))
      throw typeError(
        `Expected a typed array to receive into, found ${describe(into)}: pass a Uint8Array, for example.`,
      );
    return () => this.#receiver.takeInto(into);
  }

  #take<R>(take: () => Taken<R>, timeoutMs: number | undefined, call: string): R | undefined {
    let first = take();
    if (first === LOCKED && timeoutMs === 0) first = this.#takeUnlocked(take);
    if (first !== undefined && first !== LOCKED) return first;
    const result = this.#receives.block(this.#orEnd(take), timeoutMs, call);
    return result === END ? undefined : result;
  }

  /** The wait is limited because the holder of the lock may be dead, which a blocked main thread would never learn. */
  #takeUnlocked<R>(take: () => Taken<R>): R | undefined {
    const attempt = (): [R | undefined] | undefined => {
      const result = take();
      return result === LOCKED ? undefined : [result];
    };
    return this.#unlocks.block(attempt, TICK_MS, 'tryReceive()')?.[0];
  }

  /** The attempt of a call that waits for messages. */
  #orEnd<R>(take: () => Taken<R>): Attempt<R | End> {
    return () => {
      const result = this.takeOrEnd(take);
      if (result === END) this.throwIfAborted();
      return result === LOCKED ? undefined : result;
    };
  }
}
