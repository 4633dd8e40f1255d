import {
  atValues,
  BACKEND_COLUMNS,
  confidence,
  type Decision,
  type Findings,
  type OverviewSpec,
  objectUsage,
  outcomeText,
  percent,
  pick,
  RATE,
  type SummaryRow,
  shortDuration,
  statedValue,
  versus,
} from '../../src/lab.ts';
import { isSaturated, OFFERED_LOAD } from '../../src/results/caveats/saturation.ts';
import { cpuShareOf } from '../../src/results/values/load.ts';

const RING = { subject: 'ring()' };
const PORT = { subject: 'post-message', name: 'postMessage' };
const SINGLES = { name: 'single', section: 'one-at-a-time' };
const EVENT_LOOP = { name: 'async', section: 'event-loop' };
const BATCHES = [256, 4096].map((batch) => ({ name: `batch ${batch}`, section: 'batching', params: { batch } }));
const LOADS = atValues(OFFERED_LOAD, [1e4, 1e5, 1e6]).map((load) => ({ ...load, section: 'load' }));

/** A latency that is not at least halved is no reason to leave postMessage. */
const MIN_LATENCY_GAIN = 2;

export const overview: OverviewSpec = {
  tables: [
    {
      name: 'Integers between two threads',
      quantity: RATE,
      rows: [RING, { subject: 'ringbuf-js', name: 'ringbuf.js' }, PORT],
      columns: [SINGLES, EVENT_LOOP, ...BATCHES],
    },
    {
      ...SINGLES,
      name: 'What makes a ring fast',
      quantity: RATE,
      columns: BACKEND_COLUMNS,
      rows: [
        { subject: 'spsc-lamport', name: 'spsc-lamport   the textbook ring' },
        { subject: 'spsc-padded', name: 'spsc-padded    + a cache line per index' },
        { subject: 'spsc-cached', name: 'spsc-cached    + cached indices' },
        {
          subject: 'spsc-adaptive',
          name: 'spsc-adaptive  + batched, needs flush()',
          notModelled: 'overlapping cache misses',
        },
      ],
    },
    { name: 'Median latency, consumer’s CPU', rows: [RING, PORT], columns: LOADS, text: underLoad, bars: 'none' },
    { name: 'Round trip, polling', section: 'round-trip', rows: [RING, PORT] },
    {
      name: 'Several producers',
      section: 'many-to-one',
      quantity: RATE,
      rows: [{ subject: ['ring(mpmc-vyukov)', 'mpsc-vyukov'] }, { subject: ['ring(mpmc-mutex)', 'mpmc-mutex'] }],
      columns: [{ threads: 'one-per-cpu' }, { threads: 'oversubscribed' }],
    },
  ],
  decide,
};

function underLoad({ cell, perOpNs }: SummaryRow): string {
  if (isSaturated(cell)) return 'overloaded';
  const cpu = cpuShareOf(cell);
  return `${shortDuration(Number(perOpNs))}${cpu === null ? '' : percent(cpu).padStart(6)}`;
}

function decide(found: Findings): Decision | undefined {
  const [single, awaited, batched] = [SINGLES, EVENT_LOOP, BATCHES[1]].map((filter) =>
    versus(found, pick(found, { ...filter, ...RING }), pick(found, { ...filter, ...PORT })),
  );
  if (single.kind !== 'gain') return undefined;
  const gain = single.figure;
  const [light] = LOADS;
  const latency = found.ratio(pick(found, { ...light, ...RING }), pick(found, { ...light, ...PORT }));
  const isAlike = latency !== null && latency.estimate < MIN_LATENCY_GAIN;
  return {
    headline: `Use ring() for streams of single integers: with blocking calls it is ${statedValue(gain)} as fast as postMessage${confidence(gain, found)}`,
    figures: [gain],
    notes: [
      awaited.figure && `With for await (async), it ${outcomeText(awaited, PORT.name)}.`,
      batched.figure && `With batches of thousands, it ${outcomeText(batched, PORT.name)}.`,
      isAlike && `Keep postMessage at ${light.name} or less, where both wait for a wake-up.`,
      'Under load, the consumer of a ring spins and can use a whole CPU.',
    ],
    code: objectUsage('ring', 'queue'),
  };
}
