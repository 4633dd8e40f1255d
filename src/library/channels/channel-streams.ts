/** The ends of a channel as Node.js streams and web streams. */

import { Readable, type Writable } from 'node:stream';
import { typeError } from '../memory/errors.ts';
import { requireOptions } from '../options.ts';
import { describe } from '../queues/fields.ts';
import type { AwaitOptions } from '../waiting/limits.ts';
import { isTurnDue, takeTurn } from '../waiting/turns.ts';
import { type Sink, Snapshot } from './channel-sink.ts';
import { ChannelWritable } from './channel-writable.ts';

export interface WebStreamOptions {
  /**
   * Whether the stream closes the channel when it ends, and aborts it when it fails or is destroyed early. Pass false if
   * other threads go on using the same end of the channel. Default: true.
   */
  readonly autoClose?: boolean | undefined;
}

export interface StreamOptions extends WebStreamOptions {
  /**
   * Whether each chunk is one message. With false, it is a stream of bytes, which splits long chunks and yields Buffers.
   * Default: true.
   */
  readonly objectMode?: boolean | undefined;
  /** Destroys the stream. With a signal, the stream waits for any time, as an async call does. */
  readonly signal?: AbortSignal | undefined;
}

/** What a readable stream needs of its channel. */
interface Source<T> {
  readonly consumers: number;
  batches(max: number, options?: AwaitOptions): AsyncGenerator<T[], undefined, void>;
  abort(reason: unknown): void;
}

/** The messages that a readable stream takes at once, if nobody else could receive them. */
const READ_AHEAD = 64;

export function nodeReadable(source: Source<unknown>, options: StreamOptions): Readable {
  requireStreamOptions('createReadStream', options, 'objectMode', 'signal');
  const { objectMode = true, autoClose = true, signal } = options;
  const batches = source.batches(objectMode && autoClose && source.consumers === 1 ? READ_AHEAD : 1, { signal });
  let isPulling = false;
  /** The stream fails at its next read, when the messages before the null have left its buffer. */
  let hasMetNull = false;

  async function pull(): Promise<void> {
    if (hasMetNull) throw nullMessage();
    isPulling = true;
    let { value: messages } = await batches.next();
    // A stream of bytes does not read again after an empty chunk.
    while (!objectMode && messages && isEmpty(messages[0])) messages = (await batches.next()).value;
    isPulling = false;
    if (!messages) stream.push(null);
    else if (messages[0] === null) throw nullMessage();
    for (const message of messages ?? []) {
      hasMetNull = message === null;
      if (hasMetNull) break;
      stream.push(message);
    }
  }

  const stream: Readable = new Readable({
    objectMode,
    // An error discards a stream's buffer. With 0, the stream reads, and so meets an error, only once that is empty.
    highWaterMark: 0,
    ...(signal && { signal }),
    read() {
      if (!isPulling) pull().catch((error) => stream.destroy(error));
    },
    destroy(error, done) {
      void batches.return(undefined);
      if (autoClose) source.abort(error ?? 'its readable stream was destroyed before the end.');
      done(error);
    },
  });
  return stream;
}

export function nodeWritable(sink: Sink, options: StreamOptions): Writable {
  requireStreamOptions('createWriteStream', options, 'objectMode', 'signal');
  const { objectMode = true, autoClose = true, signal } = options;
  return new ChannelWritable(sink, objectMode, autoClose, signal);
}

export function webReadable<T>(source: Source<T>, options: WebStreamOptions): ReadableStream<T> {
  requireStreamOptions('readableWebStream', options);
  const { autoClose = true } = options;
  const batches = source.batches(1);
  let isCancelled = false;
  return new ReadableStream<T>(
    {
      async pull(controller) {
        const { value: messages } = await batches.next();
        if (isCancelled) return;
        if (messages) controller.enqueue(messages[0]);
        else controller.close();
      },
      cancel(reason) {
        isCancelled = true;
        void batches.return(undefined);
        if (autoClose) source.abort(reason ?? 'its readable stream was cancelled.');
      },
    },
    { highWaterMark: 0 }, // it takes a message only for a pending read
  );
}

export function webWritable<T>(sink: Sink, options: WebStreamOptions): WritableStream<T> {
  requireStreamOptions('writableWebStream', options);
  const { autoClose = true } = options;
  const abort = (reason: unknown): void => {
    if (autoClose) sink.abort(reason ?? 'its writable stream was aborted.');
  };
  /** The stream calls `size` within each `write`, but the sink's `write` only later. */
  const written: Snapshot[] = [];
  const size = (message: T): number => {
    written.push(new Snapshot(message, sink));
    return 1;
  };
  return new WritableStream<T>(
    {
      async write(_, controller) {
        const snapshot = written.shift()!;
        try {
          if (snapshot.failure) throw snapshot.failure.error;
          await sink.send(snapshot, { signal: undefined, stop: controller.signal });
          if (isTurnDue()) await takeTurn();
        } catch (error) {
          abort(error); // the stream calls `abort` only if no write has failed
          throw error;
        }
      },
      close() {
        sink.throwIfAborted();
        if (autoClose) sink.close();
      },
      abort,
    },
    { size },
  );
}

function requireStreamOptions(call: string, options: StreamOptions, ...others: readonly string[]): void {
  requireOptions(call, options, 'autoClose', ...others);
  for (const name of ['autoClose', 'objectMode'] as const)
    if (options[name] !== undefined && typeof options[name] !== 'boolean')
      throw typeError(`Expected ${name} to be true or false, found ${describe(options[name])}.`);
}

function nullMessage(): Error {
  return typeError('A Node.js stream cannot carry the message null. Use readableWebStream() or for await.');
}

function isEmpty(message: unknown): boolean {
  return message === '' || (ArrayBuffer.isView(message) && message.byteLength === 0);
}
