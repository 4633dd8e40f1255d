/** The calling thread of both loops: it sends the user's messages in turn, and counts and verifies their replies. */
import type { CallSpec, MessageShape, ReplyShape, RequestWay, ScenarioSpec, Words } from '../../src/contract.ts';
import { ERRORS, ITEMS, OPS } from '../../src/lab/harness/protocol.ts';
import { nowMs } from '../../src/lab/harness/real-clock.ts';
import { loadInWorker } from '../../src/user-modules/connection.ts';
import type { MessageFunction, ReplyFunction } from '../../src/user-modules/message-export.ts';
import type { Prepared } from '../../src/user-modules/prepare.ts';
import { createMessages } from '../messages/outbox.ts';
import { type Request, startProgram } from './program.ts';
import { ReplyCheck } from './reply-check.ts';
import { Window } from './window.ts';

/** A user's file that exports `message` and `reply`. */
export interface Requests {
  readonly prepared: Prepared;
  readonly shape: MessageShape;
  readonly reply: ReplyShape;
}

export interface CallerSettings extends Requests {
  readonly workers: number;
  readonly maxInFlight: number;
}

export class Caller {
  readonly window: Window;
  inFlight = 0;
  readonly #request: Request;
  readonly #messages: readonly unknown[];
  readonly #check: ReplyCheck;
  /** In this trial, and in the earlier ones. */
  #sent = 0;
  #sentBefore = 0;

  static async open(way: RequestWay, settings: CallerSettings): Promise<Caller> {
    const { prepared, shape, workers, maxInFlight } = settings;
    const { varies } = settings.reply;
    const { message, reply } = (await loadInWorker(prepared)).exports as UserExports;
    const messages = createMessages(
      message,
      { shape, producers: 1, messagesInRow: 1, isBatched: false, maxDelayMs: 0 },
      0,
    );
    const request = await startProgram(way, prepared, workers);
    // Workers start on demand, which must not happen in a trial.
    await Promise.all(Array.from({ length: workers }, () => request(messages[0])));
    const caller = new Caller(request, messages, new ReplyCheck(reply, varies), new Window(workers, maxInFlight));
    await caller.#prepareTrial(1);
    return caller;
  }

  private constructor(request: Request, messages: readonly unknown[], check: ReplyCheck, window: Window) {
    this.#request = request;
    this.#messages = messages;
    this.#check = check;
    this.window = window;
  }

  get hasRoom(): boolean {
    return this.inFlight < this.window.size;
  }

  /** Sends the next message. It takes callbacks, because a further promise would add to the time of every way. */
  send(onReply: () => void, onError: (error: unknown) => void): void {
    const position = this.#sent++;
    const startMs = nowMs();
    this.inFlight++;
    this.#request(this.#messageAt(position)).then((reply) => {
      this.window.onReply(nowMs() - startMs, this.inFlight--);
      this.#check.accept(position, reply);
      onReply();
    }, onError);
  }

  /** Call it after each trial, untimed. */
  async endTrial(mine: Words): Promise<void> {
    const sent = this.#sent;
    // plain: own words, published by the worker's add to FINISHED
    mine[OPS] = sent;
    mine[ERRORS] = await this.#check.countWrong();
    mine[ITEMS] = this.#check.varies ? 0 : sent;
    this.#sentBefore += sent;
    this.#sent = 0;
    await this.#prepareTrial(2 * sent);
  }

  #prepareTrial(expectedRequests: number): Promise<void> {
    return this.#check.prepare(expectedRequests, (position) => this.#messageAt(position));
  }

  #messageAt(position: number): unknown {
    return this.#messages[(this.#sentBefore + position) % this.#messages.length];
  }
}

interface UserExports {
  readonly message: MessageFunction;
  readonly reply: ReplyFunction;
}

export const WORKERS_PARAM = { default: 1, what: 'threads that reply', min: 1, max: 64 } as const;

/** The fields that the descriptors of both loops share. The caller has rank 0. */
export const COMMON = {
  kind: 'call',
  operations: 'requests',
  instances: 1,
  hasIdleWorkers: true,
  // V8 compiles for about a second in the caller and in each worker, and takes a CPU from them meanwhile.
  warmupFactor: 6,
  init() {},
  violations: ([{ errors }]) =>
    errors > 0 ? ['a reply differs from what `reply` returns for that message in the calling thread'] : [],
  // The caller counts a request as an item only if its reply could be compared.
  figures: ([{ ops, items }]): Record<string, number> => (items < ops ? { repliesVary: 1 } : {}),
} satisfies Partial<ScenarioSpec<CallSpec>>;
