import type { OverviewSpec } from '../../src/lab/conclude/overview.ts';
import { atValues, BACKEND_COLUMNS } from '../../src/lab/conclude/overview.ts';

const BY_DISTANCE = {
  threads: 2,
  rows: atValues('strideBytes', [4, 8, 16, 32, 64, 128, 256]),
  columns: BACKEND_COLUMNS,
};

export const overview: OverviewSpec = {
  tables: [
    { ...BY_DISTANCE, name: 'Plain store, by distance between 2 writers', section: 'plain-stores' },
    { ...BY_DISTANCE, name: 'Atomic add, by distance between 2 writers', section: 'atomic-adds' },
  ],
};
