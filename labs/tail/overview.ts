import { atValues, eachCase, type OverviewSpec, TAIL, type TableSpec } from '../../src/lab.ts';
import { EXTRA_LOAD, SLOW_SHARE } from './laws.ts';
import { inflatedLoad, lackedFinerTimer, lackedPreciseTimer, whyNoServers } from './timer.ts';

const LATENCIES = [{ name: 'p99', quantity: TAIL }, { name: 'median' }];

const HEDGING: TableSpec = {
  id: 'hedging',
  name: 'Hedging: a copy goes to a backup',
  valuesAre: 'latency of a request',
  section: 'hedging',
  rows: eachCase({ section: 'hedging' }),
  columns: [...LATENCIES, { name: 'extra load', quantity: EXTRA_LOAD }],
  note: (found) => lackedPreciseTimer(found) && `${inflatedLoad(found)}.`,
};
const STALL: TableSpec = {
  id: 'stall',
  name: 'A server stalls for 10 ms',
  valuesAre: 'latency of a request',
  section: 'omission',
  rows: eachCase({ section: 'omission' }),
  columns: LATENCIES,
  bars: 'none',
  note: (found) => lackedFinerTimer(found) && `${whyNoServers(found)}.`,
};

export const overview: OverviewSpec = {
  tables: [
    {
      id: 'fan-out',
      name: 'Servers per request; 1 % of replies are slow',
      valuesAre: '',
      section: 'fan-out',
      rows: atValues('servers', [1, 2, 4, 8, 16, 32]),
      columns: [{ name: 'slow requests', quantity: SLOW_SHARE }, ...LATENCIES],
    },
    HEDGING,
    STALL,
  ],
  findings: [
    {
      table: HEDGING,
      of: { params: { backups: 0 } },
      than: { where: ({ cell }) => cell.params.copyAfterUs > 0 },
      quantity: TAIL,
      compares: () => ({ setting: 'Without hedging', subject: 'the p99 latency', than: 'with a copy after the p95' }),
      cause: 'The first reply counts, so a request is slow only if a server and its backup both are.',
      lacks: lackedPreciseTimer,
    },
    {
      table: STALL,
      of: { params: { waits: 1, fromSchedule: 1 } },
      than: { params: { waits: 1, fromSchedule: 0 } },
      quantity: TAIL,
      compares: () => ({
        setting: 'Corrected for coordinated omission',
        subject: 'the p99 latency',
        than: 'uncorrected',
      }),
      cause: 'A client that waits for each reply sends nothing during the stall, and so omits the slow requests.',
    },
  ],
};
