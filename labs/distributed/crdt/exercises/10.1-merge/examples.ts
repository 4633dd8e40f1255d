/** Small examples for each function, without a network. */
import { caseStage, frozenCopy, type Stage, shown, type Verdict } from 'crosscore/exercise';
import { type Data, NO_COUNT, NO_ITEMS } from './replicas.ts';
import type { Counter, Items } from './solution.ts';

interface Situation {
  readonly name: string;
  readonly property: string;
  /** The function that the learner writes, and an easy call of it. */
  readonly uses: keyof Data;
  sample(data: Data): unknown;
  /** What is wrong, if anything. */
  complaint(data: Data): string | false;
}

/** Judges one function without a network. */
function situation({ name, property, uses, sample, complaint }: Situation): Stage<Data> {
  const check = (data: Data): Verdict => complaintAbout(uses, sample(data)) ?? (complaint(data) || null);
  return caseStage({ name, property, seeds: 1, check });
}

/** Why a node could not send what the function returns. */
function complaintAbout(name: string, state: unknown): string | null {
  if (typeof state !== 'object' || state === null)
    return `${name} must return a changed copy of what it is given, found ${state}.`;
  try {
    frozenCopy(state);
    return null;
  } catch (error) {
    return `Nodes cannot send what ${name} returns. ${(error as Error).message}`;
  }
}

/** A counter with which these nodes have counted, one after the other. */
function counterOf(data: Data, ...nodes: readonly string[]): Counter {
  return nodes.reduce((counter, node) => frozenCopy(data.count(counter, node)), NO_COUNT);
}

/** n0 has added tea. */
const tea = (data: Data): Items => frozenCopy(data.add(NO_ITEMS, 'tea', 't1'));

export const aCounter = situation({
  name: 'a counter',
  property: 'A node counts, and keeps what others have counted.',
  uses: 'count',
  sample: (data) => data.count(NO_COUNT, 'n0'),
  complaint(data) {
    const alone = counterOf(data, 'n0', 'n0');
    if (data.total(alone) !== 2) return `n0 counted 2 times: ${shown(alone)} is ${data.total(alone)}, not 2.`;
    const both = counterOf(data, 'n0', 'n0', 'n1');
    return (
      data.total(both) !== 3 &&
      `n0 counted 2 times. n1 got its counter, ${shown(alone)}, and counted once: ${shown(both)} is ${data.total(both)}, not 3.`
    );
  },
});

export const twoCounters = situation({
  name: 'two counters',
  property: 'Merged, they have counted what both have counted.',
  uses: 'mergeCounters',
  sample: (data) => data.mergeCounters(NO_COUNT, NO_COUNT),
  complaint(data) {
    const [a, b] = [counterOf(data, 'n0', 'n0'), counterOf(data, 'n1')];
    const both = data.mergeCounters(a, b);
    return (
      data.total(both) !== 3 &&
      `n0 counted 2 times and n1 once. Merged, their counters ${shown(a)} and ${shown(b)} are ${shown(both)}: ${data.total(both)}, not 3.`
    );
  },
});

export const aSet = situation({
  name: 'a set',
  property: 'A node removes an item, and can add it again.',
  uses: 'remove',
  sample: (data) => data.remove(tea(data), 'tea'),
  complaint(data) {
    const full = frozenCopy(data.add(data.add(tea(data), 'tea', 't2'), 'milk', 't3'));
    const noTea = frozenCopy(data.remove(full, 'tea'));
    if (data.list(noTea).join() !== 'milk')
      return `n0 added tea 2 times and milk once, and removed tea. Now it has ${shown(data.list(noTea))}: ${shown(noTea)}.`;
    const empty = frozenCopy(data.remove(noTea, 'milk'));
    if (data.list(empty).length > 0)
      return `n0 removed tea and then milk. Now it has ${shown(data.list(empty))}: ${shown(empty)}.`;
    const again = data.add(empty, 'tea', 't4');
    return data.list(again).length === 0 && `n0 removed tea and added it again, but does not have it: ${shown(again)}.`;
  },
});

export const twoSets = situation({
  name: 'two sets',
  property: 'Merged, they have what was added, and not what was removed.',
  uses: 'mergeItems',
  sample: (data) => data.mergeItems(NO_ITEMS, NO_ITEMS),
  complaint(data) {
    const a = tea(data);
    const b = frozenCopy(data.add(NO_ITEMS, 'milk', 't2'));
    const both = data.mergeItems(a, b);
    if (data.list(both).join() !== 'milk,tea')
      return `n0 added tea and n1 added milk. Merged, ${shown(a)} and ${shown(b)} are ${shown(both)}.`;
    const removed = frozenCopy(data.remove(a, 'tea'));
    const back = data.mergeItems(removed, a);
    if (data.list(back).length > 0)
      return `n1 got tea from n0 and removed it: ${shown(removed)}. Then an old message from n0 brought it back: ${shown(back)}.`;
    const again = data.mergeItems(removed, frozenCopy(data.add(a, 'tea', 't2')));
    return (
      data.list(again).length === 0 &&
      `n1 removed tea while n0 added it once more. n1 did not know of that, so tea must stay, but it is gone: ${shown(again)}.`
    );
  },
});

/** Where a count gains a digit, or outgrows an integer type or a 32-bit float. */
const EDGES = [10, 100, 2 ** 8, 2 ** 16, 2 ** 24, 2 ** 31, 2 ** 32, 2 ** 40];
const MAX_NODES = 300;

export const largeCounters = caseStage<Data>({
  ...{ name: 'large counters', sizes: [2, MAX_NODES], seeds: 1 },
  property: 'Counting and merging are still right with many nodes, and after very many increments.',
  check(data, { size }) {
    const nodes = Array.from({ length: size }, (_, nth) => `n${nth}`);
    for (const edge of EDGES) {
      // Each is one increment ahead of the other for half of the nodes.
      const [a, b] = [0, 1].map((side) =>
        frozenCopy(Object.fromEntries(nodes.map((node, nth) => [node, edge - ((nth + side) % 2)]))),
      );
      const merged = frozenCopy(data.mergeCounters(a, b));
      const start = `${size} nodes have each counted ${edge} times.`;
      if (data.total(merged) !== size * edge)
        return `${start} Merged, two counters that each lack some of the last increments are ${data.total(merged)}, not ${size * edge}.`;
      const total = data.total(data.count(merged, nodes[size - 1]));
      if (total !== size * edge + 1) return `${start} After one more, the counter is ${total}, not ${size * edge + 1}.`;
    }
  },
});

export const largeSets = caseStage<Data>({
  ...{ name: 'large sets', sizes: [12, 300], seeds: 1 },
  property: 'Removing and merging are still right with many tags and similar names.',
  check(data, { size }) {
    const kept = ['', '0', 'Tea', 'tea ', 'tea, milk'];
    const names = Array.from({ length: size }, (_, nth) => kept[nth] ?? 'tea');
    const full = names.reduce((items, name, nth) => frozenCopy(data.add(items, name, `t${nth}`)), NO_ITEMS);
    const removed = frozenCopy(data.remove(full, 'tea'));
    for (const items of [removed, data.mergeItems(full, removed), data.mergeItems(removed, full)])
      if (shown(data.list(items)) !== shown(kept))
        return `n0 added ${shown(kept)} and ${size - kept.length} times 'tea'. n1 got all that and removed 'tea'. Before and after a merge with n0, it must have the other items, but has ${shown(data.list(items))}.`;
    for (const name of kept) {
      const found = shown(data.list(data.remove(removed, name)));
      if (found !== shown(kept.filter((other) => other !== name)))
        return `n0 had ${shown(kept)} and removed ${shown(name)}. Now it has ${found}.`;
    }
  },
});
