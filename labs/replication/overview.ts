import type { OverviewSpec } from '../../src/lab/conclude/overview.ts';
import { PROTOCOLS } from './protocols.ts';

const CONTINENTS = { section: 'links', params: { continents: 3 } };

export const overview: OverviewSpec = {
  tables: [
    {
      name: 'One update',
      bars: 'log',
      rows: [
        { name: 'compare-and-swap', section: 'instruction' },
        { name: 'mutex', section: 'one-copy', threads: 1 },
        { name: 'owner thread', section: 'one-copy', threads: 2 },
        { name: 'Raft on threads', section: 'threads', subject: 'raft' },
        { name: 'Raft on three simulated continents', ...CONTINENTS, subject: 'raft' },
      ],
    },
    {
      name: 'Three replicas (* simulated)',
      rows: PROTOCOLS.map(({ spec }) => ({ name: `${spec.name} (${spec.family})`, subject: spec.name })),
      bars: 'none',
      columns: [
        { name: 'on threads', section: 'threads' },
        { name: 'continents*', ...CONTINENTS },
        { name: 'pause after a crash*', section: 'faults', params: { fault: 1 } },
      ],
    },
  ],
};
