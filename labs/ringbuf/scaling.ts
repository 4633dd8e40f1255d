import { counted } from '../../src/io/counted.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import { clearGain, pickAll } from '../../src/lab/conclude/pick.ts';
import { outermost } from '../../src/lab/plan/thread-counts.ts';
import { sectionFor } from '../../src/lab/section-for-kind.ts';
import type { SectionSpec } from '../../src/lab/spec.ts';
import { named } from '../../src/lab/subject-predicates.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { statedValue } from '../../src/results/text/figure-text.ts';
import type { SummaryRow } from '../../src/results/values/summary.ts';
import { UNDER_MUTEX } from './subjects.ts';

const VYUKOV = ['ring(mpmc-vyukov)', 'mpmc-vyukov'];

export const scaling: SectionSpec = sectionFor('ring', {
  id: 'scaling',
  title: 'Producers and consumers',
  question: 'How does a queue scale with producers and consumers?',
  scenario: 'many',
  onRequest: true,
  subjects: named(...VYUKOV, 'ring(mpmc-mutex)', 'mpmc-mutex'),
  // Leaves the objects on a real machine, and their algorithms on a simulated one.
  backends: { js: 'thorough', wasm: 'thorough' },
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
    // Other requests keep the section and the case ids of 0.4.0.
    isPreferred: (typed) => !typed.has('seesAll') && (typed.get('consumers') ?? []).some((count) => count !== '1'),
  },
  takeaways: [{ figures, sentence }],
});

/** Vyukov's ring with the fewest and the most threads, the faster first. */
function ends(found: Findings): SummaryRow[] {
  const rows = pickAll(found, { section: 'scaling', subject: VYUKOV });
  const counts = outermost(rows.map(({ cell }) => cell.threads));
  return rows.filter(({ cell }) => counts.includes(cell.threads));
}

function figures(found: Findings): Figure[] {
  const [faster, slower] = ends(found);
  return slower ? found.figure(faster, slower) : [];
}

function sentence([gain]: readonly Figure[], found: Findings): string {
  const [faster, slower] = ends(found);
  const shape = ({ cell: { params, threads } }: SummaryRow): string =>
    `${counted(params.producers, 'producer')} and ${counted(params.consumers, 'consumer')}${threads > found.cpus ? ' (oversubscribed)' : ''}`;
  return clearGain(found, faster, slower)
    ? `${faster.cell.subject} is ${statedValue(gain)} as fast with ${shape(faster)} as with ${shape(slower)}`
    : `${faster.cell.subject} is not clearly faster with ${shape(faster)} than with ${shape(slower)}`;
}
