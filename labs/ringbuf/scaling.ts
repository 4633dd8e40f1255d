import {
  clearGain,
  counted,
  type Figure,
  type Findings,
  named,
  outcomeClause,
  outcomeOf,
  outermost,
  pickAll,
  type SectionSpec,
  type SummaryRow,
  sectionFor,
} from '../../src/lab.ts';
import { OBJECTS_OR_SIMULATED, UNDER_MUTEX } from './subjects.ts';

const VYUKOV = ['ring(mpmc-vyukov)', 'mpmc-vyukov'];

export const scaling: SectionSpec = sectionFor('ring', {
  id: 'scaling',
  title: 'Producers and consumers',
  question: 'How does a queue scale with producers and consumers?',
  setup:
    'Producers push integers into one ring as fast as they can while consumers pop them, in each combination of their numbers.',
  scenario: 'many',
  onRequest: true,
  subjects: named(...VYUKOV, 'ring(mpmc-mutex)', 'mpmc-mutex'),
  backends: OBJECTS_OR_SIMULATED,
  sweep({ cpus }) {
    const counts = [1, 2, 4, 8, 16].filter((count) => count <= Math.max(4, cpus / 2));
    return counts.flatMap((consumers) => counts.map((producers) => ({ producers, consumers })));
  },
  x: 'producers',
  y: 'consumers',
  views: ['curves'],
  workload: {
    over: UNDER_MUTEX,
    typical: { producers: 1, consumers: 1 },
  },
  takeaways: [{ figures, sentence }],
});

/** Vyukov's ring with the fewest and the most threads, the faster first. If those tie, its fastest and slowest case. */
function ends(found: Findings): SummaryRow[] {
  const rows = pickAll(found, { section: 'scaling', subject: VYUKOV });
  const counts = outermost(rows.map(({ cell }) => cell.threads));
  const [faster, slower] = rows.filter(({ cell }) => counts.includes(cell.threads));
  const isUneven = !clearGain(found, faster, slower) && clearGain(found, rows[0], rows.at(-1));
  return isUneven ? [rows[0], rows[rows.length - 1]] : [faster, slower];
}

function figures(found: Findings): Figure[] {
  const [faster, slower] = ends(found);
  return slower ? found.figure(faster, slower) : [];
}

function sentence([ratio]: readonly Figure[], found: Findings): string {
  const [faster, slower] = ends(found);
  const shape = ({ cell: { params, threads } }: SummaryRow): string =>
    `${counted(params.producers, 'producer')} and ${counted(params.consumers, 'consumer')}${threads > found.cpus ? ' (oversubscribed)' : ''}`;
  const compared = { setting: `With ${shape(faster)}`, subject: faster.cell.subject, than: `with ${shape(slower)}` };
  return outcomeClause(outcomeOf(found.record, ratio), compared);
}
