import { isFartherApart } from '../../src/lab/conclude/farther-apart.ts';
import { rowWithId } from '../../src/lab/conclude/findings.ts';
import {
  type Cell,
  COST,
  type FindingSpec,
  type Findings,
  isDifference,
  type OverviewSpec,
  type Part,
  pick,
  type QuestionSpec,
  type TableSpec,
  versus,
} from '../../src/lab.ts';
import { isWithinTie } from '../../src/results/values/contest.ts';
import { farthest, type Place, placeOf } from './places.ts';
import { whetherPinningPays } from './verdict.ts';

const at = (place: Place): Part => ({ where: ({ cell }, found) => placeOf(found, cell) === place });
const PINNED: Part = { where: ({ cell }, found) => placeOf(found, cell) === farthest(found) };

const ROUND_TRIP: Part = { name: 'round trip', section: 'round-trip' };
const RING: Part = { name: 'ring item', section: 'ring' };
const ADDITION: Part = { name: 'unshared add', section: 'own-work' };
const PICTURE: Part = { name: 'Mandelbrot row', section: 'independent' };
const TICKET: Part = { name: 'ticket (Wasm)', section: 'lock', subject: 'ticket', backend: 'wasm' };
const FUTEX: Part = { name: 'futex (Wasm)', section: 'lock', subject: 'futex', backend: 'wasm' };

const PINNING: TableSpec = {
  id: 'operations',
  name: 'Time per operation',
  valuesAre: '',
  section: ['round-trip', 'ring', 'lock', 'own-work', 'independent'],
  notModelled: 'thread migration',
  bars: 'none',
  rows: (found) => [ROUND_TRIP, RING, TICKET, FUTEX, ADDITION, PICTURE].map((row) => withThreads(found, row)),
  columns: [
    { name: 'pinned', ...PINNED },
    { name: 'unpinned', ...at('unpinned') },
  ],
};
const PLACES: TableSpec = {
  id: 'pinned-pair',
  name: 'Pinned pair',
  // The locks' columns and a quick run have no other backend.
  prefersWasm: true,
  bars: 'none',
  rows: [
    { name: 'two cores', ...at('apart') },
    { name: 'slow cores', ...at('slow cores') },
    { name: 'SMT pair', ...at('siblings') },
    { name: 'far apart', ...at('scatter') },
    { name: 'one CPU', ...at('one CPU') },
  ],
  columns: [ROUND_TRIP, RING, TICKET, FUTEX, ADDITION],
};

export const overview: OverviewSpec = {
  tables: [PINNING, PLACES],
  findings: [
    pinningFor(ROUND_TRIP, 'a round trip between'),
    pinningFor(PICTURE, 'independent work on'),
    { ...pinningFor(RING, 'a ring between'), lacks: lacksOtherOutcome },
    slower(ADDITION, 'slow cores', 'on the slow cores', 'Only the kind of core differs.'),
    {
      ...slower(ROUND_TRIP, 'scatter', 'far apart', 'Each cache-line transfer has a longer path.'),
      explains: isFartherApart,
    },
    slower(ADDITION, 'siblings', 'on an SMT pair', 'The two threads share one core’s execution units.'),
    slower(ROUND_TRIP, 'one CPU', 'on one CPU', 'Each thread spins while the other waits for the CPU.'),
    { ...slower(ADDITION, 'one CPU', 'on one CPU', 'Each thread gets half of the time.'), explains: takesTwiceAsLong },
    {
      table: PLACES,
      of: { ...ROUND_TRIP, ...at('siblings') },
      than: { ...ROUND_TRIP, ...at('apart') },
      compares: () => ({ subject: 'A round trip', where: 'on an SMT pair', than: 'between two cores' }),
      cause: 'SMT siblings share the first-level cache, so no cache line moves between cores.',
    },
    {
      table: PLACES,
      of: { ...FUTEX, ...at('one CPU') },
      than: { ...TICKET, ...at('one CPU') },
      compares: () => ({ setting: 'With both threads on one CPU', subject: 'futex', than: 'ticket' }),
      cause:
        'With futex, the running thread can acquire the lock again at once, whereas ticket hands it to the thread that is not running.',
    },
  ],
};

function withThreads(found: Findings, row: Part): Part {
  return { ...row, name: `${row.name}, ${pick(found, row)?.cell.threads} threads` };
}

/** @param work - precedes the number of threads. */
function pinningFor(row: Part, work: string): QuestionSpec {
  return {
    table: PINNING,
    of: { ...row, ...PINNED },
    than: { ...row, ...at('unpinned') },
    answer: (verdict, found) => whetherPinningPays(`${work} ${verdict.of.threads} threads`, verdict, found),
  };
}

/** The round trip speaks for communicating threads, unless the ring clearly disagrees. */
function lacksOtherOutcome(found: Findings): string | undefined {
  const [ring, roundTrip] = [RING, ROUND_TRIP].map((row) =>
    versus(found, pick(found, { ...row, ...PINNED }), pick(found, { ...row, ...at('unpinned') })),
  );
  const isNews = roundTrip === undefined || (ring !== undefined && isDifference(ring) && ring.kind !== roundTrip.kind);
  return isNews ? undefined : 'another outcome than the round trip’s';
}

function slower(column: Part, place: Place, where: string, cause: string): FindingSpec {
  return {
    table: PLACES,
    of: { ...column, ...at(place) },
    than: { ...column, ...at('apart') },
    quantity: COST,
    compares: () => ({
      subject: `Each ${column.name}`,
      where: `with both threads pinned ${where}`,
      than: 'on two cores',
    }),
    cause,
  };
}

function takesTwiceAsLong(slow: Cell, fast: Cell, found: Findings): boolean {
  const [slowNs, fastNs] = [slow, fast].map(({ id }) => Number(rowWithId(found, id)?.perOpNs));
  return isWithinTie(slowNs / (2 * fastNs));
}
