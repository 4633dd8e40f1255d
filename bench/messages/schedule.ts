/** When messages are due at a fixed rate. The producers take the bursts in turn, and each collects its own batches. */
import type { Params } from '../../src/contract.ts';

export interface Schedule {
  /** From one burst of a producer to its next. */
  readonly periodNs: number;
  /** A producer usually sends so many messages at a time: a burst, or as a batch the bursts that are due within `batchNs`. */
  readonly messagesInRow: number;
  /** A batch has several bursts, so a timer must send it. */
  readonly hasTimer: boolean;
  /** Returns when a producer's n-th burst is due, counting from 0. */
  burstDueNs(producer: number, nth: number): number;
  /** Returns how many of a producer's bursts are due at that time or before it. */
  burstsDueBy(producer: number, timeNs: number): number;
  /** Returns when the n-th message of all producers is due, counting from 0. */
  messageDueNs(nth: number): number;
}

export function scheduleOf(params: Params): Schedule {
  const { itemsPerSecond, burstItems, producers, maxDelayNs } = params;
  const gapNs = (burstItems * 1e9) / itemsPerSecond;
  const periodNs = producers * gapNs;
  // With a delay, the messages wait in the queue instead of a batch.
  const bursts = maxDelayNs > 0 ? 1 : Math.max(1, Math.floor(burstsInBatchTime(params) / producers));
  return {
    periodNs,
    messagesInRow: bursts * burstItems,
    hasTimer: bursts > 1,
    burstDueNs: (producer, nth) => producer * gapNs + nth * periodNs,
    burstsDueBy: (producer, timeNs) => Math.floor((timeNs - producer * gapNs) / periodNs) + 1,
    messageDueNs: (nth) => Math.floor(nth / burstItems) * gapNs,
  };
}

/** Returns how many bursts of all producers are due within `batchNs`. */
export function burstsInBatchTime({ itemsPerSecond, burstItems, batchNs }: Params): number {
  return Math.floor((batchNs * itemsPerSecond) / (1e9 * burstItems));
}
