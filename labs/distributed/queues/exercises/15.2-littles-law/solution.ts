/**
 * Instruments of a queue: how many items are in it on average, and how long an item stays. An item is in the queue from its
 * arrival until it has been served.
 */

/** What the instruments remember. Their functions change it. */
export interface Gauge {
  /** Items in the queue now, and since when there have been as many. */
  depth: number;
  sinceMs: number;
  /** Until `sinceMs`: each depth times how long it lasted, added up. */
  depthTimesMs: number;
  /** Items that have arrived, and how many of them have left. */
  arrived: number;
  left: number;
  /** How long those that have left stayed, added up. */
  stayedMs: number;
}

/** The depth grows by 1 or by -1. */
function changeDepth(gauge: Gauge, nowMs: number, by: number): void {
  // #hole bring the gauge up to date
  gauge.depthTimesMs += gauge.depth * (nowMs - gauge.sinceMs);
  gauge.sinceMs = nowMs;
  gauge.depth += by;
  // #end
}

export default {
  /** For an empty queue, at 0 ms. */
  start(): Gauge {
    return { depth: 0, sinceMs: 0, depthTimesMs: 0, arrived: 0, left: 0, stayedMs: 0 };
  },

  arrives(gauge: Gauge, nowMs: number): void {
    changeDepth(gauge, nowMs, 1);
    gauge.arrived++;
  },

  /** @param arrivedMs - when this item arrived. */
  leaves(gauge: Gauge, nowMs: number, arrivedMs: number): void {
    changeDepth(gauge, nowMs, -1);
    gauge.left++;
    gauge.stayedMs += nowMs - arrivedMs;
  },

  /** From 0 ms until now. */
  meanDepth(gauge: Gauge, nowMs: number): number {
    // #hole return how many items were in the queue on average
    return (gauge.depthTimesMs + gauge.depth * (nowMs - gauge.sinceMs)) / nowMs;
    // #end
  },

  meanTimeMs(gauge: Gauge): number {
    // #hole return how long an item stays on average
    return gauge.stayedMs / gauge.left;
    // #end
  },

  /** How many items the queue may hold. While it is full, arriving items are rejected. */
  slotsFor(arrivingPerS: number, servedPerS: number, mostMs: number): number {
    // #hole return the most slots with which no item stays longer than mostMs
    return Math.floor((servedPerS * mostMs) / 1000);
    // #end
  },
};
