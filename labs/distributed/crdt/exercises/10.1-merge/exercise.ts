import { canonicalText, caseStage, defineExercise, mergeLawStage } from 'crosscore/exercise';
import { aCounter, aSet, largeCounters, largeSets, twoCounters, twoSets } from './examples.ts';
import { wrongHistory } from './histories.ts';
import { type Data, NO_COUNT, NO_ITEMS, replicasAgree } from './replicas.ts';
import type { Items } from './solution.ts';

/** The functions, to be passed on without their object. A diagnosis names each by its key. */
function bound(data: Data): Data {
  const names = ['total', 'count', 'mergeCounters', 'list', 'add', 'remove', 'mergeItems'] as const;
  const entries = names.map((value) => [value, Object.defineProperty(data[value].bind(data), 'name', { value })]);
  return Object.fromEntries(entries);
}

export default defineExercise<Data>({
  id: '10.1',
  title: 'Merge',
  task: 'Let nodes count, and change a set, without asking each other: write how they merge what they know.',
  minutes: 45,
  writes: 'program',
  stages: [
    aCounter,
    twoCounters,
    mergeLawStage({
      name: 'counters in any order',
      property: 'It does not matter in which order counters are merged, nor how often.',
      replicated(data: Data) {
        const { count, mergeCounters, total } = bound(data);
        return { initial: NO_COUNT, changes: [count], merge: mergeCounters, read: total };
      },
    }),
    aSet,
    twoSets,
    mergeLawStage({
      name: 'sets in any order',
      property: 'It does not matter in which order sets are merged, nor how often.',
      replicated(data: Data) {
        const { add, remove, mergeItems, list } = bound(data);
        const changes = [
          (items: Items, _: string, nth: number) => add(items, 'tea', `t${nth}`),
          (items: Items, _: string, nth: number) => add(items, 'milk', `t${nth}`),
          (items: Items) => remove(items, 'tea'),
        ];
        return { initial: NO_ITEMS, changes, merge: mergeItems, read: list };
      },
    }),
    caseStage({
      ...{ name: 'a bad network', sizes: [2, 5] },
      property: 'All nodes agree in the end, although messages are lost, late and repeated.',
      check: (data, { size, seed }) => replicasAgree(data, size, seed),
    }),
    caseStage({
      ...{ name: 'any history', sizes: [10, 60], seeds: 40 },
      property: 'After every step, a replica reflects exactly the updates that it has learned of.',
      check: (data, { size, random }) => wrongHistory(data, size, random),
    }),
    largeCounters,
    largeSets,
  ],
  parts: [
    ['a counter', 'two counters', 'counters in any order', 'large counters'],
    ['a set', 'two sets', 'sets in any order', 'large sets'],
  ],
  hints: [
    'Let each node write only its own part of the data. Then two copies never contradict each other: where they differ, one is older.',
    'Of two numbers for the same node, the larger one is newer. A removed tag stays removed forever, so a merge keeps the tags of both sides.',
    'count: { ...counter, [self]: (counter[self] ?? 0) + 1 }. mergeCounters: Math.max for each node of b, starting from a copy of a. remove: add each tag of the item to `removed`. mergeItems: { ...a.added, ...b.added }, and the same for `removed`.',
  ],
  mistakes: [
    {
      name: 'one shared slot',
      replace: [['[self]: (counter[self] ?? 0) + 1', 'all: (counter.all ?? 0) + 1']],
      stage: 'two counters',
      says: '{ all: 2 } and { all: 1 } are { all: 2 }: 2, not 3',
    },
    {
      name: 'adds what it gets',
      replace: [['Math.max(merged[node] ?? 0, times)', '(merged[node] ?? 0) + times']],
      stage: 'counters in any order',
      says: 'mergeCounters(a, a) must equal a',
    },
    {
      name: 'the last message wins',
      replace: [['Math.max(merged[node] ?? 0, times)', 'times']],
      stage: 'counters in any order',
      says: 'mergeCounters(a, b) must equal mergeCounters(b, a)',
    },
    {
      name: 'keeps the smaller number',
      replace: [['Math.max(merged[node] ?? 0', 'Math.min(merged[node] ?? times']],
      stage: 'a bad network',
      says: 'A counter must not go back',
    },
    {
      name: 'counts on from the total',
      replace: [['(counter[self] ?? 0) + 1', 'total(counter) + 1']],
      stage: 'a counter',
      says: '{ n0: 2, n1: 3 } is 5, not 3',
    },
    {
      name: 'removes without a trace',
      replace: [
        ['const removed: Record<string, true> = { ...items.removed };', 'const added = { ...items.added };'],
        ['removed[tag] = true;', 'delete added[tag];'],
        ['{ ...items, removed }', '{ ...items, added }'],
      ],
      stage: 'two sets',
      says: 'an old message from n0 brought it back',
    },
    {
      name: 'removes names, not tags',
      replace: [
        ['!removed[tag]', '!removed[added[tag]]'],
        ['removed[tag] = true', 'removed[item] = true'],
      ],
      stage: 'a set',
      says: 'removed tea and added it again, but does not have it',
    },
    {
      name: 'remembers only the last removal',
      replace: [['{ ...items.removed }', '{}']],
      stage: 'a set',
      says: "removed tea and then milk. Now it has [ 'tea' ]",
    },
    {
      name: 'forgets the removals of others',
      replace: [['removed: { ...a.removed, ...b.removed }', 'removed: a.removed']],
      stage: 'sets in any order',
      says: 'mergeItems(a, b) must equal mergeItems(b, a)',
    },
    {
      name: 'removes items that begin with the name',
      replace: [['items.added[tag] === item', 'items.added[tag].startsWith(item)']],
      stage: 'any history',
      says: "must have [ 'teapot' ], but has []",
    },
    {
      name: 'merges counts in 32 bits',
      replace: [['Math.max(merged[node] ?? 0, times)', '$& >>> 0']],
      stage: 'large counters',
      says: 'have each counted 4294967296 times',
    },
    {
      name: 'removes among the first 256 tags only',
      replace: [['const tag in items.added', 'const tag of Object.keys(items.added).slice(0, 256)']],
      stage: 'large sets',
      says: 'must have the other items',
    },
    {
      name: 'cannot remove an item whose name is empty',
      replace: [['=== item', '$& && item']],
      stage: 'large sets',
      says: 'and removed',
    },
  ],
  chart: {
    title: 'How long is a message with a counter?',
    x: { label: 'nodes', values: [4, 16, 32, 48, 64] },
    y: { label: 'bytes' },
    law: { text: '8 bytes per node', at: (nodes) => 8 * nodes },
    measure({ program }, nodes) {
      const { count, mergeCounters } = bound(program);
      const counters = Array.from({ length: nodes }, (_, i) => count(NO_COUNT, `n${i}`));
      return canonicalText(counters.reduce((a, b) => mergeCounters(a, b))).length;
    },
  },
});
