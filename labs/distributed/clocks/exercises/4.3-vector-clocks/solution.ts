/** Vector clocks: stamps that show which event can have influenced which. */

/** By node: how many of its events are known. Never changed: a new event gets a new stamp. */
export type Stamp = Readonly<Record<string, number>>;

export type Order = 'before' | 'after' | 'concurrent';

export default {
  /** Something happens at the node `self`, whose stamp was `own`. */
  tick(own: Stamp, self: string): Stamp {
    // #hole return a stamp like `own` that counts one more event of `self`
    return { ...own, [self]: own[self] + 1 };
    // #end
  },

  /** A message with the stamp `received` arrives at a node with the stamp `own`. `tick` follows. */
  merge(own: Stamp, received: Stamp): Stamp {
    // #hole return a stamp that knows all events that one of the two knows
    const both: Record<string, number> = {};
    for (const node in own) both[node] = Math.max(own[node], received[node]);
    return both;
    // #end
  },

  /** Did the event with the stamp `a` happen before or after that with the stamp `b`? */
  compare(a: Stamp, b: Stamp): Order {
    // #hole return the Order of the two events
    const nodes = Object.keys(a);
    if (nodes.every((node) => a[node] <= b[node])) return 'before';
    if (nodes.every((node) => a[node] >= b[node])) return 'after';
    return 'concurrent';
    // #end
  },
};
