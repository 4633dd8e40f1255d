import { caseStage, defineExercise } from 'crosscore/exercise';
import { percentMoved } from './movement.ts';
import { modulo, ring } from './other-placements.ts';
import {
  checkAgreement,
  checkBalance,
  checkCollisions,
  checkMovement,
  diagnosed,
  type Placer,
} from './placement-checks.ts';
import { checkChanges, checkChurn, checkExtremes, checkReceivers } from './rebalance-checks.ts';
import type program from './solution.ts';
import { tablesOf } from './tables.ts';

const SMALL_AND_LARGE = { sizes: [1, 2, 3, 6, 40], seeds: { quick: 6, default: 12, thorough: 16 } };
const STORES = { sizes: [1, 4, 20, 120], seeds: { quick: 12, default: 24, thorough: 32 } };

const placementStages = [
  caseStage<Placer>({
    name: 'agreement',
    property: 'All clients find the same distinct owners, in whatever order they list the members.',
    ...SMALL_AND_LARGE,
    check: diagnosed(checkAgreement),
  }),
  caseStage<Placer>({
    name: 'balance',
    property: 'Each member is the primary, second and third owner of about the same number of keys.',
    sizes: [2, 3, 5, 12],
    seeds: { quick: 3, default: 4, thorough: 6 },
    check: diagnosed(checkBalance),
  }),
  caseStage<Placer>({
    name: 'minimal movement',
    property: 'Keys move only to a node that joins, or away from one that leaves.',
    ...SMALL_AND_LARGE,
    check: diagnosed(checkMovement),
  }),
  caseStage<Placer>({
    name: 'collisions',
    property: 'Clients still agree, and movement is still minimal, when hashes collide.',
    ...SMALL_AND_LARGE,
    check: checkCollisions,
  }),
];

export default defineExercise<typeof program>({
  id: '13.3',
  title: 'Rendezvous hashing',
  task: 'Place keys on nodes so that few move when the members change, and move those without losing one.',
  minutes: 60,
  writes: 'program',
  stages: [
    ...placementStages,
    caseStage({
      name: 'rebalancing',
      property: 'After a join or a leave, every key soon is on its owners only, and no step puts it at risk.',
      ...STORES,
      check: diagnosed(checkChanges),
    }),
    caseStage({
      name: 'churn',
      property: 'The same holds if steps fail, nodes are down, and the members change during a move.',
      ...STORES,
      check: diagnosed(checkChurn),
    }),
    caseStage({
      name: 'too few or too many replicas',
      property: 'Rebalancing also finishes in time if all keys start on one node, or on every node.',
      sizes: STORES.sizes,
      seeds: 2,
      check: diagnosed(checkExtremes),
    }),
    caseStage({
      name: 'many receivers',
      property: 'When one node has reached maxCopies, the others still receive their copies in that round.',
      sizes: [45, 120],
      seeds: 4,
      check: diagnosed(checkReceivers),
    }),
  ],
  files: ['other-placements.ts', 'hot-shards.ts', 'search.ts', 'cache.ts'],
  hints: [
    'Placement: whether a key prefers node A to node B must depend on nothing but the key, A and B. Rebalancing: what is left of a key if all your deletes succeed and all your copies fail?',
    'Placement: hash the key and the name of each member together, rank the members by that score, and break ties by name. Rebalancing: first find the nodes that hold each key. Copy in one round, and delete in a later one, when you can see that the copies have arrived.',
    'Placement: sort by hash([node, key].join()), then by name, and take the first replicas. Rebalancing, for each key: copy it from any holder to each owner that is in stored and lacks it, and count the copies per receiver in a Map. Only if every owner holds the key, delete it from the other holders.',
  ],
  mistakes: [
    {
      name: 'scores the position in the list',
      replace: [['[node, key]', '[members.indexOf(node), key]']],
      stage: 'agreement',
      says: 'Two clients disagree',
    },
    {
      name: 'hashes key and node separately',
      replace: [['hash([node, key].join())', 'hash(node) ^ hash(key)']],
      stage: 'balance',
      says: 'unbalanced',
    },
    {
      name: 'scores the position in the sorted list',
      replace: [['[node, key]', '[members.toSorted().indexOf(node), key]']],
      stage: 'minimal movement',
      says: 'may enter the list',
    },
    {
      name: 'no tie-breaker',
      replace: [[' || (a.node < b.node ? -1 : 1)', '']],
      stage: 'collisions',
      says: 'disagree',
    },
    {
      name: 'deletes while it copies',
      replace: [['if (missing.length > 0) continue;', '']],
      stage: 'rebalancing',
      says: 'unless a copy succeeds',
    },
    {
      name: 'trusts an owner that is down',
      replace: [['missing.length > 0', 'missing.some((node) => stored.has(node))']],
      stage: 'churn',
      says: '(down)',
    },
  ],
  chart: {
    title: 'How many keys move when one node joins N others?',
    x: { label: 'nodes', values: [1, 2, 3, 4, 6, 8, 12, 16] },
    y: { label: '% of keys' },
    law: { text: '1 / (N + 1)', at: (nodes) => 100 / (nodes + 1) },
    measure: ({ program }, nodes) => percentMoved(program, nodes),
    beside: [
      { label: 'hash modulo N', measure: (_, nodes) => percentMoved(modulo, nodes) },
      { label: 'consistent-hash ring, 1 token', measure: (_, nodes) => percentMoved(ring(1), nodes) },
    ],
  },
  tables: tablesOf(placementStages),
});
