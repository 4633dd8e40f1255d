/** The workloads in which every acquisition of a lock is timed, for the lock lab and for a user's own lock. */

import { subjectName } from '../../results/text/subject-name.ts';
import { cellsOf } from '../../results/text/words.ts';
import { CPU_COLUMN, OVERTAKEN_COLUMN, THREE_COSTS, WAIT_COLUMN, waitText } from '../conclude/longest-wait.ts';
import type { TableSpec } from '../conclude/overview.ts';
import type { SecondLoop, SectionSpec } from '../spec.ts';

/** With a shorter critical section, the machine's own stalls are longer than the waits that a lock causes. */
export const HOLD_NS = 20_000;

/** A lab adds its rows. */
export const COSTS_TABLE = {
  id: 'costs',
  name: 'Two threads that hold the lock for 20 µs at a time',
  namedParams: ['insideNs'],
  valuesAre: '',
  section: 'costs',
  columns: THREE_COSTS,
  bars: 'none',
} as const satisfies TableSpec;

const TIMED = {
  scenario: 'waits',
  longTrials: true,
  // A simulated trial lasts about a millisecond, which would cut every long wait short.
  lacks: ({ isSimulated }) => (isSimulated ? 'a real machine' : undefined),
} as const satisfies Partial<SectionSpec>;

/** A lab adds its locks. It has two threads on every machine, so that any two machines can be compared. */
export const COSTS_SECTION = {
  ...TIMED,
  id: COSTS_TABLE.section,
  title: 'Speed, fairness and CPU time',
  question: 'What does each lock cost in time, in the longest wait for it, and in CPU time?',
  setup:
    'Two threads each hold one lock for 20 µs, and ask for it again as soon as they have released it. Every acquisition is timed.',
  sweep: ({ threads }) => (threads.includes(2) ? [{ threads: 2, insideNs: HOLD_NS }] : []),
  isMostlyWork: () => true,
} as const satisfies Partial<SectionSpec>;

export const WAITS_LOOP: SecondLoop = {
  ...TIMED,
  name: 'with every acquisition timed',
  question: 'How long can a thread wait for each lock?',
  setup: 'The threads do the same work again, and time every acquisition.',
  table: [WAIT_COLUMN, { ...OVERTAKEN_COLUMN, isInReportOnly: () => true }, CPU_COLUMN],
  takeaways: [
    {
      figures: [{ rows: { take: 'worst' }, quantity: WAIT_COLUMN.quantity }],
      sentence([wait], { record }) {
        const lock = subjectName(cellsOf(record).get(wait.cells[0])?.subject ?? '');
        return `A thread waited longest with ${lock}: ${waitText(wait)} in the median trial`;
      },
    },
  ],
};
