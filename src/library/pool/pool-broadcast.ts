/** One `broadcast` of a pool: the same call on each of its threads. */

import type { i32 } from '../../contract.ts';
import type { ErrorCode } from '../memory/errors.ts';
import { onAbort } from '../waiting/on-abort.ts';
import { settle } from './pool-call.ts';
import { failure } from './pool-errors.ts';
import { CALL, type Target, type Task } from './pool-messages.ts';
import { type Parcel, Posted, parcelOf } from './pool-values.ts';
import { takeTransfer } from './transfer.ts';

/** Whether threads that start later make the call too. `'latest'`: until a newer such call of the function has succeeded. */
export type ReplayMode = boolean | 'latest';

/** All that is kept of a broadcast for later threads. */
export interface Request {
  readonly target: Target;
  readonly argument: Parcel;
  readonly replay: ReplayMode;
  isRejected: boolean;
}

export class Broadcast {
  readonly request: Request;
  readonly results: Promise<unknown[]>;
  /** Whether the promise is settled. */
  isOver = false;
  readonly #found: unknown[] = [];
  readonly #unsubscribe: () => void;
  #partsLeft = 0;
  #resolve!: (results: unknown[]) => void;
  #reject!: (reason: unknown) => void;

  /** Throws if the argument cannot be cloned. */
  constructor(target: Target, argument: unknown, replay: ReplayMode, signal: AbortSignal | undefined) {
    const [copied] = takeTransfer(argument) ?? [argument];
    const parcel = parcelOf(copied, target);
    const kept = parcel instanceof Posted ? parcel.snapshot() : parcel;
    this.request = { target, argument: kept, replay, isRejected: false };
    signal?.throwIfAborted(); // by a getter of the argument
    this.results = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    this.#unsubscribe = onAbort(signal, () => this.reject(signal?.reason));
  }

  /** The call for one more thread. */
  createPart(): Part {
    this.#partsLeft++;
    return new Part(this);
  }

  finishPart(result: unknown): void {
    this.#found.push(result);
    if (--this.#partsLeft > 0) return;
    this.#end();
    this.#resolve(this.#found);
  }

  /** Does nothing if the broadcast has settled. */
  reject(reason: unknown): void {
    if (!this.isOver) this.request.isRejected = true;
    this.#end();
    this.#reject(reason);
  }

  #end(): void {
    this.isOver = true;
    this.#unsubscribe();
  }
}

/** The call of a broadcast on one particular thread. */
export abstract class PinnedCall implements Task {
  readonly kind = CALL;
  readonly isMovable = false;
  readonly target: Target;
  readonly request: Request;
  abstract readonly isOver: boolean;

  constructor(request: Request) {
    this.target = request.target;
    this.request = request;
  }

  abstract resolve(result: unknown): void;
  abstract reject(reason: unknown): void;

  parcel(): Parcel {
    return this.request.argument;
  }

  receive(header: i32, value: unknown): void {
    settle(this, header, value);
  }

  failToSend(cause: unknown): void {
    this.reject(cause);
  }

  fail(code: ErrorCode, cause: unknown, what = 'the broadcast'): void {
    this.reject(failure(code, what, cause));
  }
}

/** One that the broadcast waits for. */
export class Part extends PinnedCall {
  readonly #broadcast: Broadcast;

  constructor(broadcast: Broadcast) {
    super(broadcast.request);
    this.#broadcast = broadcast;
  }

  get isOver(): boolean {
    return this.#broadcast.isOver;
  }

  reject(reason: unknown): void {
    this.#broadcast.reject(reason);
  }

  resolve(result: unknown): void {
    this.#broadcast.finishPart(result);
  }
}

/** One on a thread that has started later. Its result is discarded. */
export class Replay extends PinnedCall {
  readonly reject: (reason: unknown) => void;

  constructor(request: Request, onFailure: (reason: unknown) => void) {
    super(request);
    this.reject = onFailure;
  }

  get isOver(): boolean {
    return false;
  }

  resolve(): void {}
}

/** A replay that is needed only if the broadcast that was to replace it has been rejected. */
export class Fallback extends Replay {
  readonly #replacement: Request;

  constructor(request: Request, replacement: Request, onFailure: (reason: unknown) => void) {
    super(request, onFailure);
    this.#replacement = replacement;
  }

  override get isOver(): boolean {
    return !this.#replacement.isRejected;
  }
}
