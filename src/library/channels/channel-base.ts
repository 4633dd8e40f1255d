/**
 * The part of a channel that moves no messages: its options, its seats and aborting.
 *
 * It is a class of its own so that the initializers of `Channel`'s fields can read the options: see `Shared.chosen`.
 */

import { threadId } from 'node:worker_threads';
import type { i32, RecordRingSpec } from '../../contract.ts';
import { type Algorithm, algorithmOf } from '../algorithm.ts';
import { codedError } from '../memory/errors.ts';
import { CONSUMERS, Endpoints, PRODUCERS } from '../queues/endpoints.ts';
import { type Fields, parseFields } from '../queues/fields.ts';
import { MEMBERS, type SharedData, usersOf } from '../shared.ts';
import { departedThreads, seatedThreads } from '../threads/seats.ts';
import { isRunning } from '../threads/threads.ts';
import { abortMessage, storeReason } from './abort-reason.ts';
import { sharedWordsOf } from './channel-layout.ts';
import { flushIfExiting } from './exit-flush.ts';

export interface ChannelData extends SharedData {
  readonly producers: number;
  readonly consumers: number;
  readonly type: Fields | undefined;
}

export function algorithmFor(producers: number): Algorithm<RecordRingSpec> {
  return algorithmOf<RecordRingSpec>('record-ring', producers === 1 ? 'spsc-bytes' : 'mpsc-bytes');
}

export abstract class ChannelBase extends Endpoints<RecordRingSpec> {
  /** How many threads may send. */
  readonly producers: number;
  /** How many threads may receive. */
  readonly consumers: number;
  /** The declared fields of the messages, if they have any. */
  readonly type: Fields | undefined;
  readonly #reason: Int32Array;

  constructor(data: ChannelData) {
    super(data, algorithmFor(data.producers));
    this.producers = data.producers;
    this.consumers = data.consumers;
    this.type = data.type && parseFields(data.type);
    this.#reason = sharedWordsOf(data).reason;
  }

  /** The number of bytes in use, or 0 if no message is left. It is approximate while other threads send or receive. */
  get size(): number {
    return this.unlessSealed(this.chosen.spec.size(this.words));
  }

  /** Reject further items, in all threads. Consumers still receive the items that were accepted. */
  override close(): void {
    flushIfExiting();
    super.close();
  }

  /**
   * Close the channel because of an error. Senders throw `Closed`, and receivers throw after the last accepted message, both
   * with the text of `reason`, up to 255 characters. It does nothing if the channel is closed already.
   */
  abort(reason?: unknown): void {
    flushIfExiting();
    if (this.closed) return;
    storeReason(this.#reason, reason);
    this.close();
  }

  protected throwIfAborted(): void {
    const message = abortMessage(this.#reason);
    if (message !== undefined) throw codedError('ERR_CROSSCORE_ABORTED', message);
  }

  protected override rejection(): Error {
    const error = super.rejection();
    const message = abortMessage(this.#reason);
    return message === undefined ? error : Object.assign(error, { message });
  }

  /** Whether another thread receives, or may be about to: a worker that is still starting has no seat yet. */
  protected mayOtherThreadReceive(): boolean {
    const { seats, recipients } = this;
    const receivers = seatedThreads(seats[CONSUMERS]).filter(isRunning);
    if (receivers.some((thread) => thread !== threadId)) return true;
    if (receivers.length === this.consumers) return false;
    const formerReceivers = departedThreads(seats[CONSUMERS]);
    if (formerReceivers.length === 0 && recipients.mayBeAnywhere) return true;
    // The seats show that a worker has ended even while its parent, which records that, is blocked.
    const excluded = [threadId, ...departedThreads(seats[MEMBERS]), ...seatedThreads(seats[PRODUCERS])];
    // A receiver's replacement starts after it, and so has a higher id.
    const minId = Math.max(0, ...formerReceivers);
    return [...usersOf(this), ...recipients.running].some((thread) => thread >= minId && !excluded.includes(thread));
  }

  protected enter(role: number): i32 {
    const [call, option] = role === PRODUCERS ? (['send', 'producers'] as const) : (['receive', 'consumers'] as const);
    return this.seat(
      role,
      (taken) =>
        `Only ${this[option]} may ${call}, and thread ${taken.join(', ')} already does: make the channel with channel({ ${option}: ${this[option] + 1} }), or call leave() there first.`,
    );
  }
}
