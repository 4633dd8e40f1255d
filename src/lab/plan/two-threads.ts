/** A larger machine repeats a lab's first table with two threads, so that any two machines have cases in common. */
import type { SectionSpec, SweepContext } from '../spec.ts';
import { mostPerCpu } from './thread-counts.ts';

/** A lab adds the scenario and the algorithms of its table. */
export const TWO_THREADS: Pick<SectionSpec, 'id' | 'title' | 'question' | 'lacks' | 'views'> = {
  id: 'two-threads',
  title: 'Two threads on a larger machine',
  question: 'Which is fastest with two threads, a count that any multicore machine can run?',
  lacks: ({ cpus }) => (cpus > 2 ? undefined : 'more than 2 CPUs'),
  views: ['strategies'],
};

/** Returns 2, or `null` if `--threads` leaves that count out or the table has it already. */
export function twoThreads(context: SweepContext): number | null {
  return context.threads.includes(2) && mostPerCpu(context) !== 2 ? 2 : null;
}
