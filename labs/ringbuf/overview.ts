import { percent, shortDuration } from '../../src/io/quantity.ts';
import { confidence } from '../../src/lab/conclude/contrast.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import type { Decision, OverviewSpec } from '../../src/lab/conclude/overview.ts';
import { atValues, BACKEND_COLUMNS } from '../../src/lab/conclude/overview.ts';
import type { Filter } from '../../src/lab/conclude/pick.ts';
import { clearGain, pick } from '../../src/lab/conclude/pick.ts';
import { RATE } from '../../src/lab/conclude/quantities.ts';
import { objectUsage } from '../../src/lab/conclude/usage.ts';
import { isSaturated, OFFERED_LOAD } from '../../src/results/caveats/saturation.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { statedValue } from '../../src/results/text/figure-text.ts';
import { cpuShareOf } from '../../src/results/values/load.ts';
import type { SummaryRow } from '../../src/results/values/summary.ts';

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
  const gainAt = (filter: Filter): Figure | undefined =>
    clearGain(found, pick(found, { ...filter, ...RING }), pick(found, { ...filter, ...PORT }));
  const isMeasured = (filter: Filter): boolean => pick(found, { ...filter, ...PORT }) !== undefined;
  const [gain, awaited, batched] = [SINGLES, EVENT_LOOP, BATCHES[1]].map(gainAt);
  if (!gain) return undefined;
  const [light] = LOADS;
  const latency = found.ratio(pick(found, { ...light, ...RING }), pick(found, { ...light, ...PORT }));
  const isAlike = latency !== null && latency.estimate < MIN_LATENCY_GAIN;
  return {
    headline: `Use ring() for streams of single integers: with blocking calls it is ${statedValue(gain)} as fast as postMessage${confidence(gain, found)}`,
    figures: [gain],
    notes: [
      isMeasured(EVENT_LOOP) &&
        `With for await (async), the gain is ${awaited ? statedValue(awaited) : 'not significant'}.`,
      isMeasured(BATCHES[1]) &&
        `If you can send batches of thousands, the gain is ${batched ? statedValue(batched) : 'not significant'}.`,
      isAlike && `Keep postMessage at ${light.name} or less, where both wait for a wake-up.`,
      'Under load, the consumer of a ring spins and can use a whole CPU.',
    ],
    code: objectUsage('ring', 'queue'),
  };
}
