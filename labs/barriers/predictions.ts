import { lacksCurve } from '../../src/lab/conclude/predictions.ts';
import { COST, type Measured, named, type Predictions } from '../../src/lab.ts';

const CENTRAL = { subjects: named('central') };
const SEATED = { section: 'own-cpu', threads: 'one-per-cpu' } as const;
const CROWDED = { section: 'oversubscribed', threads: 'oversubscribed' } as const;

const sleepingIn = (section: string, centralSection: string): Measured => ({
  rows: { section, subjects: named('parking'), params: { spins: 0 }, backend: 'js' },
  than: { ...CENTRAL, section: centralSection, params: {} },
  quantity: COST,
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
    { part: 'fastest', asks: 'text' },
    { part: 'slowest', asks: 'text' },
  ],
  5: [
    { part: 'tight loop', asks: 'factor', within: 3, of: sleepingIn('sleeping', 'own-cpu') },
    { part: 'phases of 100 µs', asks: 'factor', of: sleepingIn('long-phases', 'long-phases') },
  ],
  6: [
    {
      asks: 'factor',
      within: 1.25,
      of: { rows: { ...CENTRAL, section: 'uneven-phases' }, than: { section: 'long-phases' }, quantity: COST },
    },
  ],
  7: ['central', 'dissemination'].map((part) => ({
    part,
    asks: 'factor',
    lacks: lacksCurve,
    of: {
      rows: { section: 'scaling', subjects: named(part), threads: 'one-per-cpu' },
      than: { threads: 2 },
      quantity: COST,
    },
  })),
} satisfies Predictions;
