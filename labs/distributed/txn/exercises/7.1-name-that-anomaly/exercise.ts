import { caseStage, createRandom, defineExercise } from 'crosscore/exercise';
import { ran, randomHistory } from './histories.ts';
import { type Classifier, judgeNames, judgeOrder, judgeReads, nameIn } from './verdicts.ts';

const HISTORIES = { sizes: [2, 4, 10], seeds: { quick: 50, default: 100, thorough: 2000 } };

export default defineExercise<Classifier>({
  id: '7.1',
  title: 'Name that anomaly',
  task: "Find out from reads and writes alone whether transactions got in each other's way, and how.",
  minutes: 45,
  writes: 'program',
  stages: [
    caseStage({
      ...{ name: 'dirty reads', ...HISTORIES },
      property: 'isDirty() recognizes what no other transaction should have seen.',
      check: (program, { size, random }) => judgeReads(program, randomHistory(size, true, random)),
    }),
    caseStage({
      ...{ name: 'before', ...HISTORIES },
      property: 'before() is right about every two operations on an item.',
      check: (program, { size, random }) => judgeOrder(program, randomHistory(size, false, random)),
    }),
    caseStage({
      ...{ name: 'two transactions', sizes: [2], seeds: 1 },
      property: 'nameOf() names what two transactions did to each other.',
      check: (program, { size, random }) => judgeNames(program, size, random),
    }),
    caseStage({
      ...{ name: 'more transactions', sizes: [3, 4, 5], seeds: 1 },
      property: 'nameOf() also names longer cycles.',
      check: (program, { size, random }) => judgeNames(program, size, random),
    }),
  ],
  parts: [['dirty reads'], ['before']],
  hints: [
    'Take a history from a failure and write down for each item who saw whose version. A transaction that has seen a version comes after its writer. What about one that has not?',
    'A read with a version comes after its writer, and a read without it comes before: it is stale. Count the stale reads (rw) of a cycle. Without any, transactions have touched what was not committed; with one, a transaction has relied on an old version; with more, several have.',
    "isDirty: isAborted || read.at(-1) !== written.at(-1). wr: b.values.includes(a.value) ? 'wr' : null. rw: the same the other way round, with null if it is included. nameOf: count the 'rw'; two or more are a write skew. With one: 'read skew' if there is also a 'wr', otherwise 'lost update'. Without: 'dirty read' if there is a 'wr', otherwise 'dirty write'.",
  ],
  mistakes: [
    {
      name: 'believes aborted transactions',
      replace: [['isAborted || ', '']],
      stage: 'dirty reads',
      says: 'which was aborted. isDirty(',
    },
    {
      name: 'believes versions that were replaced',
      replace: [[' || read.at(-1) !== written.at(-1)', '']],
      stage: 'dirty reads',
      says: 'later. isDirty(',
    },
    {
      name: 'looks only at the first version',
      replace: [['b.values.includes(a.value)', 'b.values[0] === a.value']],
      stage: 'before',
      says: 'but before() returned null',
    },
    {
      name: 'learns nothing from a version that is missing',
      replace: [["? null : 'rw'", '? null : null']],
      stage: 'before',
      says: 'but before() returned null',
    },
    {
      name: 'takes a version that was read for one that was not',
      replace: [["? null : 'rw'", "? 'rw' : null"]],
      stage: 'before',
      says: 'That does not put',
    },
    {
      name: 'calls every stale read a write skew',
      replace: [['stale > 1', 'stale > 0']],
      stage: 'two transactions',
      says: "returned 'write skew'",
    },
    {
      name: 'knows only cycles of two',
      replace: [['stale > 1', 'stale === 2']],
      stage: 'more transactions',
      says: "This is a write skew, but nameOf(['rw', 'rw', 'rw'])",
    },
    {
      name: 'takes a larger number for a later version',
      replace: [['a.values.includes(b.value)', 'b.value <= (a.values.at(-1) ?? -1)']],
      stage: 'before',
      says: 'The versions are',
    },
    {
      name: 'wants every edge of a dirty read to be wr',
      replace: [["kinds.includes('wr') ? 'dirty read'", "!kinds.includes('ww') ? 'dirty read'"]],
      stage: 'two transactions',
      says: "returned 'dirty write'",
    },
    {
      name: 'counts only rw edges that follow each other',
      replace: [
        ['stale > 1', "[...kinds, kinds[0]].join().includes('rw,rw')"],
        ['stale === 1', 'stale > 0'],
      ],
      stage: 'more transactions',
      says: "This is a write skew, but nameOf(['ww', 'rw', 'ww', 'rw'])",
    },
    {
      name: 'knows only lost updates of two transactions',
      replace: [["kinds.includes('wr') ? 'read skew'", 'kinds.length > 2 || $&']],
      stage: 'more transactions',
      says: "This is a lost update, but nameOf(['ww', 'ww', 'rw'])",
    },
    {
      name: 'compares only 32 bits of a version',
      replace: [['b.values.includes(a.value)', 'new Int32Array(b.values).includes(a.value | 0)']],
      stage: 'before',
      says: 'That does not put',
    },
  ],
  chart: {
    title: 'How likely is a write skew?',
    x: { label: 'items', values: [2, 4, 8, 16], isLogarithmic: true },
    y: { label: 'write skews among 1,000 pairs of transactions', isLogarithmic: true },
    law: { text: '1 of n (n - 1) pairs', at: (items) => 1000 / (items * (items - 1)) },
    measure({ program }, items) {
      let found = 0;
      for (let read = 0; read < items; read++)
        for (let written = 0; written < items; written++) {
          if (read === written) continue;
          const scripts = [
            ['read 0', 'append 1'],
            [`read ${read}`, `append ${written}`],
          ];
          if (nameIn(program, ran(scripts, [0, 1, 0, 1], createRandom(1))) === 'write skew') found++;
        }
      return (1000 * found) / (items * (items - 1));
    },
  },
});
