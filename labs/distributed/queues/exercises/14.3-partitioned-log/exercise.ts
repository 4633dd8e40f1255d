import { caseStage, defineExercise, runStage } from 'crosscore/exercise';
import { checkEveryCrash, checkRandomRun } from './consumer-checks.ts';
import { atLeastOnce, atMostOnce, effectsOf, RECORD_COUNT } from './delivery.ts';
import { durabilityRows } from './durability.ts';
import { checkAppends, checkCommits, checkFullPartition, checkPartitioner, type Program } from './log-checks.ts';
import { metricsRows } from './metrics.ts';

const FEW_SEEDS = { quick: 6, default: 12, thorough: 20 };

const ONE_CRASH = caseStage<Program>({
  ...{ name: 'one crash', sizes: [1, 3, 8, 24], seeds: { quick: 3, default: 6, thorough: 8 } },
  property: 'Each record is applied exactly once, at whichever call the consumer crashes.',
  check: checkEveryCrash,
});

async function deliveryRow(name: string, program: Program): Promise<string[]> {
  const { lost, duplicates } = effectsOf(program, 40);
  return [name, String(lost), String(duplicates), (await runStage(ONE_CRASH, program)).verdict];
}

export default defineExercise<Program>({
  id: '14.3',
  title: 'A partitioned log',
  task: 'Write a log that keeps each key in order despite retries, and a consumer that applies each record exactly once.',
  minutes: 60,
  writes: 'program',
  stages: [
    caseStage({
      ...{ name: 'partitioner', sizes: [1, 2, 3, 4, 7, 8, 12, 16], seeds: 1 },
      property: 'A key always has the same partition, and keys spread over all partitions.',
      check: checkPartitioner,
    }),
    caseStage({
      ...{ name: 'append and fetch', sizes: [1, 3, 40], seeds: FEW_SEEDS },
      property: 'Records get consecutive offsets, and can be fetched any number of times.',
      check: (program, trial) => checkAppends(program, trial, false),
    }),
    caseStage({
      ...{ name: 'retried appends', sizes: [3, 12, 300], seeds: FEW_SEEDS },
      property: "Each producer's records are stored once and in order, although requests are repeated and reordered.",
      check: (program, trial) => checkAppends(program, trial, true),
    }),
    caseStage({
      ...{ name: 'committed offsets', sizes: [3, 30], seeds: FEW_SEEDS },
      property: 'Each group has its own committed offset, which never decreases.',
      check: checkCommits,
    }),
    caseStage({
      ...{ name: 'consumer', sizes: [1, 3, 12, 300], seeds: FEW_SEEDS },
      property: 'Without crashes, every record is applied in order and committed.',
      check: (program, trial) => checkRandomRun(program, trial, 0),
    }),
    ONE_CRASH,
    caseStage({
      ...{ name: 'many crashes', sizes: [3, 12, 40, 200], seeds: FEW_SEEDS },
      property: 'Each record is applied exactly once, even if consumers crash while they recover.',
      check: (program, trial) => checkRandomRun(program, trial, Math.min(trial.size, 40)),
    }),
    caseStage({
      ...{ name: 'a full partition', sizes: [5000], seeds: { quick: 1, default: 2, thorough: 4 } },
      property: 'The partition and the consumer also work with 5,000 records.',
      check: (program, trial) => checkFullPartition(program, trial) ?? checkRandomRun(program, trial, 40),
    }),
  ],
  parts: [
    ['partitioner'],
    ['append and fetch', 'retried appends', 'committed offsets'],
    ['consumer', 'one crash', 'many crashes'],
  ],
  files: ['delivery.ts', 'durability.ts', 'metrics.ts'],
  hints: [
    'A retry looks exactly like the first request, and two different records may have the same key and value. What identifies a record? For the consumer: a crash can separate any two calls, so which facts must be written by the same call?',
    "Partition: remember for each producer the offset of each sequence number. Consumer: commit only after processing, so that nothing is lost. Records are then delivered again after a crash, and the row itself must say which of them it already contains. A key's offsets only grow.",
    'append: with n records of this producer stored, a sequence number below n is a retry, n is new, and more than n gets null. poll: fetch from the committed offset. For each entry, get its row and skip the entry if its offset is at most row.metadata; otherwise put the new values and metadata: offset in one call. Then commit the last offset plus 1.',
  ],
  mistakes: [
    {
      name: 'stores a retry again',
      replace: [['if (record.sequence < offsets.length) return offsets[record.sequence];', '']],
      stage: 'retried appends',
      says: 'is already stored at offset',
    },
    {
      name: 'accepts a record that has overtaken another',
      replace: [['if (record.sequence > offsets.length) return null;', '']],
      stage: 'retried appends',
      says: 'has overtaken record',
    },
    {
      name: 'lets a late commit move the offset back',
      replace: [['Math.max(committed(group), offset)', 'offset']],
      stage: 'committed offsets',
      says: 'committed must return',
    },
    {
      name: 'takes equal values for duplicates',
      replace: [['offset > Number(metadata)', 'values.at(-1) !== value']],
      stage: 'consumer',
      says: 'A record was lost',
    },
    {
      name: 'commits before it processes',
      replace: [['for (const { key,', 'partition.commit(group, start + entries.length);\n$&']],
      stage: 'one crash',
      says: 'The consumer crashed after committing offset 1',
    },
    {
      name: 'writes the value and the offset separately',
      replace: [
        [
          'if (offset > Number(metadata))',
          'if (offset <= Number(metadata)) continue;\nstore.put(key, { values: [...values, value], metadata });',
        ],
      ],
      stage: 'one crash',
      says: 'A record was applied twice',
    },
  ],
  chart: {
    title: 'How many of 1,000 records are applied, counting duplicates?',
    x: { label: 'crashes', values: [0, 10, 20, 30, 40] },
    y: { label: 'records applied' },
    law: { text: 'exactly once', at: () => RECORD_COUNT },
    measure: ({ program }, crashes) => effectsOf(program, crashes).applied,
    beside: [
      { label: 'at least once', measure: ({ program }, crashes) => effectsOf(atLeastOnce(program), crashes).applied },
      { label: 'at most once', measure: ({ program }, crashes) => effectsOf(atMostOnce(program), crashes).applied },
    ],
  },
  tables: [
    {
      title: 'What do 40 crashes do to 1,000 records?',
      head: ['consumer', 'lost', 'duplicates', "stage 'one crash'"],
      rows: async ({ program }) => [
        await deliveryRow('at most once', atMostOnce(program)),
        await deliveryRow('at least once', atLeastOnce(program)),
        await deliveryRow('yours', program),
      ],
    },
    {
      title: 'On how many of a million days are all replicas lost?',
      head: ['design', 'if independent', 'simulated', 'records per loss'],
      rows: ({ program }) => durabilityRows(program),
    },
    {
      title: 'How long do records wait, according to lossy metrics?',
      head: ['loss of samples', 'samples', 'median', 'mean'],
      rows: ({ program }) => metricsRows(program),
    },
  ],
});
