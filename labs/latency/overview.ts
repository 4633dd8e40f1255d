import type { Findings } from '../../src/lab/conclude/findings.ts';
import type { OverviewSpec, Part } from '../../src/lab/conclude/overview.ts';
import { BACKEND_COLUMNS, rowFor } from '../../src/lab/conclude/overview.ts';
import { distances } from './pairs.ts';

export const overview: OverviewSpec = {
  tables: [
    { name: 'Handoff by distance, median of all pairs', section: 'matrix', rows: byDistance },
    { name: 'Handoff between spinning threads', section: 'methods', columns: BACKEND_COLUMNS.toReversed() },
    {
      name: 'For comparison',
      bars: 'none',
      backend: 'wasm',
      rows: [
        { name: 'compare-and-swap on a local line', section: 'own', subject: 'compare-exchange' },
        { name: 'round trip between parked threads', section: 'asleep' },
      ],
    },
  ],
};

function byDistance(found: Findings): Part[] {
  const medians = distances(found);
  return medians.length < 2 ? [] : medians.map(rowFor);
}
