/** Interval tree clocks, after Almeida, Baquero and Fonte, OPODIS 2008. */

/** The part of the interval [0, 1) that a worker owns: nothing, all, or a part of each half. */
type Id = 0 | 1 | readonly [Id, Id];
/** A count for each point of the interval: the same everywhere, or a base plus the counts of each half. */
type Counts = number | readonly [base: number, left: Counts, right: Counts];
export type Stamp = readonly [Id, Counts];

/** `grow` avoids a deeper tree wherever it can. */
const COST_OF_NEW_NODE = 1000;

const halves = (id: Id): readonly [Id, Id] => (typeof id === 'number' ? [id, id] : id);
const expanded = (counts: Counts) => (typeof counts === 'number' ? ([counts, 0, 0] as const) : counts);
/** In a normalized tree, the base is the minimum. */
const min = (counts: Counts): number => expanded(counts)[0];
const max = (counts: Counts): number =>
  typeof counts === 'number' ? counts : counts[0] + Math.max(max(counts[1]), max(counts[2]));
const lift = (counts: Counts, by: number): Counts =>
  typeof counts === 'number' ? counts + by : [counts[0] + by, counts[1], counts[2]];

function normalized(base: number, left: Counts, right: Counts): Counts {
  if (typeof left === 'number' && left === right) return base + left;
  const shared = Math.min(min(left), min(right));
  return [base + shared, lift(left, -shared), lift(right, -shared)];
}

function split(id: Id): readonly [Id, Id] {
  const [left, right] = halves(id);
  if (left === 0) return split(right).map((part): Id => [0, part]) as [Id, Id];
  if (right === 0) return split(left).map((part): Id => [part, 0]) as [Id, Id];
  return [
    [left, 0],
    [0, right],
  ];
}

function sum(a: Id, b: Id): Id {
  if (a === 0 || b === 0) return a || b;
  const [left, right] = [0, 1].map((side) => sum(halves(a)[side], halves(b)[side]));
  return left === 1 && right === 1 ? 1 : [left, right];
}

/** The larger count at each point. */
function merge(a: Counts, b: Counts): Counts {
  if (typeof a === 'number' && typeof b === 'number') return Math.max(a, b);
  const [[x, xLeft, xRight], [y, yLeft, yRight]] = [expanded(a), expanded(b)];
  return normalized(0, merge(lift(xLeft, x), lift(yLeft, y)), merge(lift(xRight, x), lift(yRight, y)));
}

function isAtMost(a: Counts, b: Counts): boolean {
  if (typeof a === 'number') return a <= min(b);
  const [[x, xLeft, xRight], [y, yLeft, yRight]] = [a, expanded(b)];
  return isAtMost(lift(xLeft, x), lift(yLeft, y)) && isAtMost(lift(xRight, x), lift(yRight, y));
}

/** Raises the counts within `id` where that makes the tree smaller. */
function fill(id: Id, counts: Counts): Counts {
  if (id === 0 || typeof counts === 'number') return counts;
  if (id === 1) return max(counts);
  const [left, right] = [fill(id[0], counts[1]), fill(id[1], counts[2])];
  const level = (part: Id, own: Counts, other: Counts): Counts => (part === 1 ? Math.max(max(own), min(other)) : own);
  return normalized(counts[0], level(id[0], left, right), level(id[1], right, left));
}

/** Adds 1 to one part of `id`, as near to the root as possible. */
function grow(id: Id, counts: Counts): { readonly counts: Counts; readonly cost: number } {
  if (id === 0) return { counts, cost: Number.POSITIVE_INFINITY };
  if (id === 1) return { counts: max(counts) + 1, cost: 0 };
  const [base, left, right] = expanded(counts);
  const [inLeft, inRight] = [grow(id[0], left), grow(id[1], right)];
  return {
    counts:
      inLeft.cost < inRight.cost ? normalized(base, inLeft.counts, right) : normalized(base, left, inRight.counts),
    cost: Math.min(inLeft.cost, inRight.cost) + (typeof counts === 'number' ? COST_OF_NEW_NODE : 1),
  };
}

export const intervalTreeClock = {
  seed: [1, 0] as Stamp,
  fork: ([id, counts]: Stamp): Stamp[] => split(id).map((part) => [part, counts]),
  event([id, counts]: Stamp): Stamp {
    const filled = fill(id, counts);
    return [id, isAtMost(filled, counts) ? grow(id, counts).counts : filled];
  },
  join: (a: Stamp, b: Stamp): Stamp => [sum(a[0], b[0]), merge(a[1], b[1])],
  /** What a message carries: the counts, without any part of the interval. */
  peek: ([, counts]: Stamp): Stamp => [0, counts],
  isAtMost: (a: Stamp, b: Stamp): boolean => isAtMost(a[1], b[1]),
};
