import { counted } from '../../src/io/counted.ts';
import type { OverviewSpec, TableSpec } from '../../src/lab/conclude/overview.ts';
import { COST } from '../../src/lab/conclude/quantities.ts';
import type { Cell } from '../../src/results/format/schema.ts';
import { PROTOCOLS } from './protocols.ts';

const CONTINENTS = { section: 'links', params: { continents: 3 } };
const ON_THREADS = { section: 'threads', subject: 'raft' };
const OWNER = { section: 'one-copy', threads: 2 };

const UPDATE: TableSpec = {
  id: 'update',
  name: 'One update',
  bars: 'log',
  rows: [
    { name: 'compare-and-swap', section: 'instruction' },
    { name: 'mutex', section: 'one-copy', threads: 1 },
    { name: 'owner thread', ...OWNER },
    { name: 'Raft on threads', ...ON_THREADS },
    { name: 'Raft on three simulated continents', ...CONTINENTS, subject: 'raft' },
  ],
};

export const overview: OverviewSpec = {
  tables: [
    UPDATE,
    {
      id: 'replicas',
      name: 'Three replicas',
      valuesAre: '',
      rows: PROTOCOLS.map(({ spec }) => ({ detail: spec.family, subject: spec.name })),
      bars: 'none',
      columns: [
        { name: 'time per update on threads', section: 'threads' },
        { name: 'simulated pause after a crash', section: 'faults', params: { fault: 1 } },
      ],
    },
  ],
  // Across continents, the leader's city decides a protocol's latency.
  ranksByTime: false,
  findings: [
    {
      table: UPDATE,
      of: ON_THREADS,
      than: OWNER,
      quantity: COST,
      compares: (raft) => ({
        subject: 'An update',
        where: `with ${raftOnThreads(raft)}`,
        than: 'with one owner thread',
      }),
      cause: 'Raft encodes, decodes and handles several messages, whereas an owner only exchanges cache lines.',
      // Threads that share CPUs also wait for the scheduler.
      explains: (raft) => !sharesCpus(raft),
    },
    {
      table: UPDATE,
      of: CONTINENTS,
      than: ON_THREADS,
      quantity: COST,
      compares: () => ({ subject: 'An update with Raft', where: 'on three simulated continents', than: 'on threads' }),
      cause: 'Raft waits for a majority of the replicas, and any majority spans two continents.',
    },
  ],
};

function raftOnThreads(raft: Cell): string {
  const shared = sharesCpus(raft) ? ` that share ${counted(new Set(raft.placement.cpus).size, 'CPU')}` : '';
  return `Raft on ${raft.threads} threads${shared}`;
}

function sharesCpus({ threads, placement }: Cell): boolean {
  return placement.pinned && new Set(placement.cpus).size < threads;
}
