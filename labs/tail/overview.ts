import type { OverviewSpec } from '../../src/lab/conclude/overview.ts';
import { atValues, eachCase } from '../../src/lab/conclude/overview.ts';
import { TAIL } from '../../src/lab/conclude/quantities.ts';
import { EXTRA_LOAD, SLOW_SHARE } from './laws.ts';

const LATENCIES = [{ name: 'p99', quantity: TAIL }, { name: 'median' }];

export const overview: OverviewSpec = {
  tables: [
    {
      name: 'Servers per request; 1 % of replies are slow',
      section: 'fan-out',
      rows: atValues('servers', [1, 2, 4, 8, 16, 32]),
      columns: [{ name: 'slow requests', quantity: SLOW_SHARE }, ...LATENCIES],
    },
    {
      name: 'Hedging: a copy goes to a backup',
      rows: eachCase({ section: 'hedging' }),
      columns: [...LATENCIES, { name: 'extra load', quantity: EXTRA_LOAD }],
    },
    { name: 'A server stalls for 10 ms', rows: eachCase({ section: 'omission' }), columns: LATENCIES },
  ],
};
