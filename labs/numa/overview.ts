import {
  type Cell,
  COST,
  counted,
  type Figure,
  type Findings,
  type OverviewSpec,
  type Part,
  type Statement,
  type SummaryRow,
  statedValue,
  type TableSpec,
  type Verdict,
} from '../../src/lab.ts';
import { hasBuiltInCosts } from '../../src/results/caveats/model-error.ts';
import { undecidedPredicate } from '../../src/results/text/undecided.ts';
import { MAX_TIE_RATIO } from '../../src/results/values/contest.ts';
import { DISTANCE_FINDINGS, inverseOf, timeAt } from './distance-findings.ts';
import { DISTANCE, FAR, NEAR } from './distance-table.ts';
import { BANDWIDTH, isLocal, memoryRows } from './memories.ts';
import { handoffContrast, handoffsOn, locksOn, numaLocksOverQueue } from './nodes.ts';

const LOADS: TableSpec = {
  id: 'latency',
  name: 'Random load',
  simulatedName: 'Random load (an input)',
  section: 'latency',
  rows: memoryRows('latency', 'chase'),
};
const STREAMS: TableSpec = {
  id: 'bandwidth',
  name: 'Sequential reads',
  section: 'bandwidth',
  notModelled: 'memory bandwidth',
  quantity: BANDWIDTH,
  bars: 'none',
  columns: [{ threads: 1 }, { threads: 'one-per-cpu' }],
  rows: memoryRows('bandwidth', 'read'),
};
const LOCKS: TableSpec = {
  name: 'Locks',
  section: ['handover', 'contended'],
  bars: 'none',
  rows: lockRows,
  columns: [
    { name: 'one node', where: (row, found) => locksAcross(found, 1).includes(row) },
    { name: 'two nodes', where: (row, found) => locksAcross(found, 2).includes(row) },
  ],
};

const LOCAL: Part = { where: (row, found) => isLocal(found, row) === true };
const REMOTE: Part = { where: (row, found) => isLocal(found, row) === false };
const SLOWEST_REMOTE = { ...REMOTE, take: 'worst' } as const;

export const overview: OverviewSpec = {
  tables: [DISTANCE, LOADS, STREAMS, LOCKS],
  findings: [
    ...DISTANCE_FINDINGS,
    { table: LOADS, of: SLOWEST_REMOTE, than: LOCAL, quantity: COST, answer: remoteLatency },
    {
      table: DISTANCE,
      of: timeAt(FAR, { section: 'latency' }),
      than: timeAt(NEAR, { section: 'latency' }),
      quantity: COST,
      answer: remoteLatency,
    },
    { table: STREAMS, of: LOCAL, than: SLOWEST_REMOTE, quantity: BANDWIDTH, answer: localBandwidth },
    {
      table: LOCKS,
      ...casesOf(handoffContrast),
      quantity: COST,
      sentence: (ratio, { subject }) =>
        `With ${subject}, a handoff takes ${ratio} as long between two nodes as within one`,
      absent: ({ subject }) => `With ${subject}, a handoff is not clearly slower between two nodes than within one`,
      cause: 'The lock’s cache lines cross the interconnect.',
    },
    {
      table: LOCKS,
      ...casesOf(numaLocksOverQueue),
      sentence: (ratio, aware, queue) =>
        `With threads on two nodes, ${aware.subject} is ${ratio} as fast as ${queue.subject}`,
      absent: (aware, queue) =>
        `With threads on two nodes, ${aware.subject} is not clearly faster than ${queue.subject}`,
      cause: 'It gives up FIFO order, and keeps the lock on one node for several acquisitions.',
      explains: gainsMoreOnTwoNodes,
    },
  ],
};

function remoteLatency({ figure, direction, undecided, of, than }: Verdict, { record }: Findings): Statement {
  const comparison = `load from remote memory takes ${statedValue(figure)} as long as from local memory`;
  if (of.simulated) {
    const source = hasBuiltInCosts(record) ? 'published measurements' : 'the machine’s profile';
    return { sentence: `A ${comparison}: that is an input of the simulation, from ${source}` };
  }
  if (undecided) return { sentence: `A load from local memory ${undecidedPredicate(undecided, 'from remote memory')}` };
  if (direction === 'unclear')
    return { sentence: 'A load from remote memory is not clearly slower than from local memory' };
  if (direction === 'loss') {
    const inverse = inverseOf(figure);
    const sentence = `Unexpectedly, a load from local memory takes ${statedValue(inverse)} as long as from remote memory`;
    return { sentence, figure: inverse };
  }
  return {
    sentence: `A ${comparison}: ${of.value} against ${than.value}`,
    cause: 'The request and the cache line cross the interconnect between the nodes.',
  };
}

function localBandwidth({ figure, direction, undecided, of }: Verdict): Statement {
  const local = `With ${counted(of.threads, 'thread')}, reading local memory`;
  if (undecided) return { sentence: `${local} ${undecidedPredicate(undecided, 'reading remote memory')}` };
  if (direction === 'loss') {
    const inverse = inverseOf(figure);
    return { sentence: `${local} takes ${statedValue(inverse)} as long as reading remote memory`, figure: inverse };
  }
  const comparison = direction === 'unclear' ? 'not clearly faster than' : `${statedValue(figure)} as fast as`;
  return {
    sentence: `${local} is ${comparison} reading remote memory`,
    cause: 'Remote reads must also pass through the interconnect.',
  };
}

/** A lock that is as far ahead on one node does not owe its lead to staying on a node. */
function gainsMoreOnTwoNodes(queue: Cell, aware: Cell, found: Findings): boolean {
  const [onOne, onTwo] = [1, 2].map((nodes) => {
    const rows = locksOn(found, 'contended', nodes);
    const [queueNs, awareNs] = [queue, aware].map(({ subject }) =>
      Number(rows.find(({ cell }) => cell.subject === subject)?.perOpNs),
    );
    return queueNs / awareNs;
  });
  return onTwo > MAX_TIE_RATIO * onOne;
}

/** Selects the two cases of the first figure. */
function casesOf(figuresOf: (found: Findings) => readonly Figure[]): Record<'of' | 'than', Part> {
  const nth = (at: number): Part => ({ where: ({ cell }, found) => figuresOf(found).at(0)?.cells[at] === cell.id });
  return { of: nth(0), than: nth(1) };
}

function locksAcross(found: Findings, nodes: 1 | 2): SummaryRow[] {
  return [...handoffsOn(found, nodes), ...locksOn(found, 'contended', nodes)];
}

/** The handoff of the lock that the finding is about, then every contended lock. */
function lockRows(found: Findings): Part[] {
  const handoff = handoffsOn(found, 2).at(0) ?? handoffsOn(found, 1).at(0);
  const contended = [...locksOn(found, 'contended', 2), ...locksOn(found, 'contended', 1)];
  const rows = [...Map.groupBy(contended, ({ cell }) => cell.subject)].map(([subject, [{ cell }]]) => ({
    name: `${subject}, acquisition with ${cell.threads} threads`,
    section: 'contended',
    subject,
  }));
  if (handoff === undefined) return rows;
  const { subject } = handoff.cell;
  return [{ name: `${subject}, handoff`, section: 'handover', subject }, ...rows];
}
