import type { OverviewSpec } from '../../src/lab/conclude/overview.ts';
import { RATE } from '../../src/lab/conclude/quantities.ts';

const CHOICE = { quantity: RATE, columns: [{}] };

export const overview: OverviewSpec = {
  tables: [
    { ...CHOICE, name: 'Queue: half push, half pop', section: 'choosing-queue' },
    { ...CHOICE, name: 'Stack under constant load', section: 'choosing-stack' },
    { ...CHOICE, name: 'Deque under constant stealing', section: 'choosing-deque' },
    { ...CHOICE, name: 'Map with 90 % gets', section: 'choosing-map' },
  ],
};
