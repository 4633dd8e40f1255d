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
import { gainClause } from '../../src/results/text/outcome-clause.ts';
import { exceedsTie } from '../../src/results/values/contest.ts';
import { DISTANCE_FINDINGS, timeAt } from './distance-findings.ts';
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
      compares: ({ subject }) => ({
        setting: `With ${subject}`,
        subject: 'a handoff',
        where: 'between two nodes',
        than: 'within one',
      }),
      cause: 'The lock’s cache lines cross the interconnect.',
    },
    {
      table: LOCKS,
      ...casesOf(numaLocksOverQueue),
      compares: (aware, queue) => ({
        setting: 'With threads on two nodes',
        subject: aware.subject,
        than: queue.subject,
      }),
      cause: 'It gives up FIFO order, and keeps the lock on one node for several acquisitions.',
      explains: gainsMoreOnTwoNodes,
    },
  ],
};

function remoteLatency({ outcome, of, than, statement }: Verdict, { record }: Findings): Statement {
  const compared = { subject: 'A load from remote memory', than: 'from local memory' };
  if (of.simulated) {
    const source = hasBuiltInCosts(record) ? 'published measurements' : 'the machine’s profile';
    const clause = gainClause(compared, COST.id, statedValue(outcome.ratio));
    return { sentence: `${clause}: that is an input of the simulation, from ${source}` };
  }
  const stated = statement(compared);
  return {
    ...stated,
    sentence: outcome.kind === 'gain' ? `${stated.sentence}: ${of.value} against ${than.value}` : stated.sentence,
    cause: 'The request and the cache line cross the interconnect between the nodes.',
  };
}

function localBandwidth({ of, statement }: Verdict): Statement {
  const setting = `With ${counted(of.threads, 'thread')}`;
  return {
    ...statement({ setting, subject: 'reading local memory', than: 'reading remote memory' }),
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
  return exceedsTie(onTwo / onOne);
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
