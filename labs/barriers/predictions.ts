import { COST, eachOf, named, type Predictions } from '../../src/lab.ts';

const CENTRAL = { subjects: named('central') };
const SEATED = { section: 'own-cpu', threads: 'one-per-cpu' } as const;
const CROWDED = { section: 'oversubscribed', threads: 'oversubscribed' } as const;
const SIX = eachOf(['central', 'parking', 'dissemination', 'combining-tree', 'tournament', 'mcs-tree'], {
  section: 'own-cpu',
  backend: 'wasm',
});

export default {
  1: [
    {
      asks: 'factor',
      within: 10,
      of: { rows: { ...CROWDED, ...CENTRAL }, than: { threads: 'same-cpus' }, quantity: COST },
    },
  ],
  2: [
    {
      part: 'one thread per CPU',
      asks: 'change',
      of: { rows: { ...SEATED, subjects: named('parking') }, than: CENTRAL },
    },
    {
      part: 'four threads per CPU',
      asks: 'change',
      within: 10,
      of: { rows: { ...CROWDED, subjects: named('parking') }, than: CENTRAL },
    },
  ],
  3: [
    {
      asks: 'choice',
      of: { rows: { ...CROWDED, subjects: named('dissemination') }, than: CENTRAL },
      among: { faster: 'faster', slower: 'slower' },
    },
  ],
  4: [
    { part: 'fastest', asks: 'fastest', among: SIX },
    { part: 'slowest', asks: 'slowest', among: SIX },
  ],
} satisfies Predictions;
