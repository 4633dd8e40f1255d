import type { Entry } from '../../src/lab/conclude/overview.ts';
import {
  BACKEND_COLUMNS,
  COST,
  type Findings,
  lacksPinning,
  lacksSecondCore,
  type OverviewSpec,
  type Part,
  type Quantity,
  rowFor,
  type Statement,
  type SummaryRow,
  type TableSpec,
  type Verdict,
} from '../../src/lab.ts';
import { DISTANCE_NAMES, DISTANCES } from '../../src/results/text/cpu-distance.ts';
import { distances } from './pairs.ts';

/** The time of one handoff. The scenario of parked threads times round trips, which are two. */
const ONE_WAY: Quantity = {
  ...COST,
  measure(found, row, than) {
    const cost = COST.measure(found, row, than);
    if (cost === null) return null;
    const scale = (than ? handoffsPerSample(than) : 1) / handoffsPerSample(row);
    return { estimate: cost.estimate * scale, low: cost.low && cost.low * scale, high: cost.high && cost.high * scale };
  },
};

const BY_DISTANCE: TableSpec = {
  id: 'distances',
  name: 'Handoff by distance, median of all pairs',
  valuesAre: 'time in one direction',
  section: 'matrix',
  rows: byDistance,
};
const METHODS: TableSpec = {
  name: 'Handoff between spinning threads',
  valuesAre: 'time in one direction',
  section: 'methods',
  quantity: ONE_WAY,
  columns: BACKEND_COLUMNS.toReversed(),
  note: (found) => lacksPinning(found) && `Comparing distances needs ${lacksPinning(found)}.`,
};
const OTHERS: TableSpec = {
  id: 'comparison',
  name: 'For comparison',
  bars: 'none',
  backend: 'wasm',
  rows: [
    { name: 'compare-and-swap on a local line', section: 'own', subject: 'compare-exchange' },
    { name: 'handoff between parked threads', section: 'asleep', quantity: ONE_WAY },
  ],
};
const HANDOFF = { table: METHODS, subject: 'cas-one-line', backend: 'wasm' } as const;
const joinsCores = ({ figure }: Entry): boolean => figure?.label !== DISTANCE_NAMES['smt-siblings'];
const common = { table: OTHERS, quantity: COST, lacks: lacksSecondCore };

export const overview: OverviewSpec = {
  tables: [BY_DISTANCE, METHODS, OTHERS],
  findings: [
    {
      ...common,
      table: BY_DISTANCE,
      of: { fits: joinsCores, take: 'worst' },
      than: { fits: joinsCores },
      answer: slowestDistance,
    },
    {
      ...common,
      of: HANDOFF,
      than: { section: 'own' },
      compares: ({ value }) => ({
        subject: `A cache-line handoff by compare-and-swap (${value && `${value} `}one way)`,
        than: 'a local compare-and-swap',
      }),
      cause: 'The operation waits for its cache line to arrive from the other core.',
    },
    {
      ...common,
      of: { section: 'asleep' },
      than: HANDOFF,
      quantity: ONE_WAY,
      compares: () => ({ subject: 'A handoff between parked threads', than: 'between spinning ones' }),
      cause: 'Each wake-up needs system calls and the scheduler.',
    },
  ],
};

function byDistance(found: Findings): Part[] {
  const medians = distances(found);
  return medians.length < 2 ? [] : medians.map(rowFor);
}

function slowestDistance({ outcome, of: slow, than: fast, statement }: Verdict): Statement | undefined {
  if (outcome.kind !== 'gain') return undefined;
  // Slow cores that share a cache can be the slowest pair, although they are the nearest.
  const isFarther = DISTANCES.indexOf(slow.name) > DISTANCES.indexOf(fast.name);
  return {
    ...statement({
      subject: 'A cache-line handoff',
      where: `between the slowest pairs of cores (${slow.name}, ${slow.value})`,
      than: `between the fastest (${fast.name}, ${fast.value})`,
    }),
    cause: isFarther ? 'The line crosses every link between the two caches.' : undefined,
  };
}

function handoffsPerSample({ cell }: SummaryRow): number {
  return cell.metric.name === 'round-trip' ? 2 : 1;
}
