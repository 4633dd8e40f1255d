import { caseStage, defineExercise, type Stage } from 'crosscore/exercise';
import { ANOMALIES, allows } from './anomalies.ts';
import { abortPercent, expectedAbortPercent } from './contention.ts';
import { counterexample } from './counterexample.ts';
import { checkGarbage } from './garbage.ts';
import { longHistory, randomHistory, type Shape } from './histories.ts';
import { LEVELS, levelsWith } from './levels.ts';
import { checkOpen, type Program } from './specification.ts';
import { LEDGER, ONE_ROW, paidOut } from './withdrawals.ts';

function historyStage(name: string, property: string, shape: Omit<Shape, 'calls'>): Stage<Program> {
  return caseStage({
    ...{ name, property, sizes: [20, 60, 600], seeds: { quick: 30, default: 60, thorough: 600 } },
    check: (program, { size, random }) =>
      checkOpen(program) ?? counterexample(program, randomHistory({ ...shape, calls: size }, random)),
  });
}

export default defineExercise<Program>({
  id: '7.2',
  title: 'Snapshot isolation',
  task: 'Write a multiversion database in which transactions read from snapshots and the first committer wins.',
  minutes: 75,
  writes: 'program',
  stages: [
    historyStage('one at a time', 'A transaction sees its own writes and all committed ones.', { maxOpen: 1 }),
    historyStage('snapshots', 'Reads and scans see the database as it was when their transaction began.', {
      maxOpen: 4,
      oneWriterPer: 'database',
    }),
    historyStage('write skew', 'Transactions that write different keys all commit, whatever they read.', {
      maxOpen: 4,
      oneWriterPer: 'key',
    }),
    historyStage('conflicts', 'Of concurrent transactions that write a key, the first committer wins.', { maxOpen: 6 }),
    caseStage({
      name: 'long transactions',
      property: 'A transaction keeps its snapshot and its conflicts while many others commit.',
      sizes: [10, 150, 1200],
      seeds: { quick: 8, default: 12, thorough: 20 },
      check: (program, { size, random }) => counterexample(program, longHistory(size, random)),
    }),
    caseStage({
      name: 'garbage collection',
      property: 'Versions that no transaction can read any more are discarded.',
      needs: 'the heap inspection of Node.js',
      seeds: 1,
      check: (program, { random }) => checkGarbage(program, random),
    }),
  ],
  files: ['locking.ts', 'levels.ts', 'highly-available.ts', 'anomalies.ts', 'withdrawals.ts'],
  hints: [
    'Do not overwrite: keep a list of versions for each key, and number the commits. A snapshot is then one number. Where do the writes of a transaction wait until it commits?',
    'Buffer writes in a Map of the transaction. A read looks there first, and then for the last version whose commit number is at most the snapshot. A delete is a write of a tombstone, so it hides older versions and causes conflicts like any write. A scan reads every key in the range, from the database and the buffer.',
    'commit: if the newest version of any buffered key is later than the snapshot, return false. Otherwise increment the counter and append all buffered writes with that number. Keep a set of the open transactions. When you append to a list, drop the versions before the one that the oldest open snapshot reads.',
  ],
  mistakes: [
    {
      name: 'scans miss own inserts',
      replace: [[', ...writes.keys()]', ']']],
      stage: 'one at a time',
      says: 'must see its own last write',
    },
    {
      name: 'reads the latest committed version',
      replace: [['findLast(isVisible)', 'at(-1)']],
      stage: 'snapshots',
      says: 'so it is not in the snapshot',
    },
    {
      name: 'discards the version that the oldest snapshot reads',
      replace: [['Math.max(oldestNeeded, 0)', 'Math.min(oldestNeeded + 1, chain.length - 1)']],
      stage: 'snapshots',
      says: 'as it was when',
    },
    {
      name: 'aborts a writer after any concurrent write',
      replace: [['[...writes.keys()].some', 'writes.size > 0 && [...chains.keys()].some']],
      stage: 'write skew',
      says: 'aborted without a conflict',
    },
    {
      name: 'a committed delete is no conflict',
      replace: [['latest !== undefined', 'latest?.value !== undefined']],
      stage: 'conflicts',
      says: 'It must abort',
    },
    {
      name: 'an aborted transaction keeps its snapshot',
      replace: [['void active.delete(snapshot)', 'undefined']],
      stage: 'garbage collection',
      says: 'still holds more than',
    },
  ],
  chart: {
    title: 'How many transactions abort if each updates one of 100 keys?',
    x: { label: 'concurrent transactions', values: [2, 4, 8, 16, 32, 64], isLogarithmic: true },
    y: { label: '% aborted' },
    law: { text: '1 - 100 (1 - 0.99ⁿ) / n', at: expectedAbortPercent },
    measure: ({ program }, concurrent) => abortPercent(program, concurrent),
    beside: [LEVELS.RC, LEVELS.CS, LEVELS.SER, LEVELS.HAT].map((level) => ({
      label: level.name,
      measure: (_, concurrent) => abortPercent(level, concurrent),
    })),
  },
  tables: [
    {
      title: 'Which anomalies does each level allow? The next table spells out the levels.',
      head: ['anomaly', ...Object.keys(LEVELS), 'yours'],
      rows: ({ program }) =>
        ANOMALIES.map((one) => [one.name, ...Object.values(levelsWith(program)).map((level) => allows(level, one))]),
    },
    {
      title: 'How much do ten withdrawals of 100 get from a balance of 100?',
      head: ['level', 'one at a time', 'attack, one row', 'attack, ledger'],
      rows: ({ program }) =>
        Object.entries(levelsWith(program)).map(([short, level]) => [
          `${level.name} (${short})`,
          String(paidOut(level, ONE_ROW, 'serial')),
          ...[ONE_ROW, LEDGER].map((schema) => String(paidOut(level, schema, 'concurrent'))),
        ]),
    },
  ],
});
