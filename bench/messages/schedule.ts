/** When messages are due at a fixed rate. The producers take the bursts in turn, and each collects its own batches. */
import type { Params } from '../../src/contract.ts';

export interface Schedule {
  /** From one burst to the next, of any producer. */
  readonly burstPeriodNs: number;
  /** A producer sends so many messages at a time: a burst, or as a batch the bursts that are due within `batchNs`. */
  readonly messagesInRow: number;
  /** From one such send of a producer to its next. */
  readonly sendPeriodNs: number;
}

export function scheduleOf({ itemsPerSecond, burstItems, batchNs, producers }: Params): Schedule {
  const burstPeriodNs = (burstItems * 1e9) / itemsPerSecond;
  const bursts = Math.max(1, Math.floor((batchNs * itemsPerSecond) / (1e9 * burstItems * producers)));
  return { burstPeriodNs, messagesInRow: bursts * burstItems, sendPeriodNs: bursts * producers * burstPeriodNs };
}
