/** One `run` of a pool. */

import type { MessagePort } from 'node:worker_threads';
import type { i32 } from '../../contract.ts';
import type { ErrorCode } from '../memory/errors.ts';
import { unpack } from '../values/notes.ts';
import { onAbort } from '../waiting/on-abort.ts';
import type { Entry } from '../waiting/queue.ts';
import { failure } from './pool-errors.ts';
import { CALL, type Failure, RETURNED, type Target, type Task } from './pool-messages.ts';
import type { SparePolicy } from './pool-spares.ts';
import { type Parcel, Parked, Posted, type Unpacked } from './pool-values.ts';
import { copyToWait } from './pool-waiting.ts';

/** Settles a task of the kind CALL with the reply to it. */
export function settle(call: Task & { resolve(result: unknown): void }, header: i32, value: unknown): void {
  if (header === RETURNED) call.resolve(value);
  else call.reject(unpack((value as Failure).cause));
}

export interface CallListener {
  onSettled(call: Call): void;
  /** Follows `onSettled`. `wasSent`: a thread may have the call. */
  onAborted(wasSent: boolean): void;
}

export class Call implements Task {
  // `declare`: a field that is written once makes a short call faster.
  declare readonly target: Target;
  declare readonly result: Promise<unknown>;
  isOver = false;
  /** Its place in the pool's queue, while it has one. */
  entry: Entry<Call> | undefined;
  readonly #listener: CallListener;
  readonly #unsubscribe: (() => void) | undefined;
  #argument: Parcel;
  /** Whether the argument is still the caller's object, which may change once `run` has returned. */
  #isBorrowed: boolean;
  /** Whether a thread got the first of two parked copies, and the argument is the second, which no thread has got. */
  #holdsSpare = false;
  #resolve!: (result: unknown) => void;
  #reject!: (reason: unknown) => void;

  constructor(target: Target, argument: Parcel, signal: AbortSignal | undefined, listener: CallListener) {
    signal?.throwIfAborted(); // by a getter of the argument
    this.target = target;
    this.#argument = argument;
    this.#isBorrowed = argument instanceof Posted && typeof argument.value !== 'string';
    this.#listener = listener;
    this.result = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    if (signal) this.#unsubscribe = this.#subscribe(signal);
  }

  get kind(): typeof CALL {
    return CALL;
  }

  get isMovable(): boolean {
    if (this.#argument instanceof Parked) return this.#argument.spare !== undefined;
    return !(this.#argument instanceof Posted && (this.#isBorrowed || this.#argument.transfer.length > 0));
  }

  /** Copies a borrowed argument, for a call that has to wait. Returns whether it did. */
  keepArgument(pendingCalls: number, spares: SparePolicy): boolean {
    if (!this.#isBorrowed) return false;
    try {
      this.#argument = copyToWait(this.#argument as Unpacked, this.target, pendingCalls, spares);
      this.#isBorrowed = false;
      if (this.isOver) this.#closePort(); // A getter of the argument has aborted the call.
    } catch (cause) {
      this.failToSend(cause);
    }
    return true;
  }

  recover(takePort: () => MessagePort | undefined): boolean {
    if (!(this.#argument instanceof Parked) || this.isOver) return false;
    if (this.#holdsSpare) return true;
    const port = takePort();
    if (port) this.#argument = this.#argument.withPort(port);
    return port !== undefined;
  }

  parcel(): Parcel {
    const argument = this.#argument;
    if (argument instanceof Parked) {
      this.#holdsSpare = argument.spare !== undefined;
      this.#argument = argument.spare ?? argument;
    }
    return argument;
  }

  receive(header: i32, value: unknown): void {
    settle(this, header, value);
  }

  failToSend(cause: unknown): void {
    this.reject(cause);
  }

  fail(code: ErrorCode, cause: unknown, what = 'the call'): void {
    this.reject(failure(code, what, cause));
  }

  /** Does nothing if the call has settled. */
  reject(reason: unknown): void {
    if (this.#end()) this.#reject(reason);
  }

  resolve(result: unknown): void {
    if (this.#end()) this.#resolve(result);
  }

  #subscribe(signal: AbortSignal): () => void {
    return onAbort(signal, () => {
      const wasSent = this.entry === undefined;
      this.reject(signal.reason);
      this.#listener.onAborted(wasSent);
    });
  }

  #closePort(): void {
    if (this.#argument instanceof Parked) this.#argument.close();
  }

  #end(): boolean {
    if (this.isOver) return false;
    this.isOver = true;
    this.#closePort();
    this.#unsubscribe?.();
    this.#listener.onSettled(this);
    return true;
  }
}
