import {
  atValues,
  type Decision,
  type Findings,
  type Outcome,
  type OverviewSpec,
  outcomeText,
  paramValue,
  payingThreads,
  pick,
  statedValue,
  versus,
} from '../../src/lab.ts';
import { LOOP_TABLE, loopAdvice, TEAM_CODE } from './loops.ts';

const INDEX = 'shared-index';
const SHARES = 'static-split';
const UNIT_LENGTHS_NS = [10, 100, 1000, 10_000, 100_000];
const MAX_LEVEL_RATIO = 1.1;
const DISPATCHERS = [
  { subject: SHARES, name: 'equal shares' },
  { subject: INDEX, name: 'a shared index' },
  { subject: 'port-per-worker', name: 'postMessage', backend: 'js' },
  { subject: 'piscina-task', name: 'Piscina', section: 'pool', backend: 'js' },
] as const;

export const overview: OverviewSpec = {
  tables: [
    {
      name: 'Speedup',
      subject: INDEX,
      than: { threads: 1 },
      byThreads: true,
      rows: [
        { name: 'Mandelbrot, equal shares', section: 'picture', subject: SHARES },
        { name: 'Mandelbrot, shared index', section: 'picture' },
        { name: 'equal units, equal shares', section: 'equal-units', subject: SHARES },
        { name: 'equal units, shared index', section: 'equal-units' },
        { name: 'SHA-256', section: 'sha-256' },
        { name: 'histogram', section: 'histogram' },
        { name: 'merge sort', section: 'merge-sort' },
      ],
    },
    {
      name: 'Speedup by length of a unit',
      section: 'unit-length',
      backend: 'wasm',
      bars: 'none',
      than: { subject: 'sequential', section: 'unit-length', backend: 'wasm' },
      rows: DISPATCHERS,
      columns: atValues('unitNs', UNIT_LENGTHS_NS),
    },
    LOOP_TABLE,
  ],
  decide,
};

function decide(found: Findings): Decision | undefined {
  const [all, one] = (['one-per-cpu', 1] as const).map((threads) =>
    pick(found, { section: 'picture', subject: INDEX, threads }),
  );
  const [speedup] = one ? found.figure(all, one) : [];
  if (!all || !speedup) return undefined;
  const uneven = sharesVersusIndex(found, 'picture');
  const notes = [
    payingThreads(found, { section: 'picture', subject: INDEX }, 'a shared index'),
    unitAdvice(found),
    loopAdvice(found),
  ];
  if (uneven.kind === 'gain')
    return {
      headline: `Give threads equal shares: with ${all.cell.threads} threads, that ${outcomeText(uneven, 'a shared index')}`,
      figures: [uneven.figure],
      notes,
    };
  if (versus(found, all, one).kind === 'loss')
    return {
      headline: `Stay on one thread: a job on ${all.cell.threads} threads ${outcomeText(versus(found, all, one), 'on one')}`,
      figures: found.figure(one, all),
      notes,
    };
  return {
    headline: `Let threads claim work units from a shared index: ${all.cell.threads} threads are ${statedValue(speedup)} as fast as one`,
    figures: [speedup],
    notes: [sharesAdvice(found, uneven), ...notes],
    code: TEAM_CODE,
  };
}

function sharesVersusIndex(found: Findings, section: string): Outcome {
  const [shares, index] = [SHARES, INDEX].map((subject) => pick(found, { section, subject, threads: 'one-per-cpu' }));
  return versus(found, shares, index);
}

/** On cores of different speeds, equal shares of equal units are not equal times. */
function sharesAdvice(found: Findings, uneven: Outcome): string | undefined {
  const even = sharesVersusIndex(found, 'equal-units');
  if (even.kind === 'loss')
    return `Avoid equal shares: even with equal units, they take ${statedValue(even.figure)} as long.`;
  if (uneven.kind !== 'loss') return undefined;
  const isLevel = even.kind === 'gain' || (even.kind === 'tie' && even.figure.estimate <= MAX_LEVEL_RATIO);
  const advice = isLevel ? 'Use equal shares only for equal units' : 'Avoid equal shares';
  return `${advice}: with uneven units, they take ${statedValue(uneven.figure)} as long.`;
}

/** From the shortest unit with which a shared index comes close to its best speedup. */
function unitAdvice(found: Findings): string | undefined {
  const speedups = UNIT_LENGTHS_NS.map((unitNs) => {
    const [divided, plain] = [INDEX, 'sequential'].map((subject) =>
      pick(found, { section: 'unit-length', subject, backend: 'wasm', params: { unitNs } }),
    );
    return found.ratio(divided, plain)?.estimate ?? 0;
  });
  const best = Math.max(...speedups);
  const unitNs = UNIT_LENGTHS_NS[speedups.findIndex((speedup) => MAX_LEVEL_RATIO * speedup >= best)];
  return best > 1 ? `Merge units until each takes about ${paramValue('unitNs', unitNs)}.` : undefined;
}
