import { caseStage, defineExercise, type Stage, type Verdict } from 'crosscore/exercise';
import { chart, tablesOf } from './comparisons.ts';
import { judgeSiblings, judgeSize } from './siblings.ts';
import type { Store } from './store.ts';
import { burst, type Mix, ODD_NAMES, ODD_VALUES, overlapping, REPLICAS, randomSteps, type Step } from './workloads.ts';

const some = (seed: number): string[] => REPLICAS.slice(0, 2 + (seed % 3));

const randomStage = (name: string, property: string, mix: (seed: number) => Mix): Stage<Store> =>
  caseStage({
    ...{ name, property, sizes: [20, 80], seeds: { quick: 10, default: 30, thorough: 60 } },
    check: (store, { size, seed, random }) => judgeSiblings(store, randomSteps(size, mix(seed), random)),
  });

function judgeAll(store: Store, workloads: readonly (readonly Step[])[]): Verdict {
  for (const steps of workloads) {
    const verdict = judgeSize(store, steps) ?? judgeSiblings(store, steps);
    if (verdict) return verdict;
  }
}

const stages: Stage<Store>[] = [
  caseStage({
    ...{ name: 'taking turns', seeds: 1, property: 'A write replaces what its client has read.' },
    check: (store) => judgeSiblings(store, overlapping(4, 0, some(0))),
  }),
  randomStage('one replica', 'Concurrent writes at one replica are siblings, and no others.', () => ({
    replicas: ['n1'],
  })),
  randomStage('replicas', 'Siblings are exact although messages are lost, late or duplicated.', (seed) => ({
    replicas: some(seed),
  })),
  randomStage('names and values', 'Replicas may have any name, and writes may have equal values.', (seed) => ({
    replicas: ODD_NAMES[seed % ODD_NAMES.length],
    values: ODD_VALUES[seed % 5 === 0 ? 1 : 0],
  })),
  randomStage('returning clients', 'Only its context decides what a write replaces.', (seed) => ({
    replicas: some(seed),
    clients: ['c1', 'c2', 'c3'],
    ...(seed % 4 === 0 && { values: ['tea', 'jam'] }),
  })),
  caseStage({
    ...{ name: 'many clients', sizes: [1, 3], seeds: 1 },
    property: 'Siblings stay exact, and the metadata grows with the replicas, not with the clients.',
    check(store, { size, random }) {
      const replicas = REPLICAS.slice(0, size);
      return judgeAll(store, [
        randomSteps(1500, { replicas }, random),
        burst(Math.floor(300 / size), replicas),
        overlapping(Math.floor(1000 / size), 1, replicas),
      ]);
    },
  }),
  caseStage({
    ...{ name: 'many replicas', sizes: [REPLICAS.length], seeds: 1 },
    property: 'Siblings stay exact, and the metadata stays small, with 12 replicas.',
    check: (store, { random }) =>
      judgeAll(store, [overlapping(30, 2, REPLICAS), randomSteps(400, { replicas: REPLICAS }, random)]),
  }),
];

export default defineExercise<Store>({
  id: '4.4',
  title: 'Dotted version vectors',
  task: 'Keep exactly the concurrent writes of a key, with metadata that does not grow with the number of clients.',
  minutes: 60,
  writes: 'program',
  stages,
  files: ['version-vectors.ts', 'interval-tree-clock.ts', 'churn.ts'],
  hints: [
    'Two clients write through the same replica. How can a third, which has read only the first value, say so? Give each write a name that a replica can make up alone, such that a few numbers describe all the writes that a reader has seen.',
    'Name each write by its dot: the replica that accepted it, and how many writes that replica had accepted by then. The state is the siblings with their dots, and one version vector that covers every known write. That vector is the context. A write that a state covers but does not hold has been replaced.',
    "put: drop the siblings whose dots the context covers, add the value with the replica's next dot, and join the context and that dot into the vector. sync: keep a sibling if both sides hold it, or if the other side's vector does not cover it, and join the vectors. To join, take the larger count for each replica.",
  ],
  mistakes: [
    {
      name: 'the last write wins',
      replace: [['[...concurrent, {', '[{']],
      stage: 'one replica',
      says: 'Lost write',
    },
    {
      name: 'takes the counter from the context',
      replace: [['countOf(state.known, replica)', 'countOf(seen, replica)']],
      stage: 'one replica',
      says: 'Lost write',
    },
    {
      name: 'keeps the siblings of both sides',
      replace: [['holds(remote, sibling) || !covers(remote.known, sibling)', 'true']],
      stage: 'taking turns',
      says: 'False sibling',
    },
    {
      name: 'drops a sibling that both sides hold',
      replace: [['holds(remote, sibling) || ', '']],
      stage: 'replicas',
      says: 'Lost write',
    },
    {
      name: 'forgets what the client read at another replica',
      replace: [['join(state.known, seen)', 'state.known']],
      stage: 'replicas',
      says: 'False sibling',
    },
    {
      name: 'identifies a write by its value',
      replace: [
        [
          'some(({ replica, counter }) => replica === dot.replica && counter === dot.counter)',
          'some(({ value }) => value === dot.value)',
        ],
      ],
      stage: 'names and values',
      says: 'False sibling',
    },
    {
      name: 'has an entry for each client',
      replace: [
        ['const { replica, value } = write', 'const { value } = write, replica = write.replica + write.client'],
      ],
      stage: 'many clients',
      says: 'characters of JSON',
    },
  ],
  chart,
  tables: tablesOf(stages),
});
