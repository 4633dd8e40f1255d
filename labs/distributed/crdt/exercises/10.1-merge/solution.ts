/**
 * A counter and a set that all nodes change without asking each other. Each node has a copy of its own, sends it to others
 * from time to time, and merges what it gets. Copies are plain data and frozen: these functions return new ones.
 */

/** How often each node has counted: `{ n0: 2, n1: 3 }` is 5. A node that has not counted is missing. */
export type Counter = Readonly<Record<string, number>>;

/** Each addition has a tag that is used only once. An item is in the set while one of its tags is not removed. */
export interface Items {
  /** The item of each tag: `{ t1: 'tea' }`. */
  readonly added: Readonly<Record<string, string>>;
  /** Tags: `{ t1: true }`. */
  readonly removed: Readonly<Record<string, true>>;
}

function total(counter: Counter): number {
  return Object.values(counter).reduce((sum, times) => sum + times, 0);
}

/** Node `self` counts once. */
function count(counter: Counter, self: string): Counter {
  // #hole return the counter after node `self` has counted once more
  return { ...counter, [self]: (counter[self] ?? 0) + 1 };
  // #end
}

function mergeCounters(a: Counter, b: Counter): Counter {
  // #hole return the counter that knows all that a and b know
  const merged: Record<string, number> = { ...a };
  for (const [node, times] of Object.entries(b)) merged[node] = Math.max(merged[node] ?? 0, times);
  return merged;
  // #end
}

function list({ added, removed }: Items): string[] {
  const present = Object.keys(added).filter((tag) => !removed[tag]);
  return [...new Set(present.map((tag) => added[tag]))].sort();
}

function add(items: Items, item: string, tag: string): Items {
  return { ...items, added: { ...items.added, [tag]: item } };
}

function remove(items: Items, item: string): Items {
  // #hole return the set without this item, in such a way that others can learn of the removal
  const removed: Record<string, true> = { ...items.removed };
  for (const tag in items.added) if (items.added[tag] === item) removed[tag] = true;
  return { ...items, removed };
  // #end
}

function mergeItems(a: Items, b: Items): Items {
  // #hole return the set that knows all that a and b know
  return { added: { ...a.added, ...b.added }, removed: { ...a.removed, ...b.removed } };
  // #end
}

export default { total, count, mergeCounters, list, add, remove, mergeItems };
