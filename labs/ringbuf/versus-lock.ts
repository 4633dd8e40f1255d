/** Is lock-free faster than a lock? The ring under a lock against the textbook ring, in throughput and in latency. */
import {
  type Backend,
  COST,
  compared,
  type Findings,
  joinClauses,
  lacksSecondCore,
  named,
  type Outcome,
  outcomeText,
  pick,
  type SectionSpec,
  type Statement,
  type SummaryRow,
  sectionFor,
  statedValue,
  type Verdict,
  versus,
} from '../../src/lab.ts';
import { BACKEND_NAMES } from '../../src/results/text/series-style.ts';

export const LOCKED_RING = 'mpmc-mutex';
export const TEXTBOOK_RING = 'spsc-lamport';

const ROUND_TRIP = 'lock-round-trip';

export const lockRoundTrip: SectionSpec = sectionFor('ring', {
  id: ROUND_TRIP,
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

export function lockFinding({ figure, of }: Verdict, found: Findings): Statement {
  const rings = bothRings(found, 'one-at-a-time', of.backend);
  const throughput = versus(found, ...rings);
  const roundTrips = bothRings(found, ROUND_TRIP, of.backend);
  const latency = versus(found, ...roundTrips);
  const backend = of.simulated ? 'the simulation' : BACKEND_NAMES[of.backend];
  const speed = `In ${backend}, the ring under a lock ${outcomeText(throughput, 'the textbook ring')}`;
  const roundTrip = latencyClause(found, latency, roundTrips);
  // The same backoff delays a single item, so a run without a longer round trip has not shown it.
  const showsBackoff = latency.kind === 'loss' && !lacksSecondCore(found);
  const [stated = figure] = throughput.kind === 'loss' ? found.figure(...rings, {}, COST) : [];
  return {
    sentence: roundTrip ? joinClauses([speed, throughput], [roundTrip, latency]) : speed,
    figure: roundTrip ? { ...stated, label: 'the stream of items' } : stated,
    cause: showsBackoff ? 'While one thread backs off from the lock, the other handles a batch of items.' : undefined,
  };
}

/** Round trips that do not clearly differ are left to the table's note. */
function latencyClause(
  found: Findings,
  { kind }: Outcome,
  rings: readonly (SummaryRow | undefined)[],
): string | undefined {
  if (kind !== 'loss' && kind !== 'gain') return undefined;
  const [locked, textbook] = rings.map((row) => statedValue(found.figure(row)[0]));
  return `a request and its response take ${kind === 'loss' ? 'longer' : 'less time'}: ${locked} instead of ${textbook}`;
}

/** The table of throughputs has no room for a column of these two times. */
export function roundTripNote(found: Findings): string | undefined {
  const backend = pick(found, { section: ROUND_TRIP, backend: 'wasm' }) ? 'wasm' : 'js';
  const [locked, textbook] = bothRings(found, ROUND_TRIP, backend).map((row) => found.figure(row).at(0));
  if (locked === undefined || textbook === undefined) return undefined;
  return `A request and its response take ${statedValue(textbook)} through textbook rings, and ${statedValue(locked)} through rings under a lock.`;
}

function bothRings(
  found: Findings,
  section: string,
  backend: Backend,
): [locked: SummaryRow | undefined, textbook: SummaryRow | undefined] {
  const [locked, textbook] = [LOCKED_RING, TEXTBOOK_RING].map((subject) => pick(found, { section, subject, backend }));
  return [locked, textbook];
}
