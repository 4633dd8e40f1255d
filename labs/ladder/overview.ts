import {
  BACKEND_COLUMNS,
  type CallSpec,
  COST,
  eachCase,
  type Findings,
  type OverviewSpec,
  type Part,
  pick,
  type TableSpec,
} from '../../src/lab.ts';

const SECTIONS = ['calls', 'plain', 'hop', 'wake-ups'];
const ATOMIC_SECTIONS = ['atomics', 'hop'];
const LATENCY: TableSpec = {
  id: 'latency',
  name: 'Latency',
  section: SECTIONS,
  bars: 'log',
  rows: (found) => byLatency(found, SECTIONS),
};
/** WebAssembly comes first, because JavaScript's overhead hides most of the difference between these rows. */
const CACHE_LINES: TableSpec = {
  id: 'cores',
  name: 'Within and between cores',
  section: ATOMIC_SECTIONS,
  rows: (found) => byLatency(found, ATOMIC_SECTIONS),
  columns: BACKEND_COLUMNS.toReversed(),
  note: (found) =>
    pick(found, { section: 'atomics', backend: 'js' }) &&
    'In JavaScript, each atomic operation also pays for a call into V8.',
};
const common = { table: LATENCY, quantity: COST };
const callTo = (where: CallSpec['callee']): Part => ({
  section: 'calls',
  subjects: ({ callee }: CallSpec) => callee === where,
});

export const overview: OverviewSpec = {
  tables: [LATENCY, CACHE_LINES],
  findings: [
    {
      ...common,
      of: { section: 'hop' },
      than: callTo('same-thread'),
      compares: () => ({ subject: 'A message to a spinning thread', than: 'a function call' }),
      cause: 'The message needs an atomic operation and a cache line from the other core.',
    },
    {
      ...common,
      of: { section: 'wake-ups', subject: 'park' },
      than: { section: 'hop' },
      compares: () => ({ subject: 'Waking a sleeping thread', than: 'a message to a spinning one' }),
      cause: 'A wake-up needs system calls, the scheduler and a context switch.',
    },
    {
      ...common,
      of: callTo('new-thread'),
      than: callTo('other-thread'),
      compares: () => ({ subject: 'Starting a worker', than: 'a task for the thread pool Piscina' }),
      cause: 'Each worker creates a V8 isolate and loads its modules.',
    },
  ],
};

function byLatency(found: Findings, sections: readonly string[]): Part[] {
  const timeOf = (part: Part): number => Number(pick(found, part)?.perOpNs);
  return sections.flatMap((section) => eachCase({ section })(found)).sort((a, b) => timeOf(a) - timeOf(b));
}
