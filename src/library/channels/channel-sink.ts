/** What a writable stream needs of its channel. */
import type { Cancel } from '../waiting/limits.ts';
import { copyEncoded, type Encoded } from './messages.ts';

/** Records on their way into a channel. */
export interface Batch {
  readonly records: Encoded[];
  /** How many are in the channel. It is exact in every microtask, because the thread may exit in any. */
  sent: number;
}

/** The messages before an invalid one are delivered, and then the stream fails with `error`. */
export interface CheckedBatch extends Batch {
  readonly failure?: { readonly error: unknown } | undefined;
}

/** A message as it was when it was written to a stream, which sends it later. */
export class Snapshot implements CheckedBatch {
  readonly records: Encoded[] = [];
  readonly failure: CheckedBatch['failure'];
  sent = 0;

  constructor(message: unknown, sink: Sink) {
    try {
      this.records = sink.encode([message]).map(copyEncoded);
    } catch (error) {
      this.failure = { error };
    }
  }
}

/** `abandoned`: there is no room, and no other thread could make any. */
export type SendOutcome = 'sent' | 'timed-out' | 'abandoned';

export interface Sink {
  readonly maxBytes: number;
  /** Roughly the bytes in use. It falls with every received message, even one that frees no room. */
  fill(): number;
  /** Throws if a message is invalid. */
  encode(messages: readonly unknown[]): Encoded[];
  /** Returns a promise unless all records are sent. */
  send(batch: Batch, cancel: Cancel): Promise<void> | undefined;
  sendBlocking(record: Encoded, timeoutMs: number): SendOutcome;
  close(): void;
  abort(reason: unknown): void;
  throwIfAborted(): void;
}
