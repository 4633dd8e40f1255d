/** Is lock-free faster than a lock? The latency of the ring under a lock against that of the textbook ring. */
import { COST, compared, named, type SectionSpec, sectionFor } from '../../src/lab.ts';

export const LOCKED_RING = 'mpmc-mutex';
export const TEXTBOOK_RING = 'spsc-lamport';

export const lockRoundTrip: SectionSpec = sectionFor('ring', {
  id: 'lock-round-trip',
  title: 'Round trips under a lock',
  question: 'What does a lock do to the latency of a ring?',
  setup: 'Two polling threads pass one integer back and forth, through two textbook rings or two rings under a lock.',
  scenario: 'ping-pong',
  subjects: named(LOCKED_RING, TEXTBOOK_RING),
  backends: { js: 'thorough' },
  baseline: named(TEXTBOOK_RING),
  views: ['strategies'],
  takeaways: [
    compared('For a round trip', {
      rows: { subjects: named(LOCKED_RING) },
      than: { subjects: named(TEXTBOOK_RING) },
      quantity: COST,
    }),
  ],
});
