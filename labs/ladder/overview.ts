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
      sentence: (ratio) => `A message to a spinning thread takes ${ratio} as long as a function call`,
      asTwoValues: (message, call) =>
        `A message to a spinning thread takes ${message.value}, but a function call ${call.value}`,
      cause: 'The message needs an atomic operation and a cache line from the other core.',
    },
    {
      ...common,
      of: { section: 'wake-ups', subject: 'park' },
      than: { section: 'hop' },
      sentence: (ratio) => `Waking a sleeping thread takes ${ratio} as long as a message to a spinning one`,
      asTwoValues: (wakeUp, message) =>
        `Waking a sleeping thread takes ${wakeUp.value}, but a message to a spinning one only ${message.value}`,
      cause: 'A wake-up needs system calls, the scheduler and a context switch.',
    },
    {
      ...common,
      of: callTo('new-thread'),
      than: callTo('other-thread'),
      sentence: (ratio) => `Starting a worker takes ${ratio} as long as a task for a thread pool`,
      asTwoValues: (start, task) =>
        `Starting a worker takes ${start.value}, but a task for a thread pool only ${task.value}`,
      cause: 'Each worker creates a V8 isolate and loads its modules.',
    },
  ],
};

function byLatency(found: Findings, sections: readonly string[]): Part[] {
  const timeOf = (part: Part): number => Number(pick(found, part)?.perOpNs);
  return sections.flatMap((section) => eachCase({ section })(found)).sort((a, b) => timeOf(a) - timeOf(b));
}
