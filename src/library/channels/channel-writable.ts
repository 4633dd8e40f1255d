/** The sending end of a channel as a Node.js stream. */
import { addAbortSignal, Writable } from 'node:stream';
import { nowMs } from '../threads/host.ts';
import type { Cancel } from '../waiting/limits.ts';
import { takeTurn } from '../waiting/turns.ts';
import { reasonText } from './abort-reason.ts';
import { type CheckedBatch, type Sink, Snapshot } from './channel-sink.ts';
import { Backlog, cancelFlushAtExit, flush, flushAtExit, flushIfExiting, reportLoss } from './exit-flush.ts';
import { bytesOf, type Encoded } from './messages.ts';

type Done = (error?: Error | null) => void;
type Writes = readonly { readonly chunk: unknown }[];

/** How long a source may write without returning to the event loop. */
const MAX_BURST_MS = 2;

/** Writes that complete at once apply no backpressure, so a source that never waits would starve the event loop. */
class YieldingWritable extends Writable {
  #burstEndsMs: number | undefined;
  #owesDrain = false;

  override write(...args: unknown[]): boolean {
    if (!super.write(...(args as Parameters<Writable['write']>))) return false;
    if (this.#burstEndsMs === undefined) void this.#timeBurst();
    else this.#owesDrain ||= nowMs() > this.#burstEndsMs;
    return !this.#owesDrain;
  }

  async #timeBurst(): Promise<void> {
    this.#burstEndsMs = nowMs() + MAX_BURST_MS;
    await takeTurn();
    const owesDrain = this.#owesDrain;
    this.#burstEndsMs = undefined;
    this.#owesDrain = false;
    if (owesDrain && this.writable && !this.writableNeedDrain) this.emit('drain');
  }
}

/**
 * When the thread exits, the stream sends what it holds but completes none of those writes: their callbacks and `drain` would
 * resume a program that has crashed. Its buffer then never moves again, so the writes of `exit` listeners bypass it.
 */
export class ChannelWritable extends YieldingWritable {
  /** Node.js documents this list of the writes that have not begun, but its types lack it. */
  declare private readonly writableBuffer: Writes;
  readonly #sink: Sink;
  readonly #autoClose: boolean;
  readonly #stop = new AbortController();
  readonly #cancel: Cancel;
  #defaultEncoding: BufferEncoding = 'utf8';
  /** The write that waits for room. */
  #waiting: CheckedBatch | undefined;
  #isHolding = false;
  /** It checks, converts and sends the chunks once the exit has taken the backlog. */
  #bypass: Writable | undefined;
  /** After a loss nothing more is sent, so the receiver sees no gap. */
  #hasLostChunks = false;

  constructor(sink: Sink, objectMode: boolean, autoClose: boolean, signal: AbortSignal | undefined) {
    super({ objectMode });
    this.#sink = sink;
    this.#autoClose = autoClose;
    this.#cancel = { signal, stop: this.#stop.signal };
    // This comes last, because a signal that is already aborted destroys the stream at once.
    if (signal) addAbortSignal(signal, this);
  }

  override write(...args: unknown[]): boolean {
    if (this.#bypass && this.writable) return this.#bypass.write(...(args as Parameters<Writable['write']>));
    const hasRoom = super.write(...this.#keepingValue(args));
    this.#afterCall();
    return hasRoom;
  }

  override end(...args: unknown[]): this {
    if (this.#bypass && this.writable) {
      this.#bypass.end(...(args as Parameters<Writable['end']>));
      super.end();
      this.#closeAtExit();
    } else {
      super.end(...(this.#keepingValue(args) as Parameters<Writable['end']>));
      this.#afterCall();
    }
    return this;
  }

  override setDefaultEncoding(encoding: BufferEncoding): this {
    super.setDefaultEncoding(encoding);
    this.#bypass?.setDefaultEncoding(encoding);
    this.#defaultEncoding = encoding;
    return this;
  }

  override _writev(writes: Writes, done: Done): void {
    if (this.#bypass) return; // These writes were corked, and the exit has sent them.
    const batch = this.#encode(writes);
    const sending = this.#sink.send(batch, this.#cancel);
    // A write completes at once if possible, because the stream buffers later ones until then.
    if (!sending && !batch.failure) {
      this.#complete(done);
      return;
    }
    this.#waiting = batch;
    Promise.resolve(sending).then(
      () => this.#complete(done, batch.failure?.error),
      (error) => this.#complete(done, error),
    );
  }

  override _final(done: Done): void {
    this.#sink.throwIfAborted(); // the stream passes it to `done`
    if (this.#autoClose) this.#sink.close();
    done();
  }

  override _destroy(error: Error | null, done: Done): void {
    this.#updateHolding();
    this.#stop.abort(error ?? undefined);
    if (this.#autoClose) this.#sink.abort(error ?? 'its writable stream was destroyed before the end.');
    done(error);
  }

  /** Replaces a chunk that will be buffered by a copy, because its owner may modify it meanwhile. */
  #keepingValue(args: unknown[]): unknown[] {
    const [chunk] = args;
    const willWait = this.writableLength > 0 || this.writableCorked > 0;
    if (!willWait || typeof chunk !== 'object' || chunk === null) return args;
    if (this.writableObjectMode) return args.with(0, new Snapshot(chunk, this.#sink));
    return ArrayBuffer.isView(chunk) ? args.with(0, Buffer.from(bytesOf(chunk))) : args;
  }

  #complete(done: Done, error?: unknown): void {
    if (this.#bypass) return; // Microtasks may still run after the `exit` listeners.
    this.#waiting = undefined;
    done(error as Error | undefined);
    this.#updateHolding();
  }

  #afterCall(): void {
    this.#updateHolding();
    if (this.#isHolding) flushIfExiting();
  }

  #updateHolding(): void {
    const isHolding = this.writableLength > 0 && !this.destroyed && !this.#bypass;
    if (isHolding === this.#isHolding) return;
    this.#isHolding = isHolding;
    if (isHolding) flushAtExit(this.#takeBacklog);
    else cancelFlushAtExit(this.#takeBacklog);
  }

  #encode(writes: Writes): CheckedBatch {
    const sink = this.#sink;
    const messages = this.writableObjectMode
      ? writes.map(({ chunk }) => chunk)
      : writes.flatMap(({ chunk }) => split(chunk as Uint8Array, sink.maxBytes));
    if (messages.some((message) => message instanceof Snapshot)) return encodeUntilInvalid(messages, sink);
    try {
      return { records: sink.encode(messages), sent: 0 };
    } catch {
      return encodeUntilInvalid(messages, sink);
    }
  }

  readonly #takeBacklog = (): Backlog => {
    this.#bypass = new Writable({
      objectMode: this.writableObjectMode,
      defaultEncoding: this.#defaultEncoding,
      writev: (writes, done) => {
        if (!this.#hasLostChunks) flush([this.#backlogOf(this.#encode(writes))]);
        done();
      },
    });
    this.#stop.abort();
    return this.#backlogOf(this.#unsent());
  };

  #unsent(): CheckedBatch {
    if (this.errored) return { records: [], sent: 0, failure: { error: this.errored } };
    const waiting = this.#waiting ?? { records: [], sent: 0 };
    if (waiting.failure) return waiting;
    const { records, failure } = this.#encode(this.writableBuffer);
    return { records: waiting.records.concat(records), sent: waiting.sent, failure };
  }

  #backlogOf(batch: CheckedBatch): Backlog {
    return new Backlog(this.#sink, batch, (lossCause) => {
      const failure = lossCause === undefined ? batch.failure : { error: lossCause };
      if (failure) this.#failAtExit(failure.error);
      else if (this.writableEnded) this.#closeAtExit();
    });
  }

  #failAtExit(error: unknown): void {
    this.#hasLostChunks = true;
    const reason = `its writable stream could not send all chunks before its thread exited. ${reasonText(error)}`;
    if (this.#autoClose) this.#sink.abort(reason);
    reportLoss(reasonText(error));
  }

  #closeAtExit(): void {
    if (this.#autoClose) this.#sink.close();
  }
}

function encodeUntilInvalid(messages: readonly unknown[], sink: Sink): CheckedBatch {
  const records: Encoded[] = [];
  for (const message of messages) {
    const snapshot = message instanceof Snapshot ? message : new Snapshot(message, sink);
    if (snapshot.failure) return { records, sent: 0, failure: snapshot.failure };
    records.push(...snapshot.records);
  }
  return { records, sent: 0 };
}

function split(bytes: Uint8Array, maxBytes: number): Uint8Array[] {
  const count = Math.ceil(bytes.length / maxBytes);
  return Array.from({ length: count }, (_, i) => bytes.subarray(i * maxBytes, (i + 1) * maxBytes));
}
