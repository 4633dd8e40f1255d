/**
 * Verifies a sample of a trial's replies, because comparing each one would take longer than requesting it. Before the trial,
 * the caller picks the requests and calls `reply` itself. After it, the caller compares.
 */
import { isDeepStrictEqual } from 'node:util';
import { nowMs } from '../../src/lab/harness/real-clock.ts';
import type { ReplyFunction } from '../../src/user-modules/message-export.ts';

/** A slow `reply` gets a smaller sample. */
const MAX_PREPARING_MS = 100;

interface Checked {
  readonly message: unknown;
  readonly expected: unknown;
  received?: { readonly reply: unknown };
}

export class ReplyCheck {
  readonly #reply: ReplyFunction;
  /** By the number of the request within its trial. */
  readonly #checked = new Map<number, Checked>();
  /** The answer to a message is not always the same, so nothing can be compared. */
  varies: boolean;

  constructor(reply: ReplyFunction, varies: boolean) {
    this.#reply = reply;
    this.varies = varies;
  }

  /** Picks the first request of the next trial, and a random one from each range between two powers of two. */
  async prepare(expectedRequests: number, messageAt: (position: number) => unknown): Promise<void> {
    this.#checked.clear();
    if (this.varies) return;
    const positions = [0];
    for (let from = 1; from < expectedRequests; from *= 2) positions.push(from + Math.floor(Math.random() * from));
    const endMs = nowMs() + MAX_PREPARING_MS;
    for (const position of positions) {
      const message = messageAt(position);
      this.#checked.set(position, { message, expected: await this.#answerTo(structuredClone(message)) });
      if (nowMs() > endMs) return;
    }
  }

  accept(position: number, reply: unknown): void {
    const checked = this.#checked.get(position);
    if (checked) checked.received = { reply };
  }

  async countWrong(): Promise<number> {
    let wrong = 0;
    for (const { message, expected, received } of this.#checked.values()) {
      if (received === undefined) continue;
      const reply = structuredClone(received.reply); // a pool keeps Buffers, and more of an error
      if (isDeepStrictEqual(reply, expected)) continue;
      // An answer may change seldom, as a date does. That is no fault of the way.
      this.varies ||= !isDeepStrictEqual(await this.#answerTo(structuredClone(message)), expected);
      if (this.varies) return 0;
      // A pool delivers a Buffer as a Buffer, to which `reply` may give another answer than to its clone.
      if (!isDeepStrictEqual(reply, await this.#answerTo(message))) wrong++;
    }
    return wrong;
  }

  async #answerTo(message: unknown): Promise<unknown> {
    return structuredClone(await this.#reply(message));
  }
}
