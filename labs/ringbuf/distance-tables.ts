/** The tables by distance, and what the lab says about them. */
import { isFartherApart } from '../../src/lab/conclude/farther-apart.ts';
import {
  COST,
  clearGain,
  type Figure,
  type Filter,
  type FindingSpec,
  type Findings,
  listed,
  type Part,
  pick,
  pickAll,
  type QuestionSpec,
  RATE,
  type Statement,
  type SummaryRow,
  statedValue,
  type TableSpec,
  type Verdict,
} from '../../src/lab.ts';
import { directionOf, exceedsTie } from '../../src/results/values/contest.ts';
import { ROUND_TRIP, THROUGHPUT } from './distance.ts';
import { isPinned, NEIGHBOURS, placementName, UNPINNED } from './sites.ts';
import { TEXTBOOK_RING } from './versus-lock.ts';

const TEXTBOOK = { section: THROUGHPUT, subject: TEXTBOOK_RING };
const CACHED = { section: THROUGHPUT, subject: 'spsc-cached' };
const CACHED_ROUND_TRIP = { ...CACHED, section: ROUND_TRIP };
const OBJECT = { subject: 'ring()' };

export const DISTANCE_TABLE: TableSpec = {
  id: 'distances',
  name: 'By distance between the two threads',
  valuesAre: '',
  prefersWasm: true,
  bars: 'none',
  rows: (found) => (pinnedCases(found, CACHED).length > 1 || isRequested(found) ? placements(found, CACHED) : []),
  columns: [
    { ...TEXTBOOK, name: 'textbook ring', quantity: RATE },
    { ...CACHED, name: 'padded and cached', quantity: RATE },
    { ...CACHED, name: 'speedup', than: TEXTBOOK },
    { ...CACHED_ROUND_TRIP, name: 'round trip' },
  ],
  reportNote: () => 'The round trip is that of one item through two padded and cached rings.',
};

export const PLACEMENT_TABLE: TableSpec = {
  ...OBJECT,
  name: 'ring() by placement',
  valuesAre: 'between two threads',
  rows: (found) => (isRequested(found) || placementsDiffer(found) ? placements(found, OBJECT) : []),
  columns: [
    { name: 'items one by one', section: THROUGHPUT, quantity: RATE },
    { name: 'request and response', section: ROUND_TRIP },
  ],
  isInReportOnly: (found) => !isRequested(found),
};

export const GAIN_BY_DISTANCE: QuestionSpec = {
  table: DISTANCE_TABLE,
  of: {
    where: (row, found) => row.cell === pinnedCases(found, CACHED).at(-1)?.cell,
    fits: ({ than }) => than !== undefined,
  },
  answer: describeGains,
};

export const ROUND_TRIP_BY_DISTANCE: FindingSpec = {
  table: DISTANCE_TABLE,
  of: { section: ROUND_TRIP, where: isPinned, take: 'worst' },
  than: { section: ROUND_TRIP, where: isPinned },
  quantity: COST,
  compares: (far, near) => ({
    subject: 'A round trip through two rings',
    where: `between the slowest pair of CPUs (${far.name})`,
    than: `between the fastest (${near.name})`,
  }),
  cause: 'Each direction waits for a cache-line transfer, and a longer path takes longer.',
  explains: isFartherApart,
};

export const PINNING_GAIN: FindingSpec = {
  table: PLACEMENT_TABLE,
  of: { section: THROUGHPUT, where: ({ cell }) => cell.placement.policy === NEIGHBOURS },
  than: { where: ({ cell }) => cell.placement.policy === UNPINNED.policy },
  compares: ({ name }) => ({ change: `Pinning the threads (${name})`, of: 'a ring' }),
  cause: 'The scheduler places threads without knowing that they communicate.',
};

/** Says how the speedup changes from the smallest distance to the largest, which the topology chooses. */
function describeGains({ figure: farGain }: Verdict, found: Findings): Statement | undefined {
  const [cached, textbook] = [CACHED, TEXTBOOK].map((ring) => pinnedCases(found, ring));
  if (cached.length < 2 || textbook.length !== cached.length) return undefined;
  const last = cached.length - 1;
  const gains = cached.flatMap((row, at) => found.figure(row, textbook[at], { label: placementName(found, row.cell) }));
  const change = found.relativeGain([cached[last], textbook[last]], [cached[0], textbook[0]]);
  if (gains.length < cached.length || change === null) return undefined;

  const subject = 'The speedup from padding and caching';
  const values = gains.map((gain) => `${statedValue(gain)} (${gain.label})`);
  const direction = directionOf(found.record, { ...farGain, ...change });
  if (direction === 'unclear' || !staysBetweenEnds(gains))
    return { sentence: `${subject} has no clear trend with the distance: it is ${listed(values)}`, figure: gains[0] };

  const rises = direction === 'gain';
  return {
    sentence: `${subject} ${rises ? 'rises' : 'falls'} with the distance, to ${values[last]} from ${values[0]}`,
    figure: gains[last],
    cause:
      rises && waitsLongerForTransfers(found, textbook[last], textbook[0])
        ? 'A cache-line transfer takes longer between distant CPUs, and the textbook ring needs more of them per item.'
        : undefined,
  };
}

function staysBetweenEnds(gains: readonly Figure[]): boolean {
  const estimates = gains.map(({ estimate }) => estimate);
  const ends = [estimates[0], estimates[estimates.length - 1]];
  const [low, high] = [Math.min(...ends), Math.max(...ends)];
  return estimates.every((estimate) => !exceedsTie(low / estimate) && !exceedsTie(estimate / high));
}

/** The round trips show that a transfer takes longer, and the textbook ring must have become slower with them. */
function waitsLongerForTransfers(found: Findings, far: SummaryRow, near: SummaryRow): boolean {
  const [farTrip, nearTrip] = [far, near].map((row) =>
    pick(found, { ...CACHED_ROUND_TRIP, ...placedLike(row), backend: row.cell.backend }),
  );
  const areBothSlower = [clearGain(found, near, far), clearGain(found, nearTrip, farTrip)].every(Boolean);
  return areBothSlower && isFartherApart(far.cell, near.cell, found);
}

function isRequested({ record }: Findings): boolean {
  return record.request?.workload !== undefined;
}

function placementsDiffer(found: Findings): boolean {
  return [THROUGHPUT, ROUND_TRIP].some((section) => {
    const rows = placements(found, OBJECT).flatMap((placement) => pickAll(found, { ...OBJECT, ...placement, section }));
    return rows.some((row, at) => rows.toSpliced(at, 1).some((than) => clearGain(found, row, than)));
  });
}

/** Returns a table row for each site. A case whose pinning failed ran at no known distance. */
function placements(found: Findings, ring: Filter): Part[] {
  return casesInPlannedOrder(found, ring)
    .filter((row) => isPinned(row) || row.cell.placement.policy === UNPINNED.policy)
    .map((row) => ({ name: placementName(found, row.cell), ...placedLike(row) }));
}

function placedLike({ cell }: SummaryRow): Filter {
  return { where: (row) => row.cell.placement.policy === cell.placement.policy };
}

function pinnedCases(found: Findings, ring: Filter): SummaryRow[] {
  return casesInPlannedOrder(found, ring).filter(isPinned);
}

/** The plan has the nearest pair first. WebAssembly is preferred, as in the table. */
function casesInPlannedOrder(found: Findings, ring: Filter): SummaryRow[] {
  const filter = { ...ring, section: THROUGHPUT };
  const compiled = pickAll(found, { ...filter, backend: 'wasm' });
  const rows = compiled.length > 0 ? compiled : pickAll(found, filter);
  const ids = found.record.sections.find(({ id }) => id === THROUGHPUT)?.cells ?? [];
  return ids.flatMap((id) => rows.filter(({ cell }) => cell.id === id));
}
