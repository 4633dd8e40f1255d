import { crossoverOf } from '../../src/lab/conclude/sweep-takeaways.ts';
import { mostPerCpu } from '../../src/lab/plan/thread-counts.ts';
import { sectionFor } from '../../src/lab/section-for-kind.ts';
import type { SectionSpec } from '../../src/lab/spec.ts';
import { named } from '../../src/lab/subject-predicates.ts';

export const isMutex = named('mutex()');

/** Without think time, one thread would keep an unfair lock to itself. */
const TYPICAL = { readPercent: 90, insideNs: 1000, outsideNs: 200 };

export const versusMutex: SectionSpec = sectionFor('rwlock', {
  id: 'vs-mutex',
  title: 'rwlock() or mutex()',
  question: `When does rwlock() beat mutex(), with ${TYPICAL.outsideNs} ns of think time?`,
  setup: `Threads hold one lock for a fixed time, to read or to write, and then compute for ${TYPICAL.outsideNs} ns.`,
  scenario: 'sharing',
  onRequest: true,
  subjects: named('rwlock()', 'mutex()'),
  backends: { wasm: 'thorough' },
  sweep(context) {
    const threads = mostPerCpu(context) ?? Math.max(...context.threads);
    return [50, 90, 99].flatMap((readPercent) =>
      [0, 100, 1000, 10_000].map((insideNs) => ({ ...TYPICAL, threads, readPercent, insideNs })),
    );
  },
  x: 'insideNs',
  y: 'readPercent',
  views: ['winner-map', 'sweep'],
  workload: { over: isMutex, typical: TYPICAL, isPreferred: () => false },
  takeaways: [
    {
      ...crossoverOf({ section: 'vs-mutex', over: isMutex }),
      cause: {
        'rwlock()': 'Readers hold rwlock() at the same time, whereas mutex() admits one thread at a time.',
      },
      explains: ({ threads }) => threads > 1,
    },
  ],
});
