/** Which locks starve threads. A p99 cannot show that, because a starved thread has few acquisitions. */
import { WAITS_LOOP } from '../../src/lab/plan/timed-waits.ts';
import {
  atThreads,
  counted,
  FAIRNESS,
  type Figure,
  type Findings,
  FOR_MODULES,
  isObject,
  LEAST_SERVED,
  type LockSpec,
  listed,
  mostOversubscribed,
  pickAll,
  type SectionSpec,
  sectionFor,
  statedValue,
} from '../../src/lab.ts';
import { cpusOf } from '../../src/results/values/usable-cpus.ts';
import { isFutex, isPlainSpinLock, MUTEX, parksInOrder, SHORT } from './subjects.ts';

export const SHARE_COLUMN = { name: 'least served thread', quantity: LEAST_SERVED };

const takeaways = [{ figures: extremes, sentence }];

export const fairness: SectionSpec = sectionFor('lock', {
  id: 'fairness',
  title: 'Fairness when oversubscribed',
  question:
    'With several threads per CPU, how much of an equal share of the acquisitions does the least served thread get?',
  setup:
    'More threads than CPUs contend for one lock, with 200 ns inside and 1 µs outside, and each counts its acquisitions.',
  law: 'an unfair lock goes to a thread that is running, so the scheduler decides who starves; a FIFO lock serves each thread in turn, but waits until it runs',
  scenario: 'contended',
  onRequest: true,
  subjects: (lock: LockSpec) => isObject(lock) || isFutex(lock) || isPlainSpinLock(lock) || parksInOrder(lock),
  backends: FOR_MODULES.backends,
  crowds: true,
  sweep: (context) => atThreads(mostOversubscribed(context)).map((params) => ({ ...params, ...SHORT })),
  baseline: (lock) => isObject(lock) || isFutex(lock),
  views: ['fairness', 'strategies'],
  workload: {
    over: MUTEX,
    isPreferred: () => false,
    table: [SHARE_COLUMN, { name: 'Jain’s index', quantity: FAIRNESS }],
    secondLoop: WAITS_LOOP,
    takeaways,
  },
  takeaways,
});

/** Returns the share of each lock's least served thread, the smallest first. */
function sharesOf(found: Findings): Figure[] {
  const rows = pickAll(found, { section: ['fairness', 'fairness-custom'] });
  const shares = rows.flatMap((row) => found.figure(row, undefined, { label: row.cell.subject }, LEAST_SERVED));
  return shares.sort((a, b) => a.estimate - b.estimate);
}

/** Returns the shares of the least fair lock and of the fairest, or nothing without two locks. */
function extremes(found: Findings): Figure[] {
  const shares = sharesOf(found);
  return shares.length < 2 ? [] : [shares[0], shares[shares.length - 1]];
}

function sentence([lowest, highest]: readonly Figure[], found: Findings): string {
  const { record } = found;
  const unfair = sharesOf(found).filter(({ estimate, label }) => estimate < 0.5 && label !== lowest.label);
  const names = new Set(unfair.flatMap(({ label }) => label ?? []));
  const others = names.size > 0 ? ` (also under half with ${listed([...names])})` : '';
  const [cell] = record.cells.filter(({ id }) => id === lowest.cells[0]);
  const setting = `${counted(cell.threads, 'thread')} on ${counted(cpusOf(cell, record), 'CPU')}`;
  const start = `Of ${setting}, the least served gets ${statedValue(lowest)} of an equal share with ${lowest.label}${others}`;
  const isClear = (lowest.high ?? Number.POSITIVE_INFINITY) < (highest.low ?? 0);
  return isClear
    ? `${start}, and ${statedValue(highest)} with ${highest.label}`
    : `${start}; no lock is clearly fairer`;
}
