import type { Findings } from '../../src/lab/conclude/findings.ts';
import type { Decision, OverviewSpec } from '../../src/lab/conclude/overview.ts';
import { atValues } from '../../src/lab/conclude/overview.ts';
import { clearGain, pick } from '../../src/lab/conclude/pick.ts';
import { statedValue } from '../../src/results/text/figure-text.ts';

const INDEX = 'shared-index';
const DISPATCHERS = [
  { subject: 'static-split', name: 'equal shares' },
  { subject: INDEX, name: 'a shared index' },
  { subject: 'port-per-worker', name: 'postMessage', backend: 'js' },
  { subject: 'piscina-task', name: 'Piscina', section: 'pool', backend: 'js' },
] as const;

export const overview: OverviewSpec = {
  tables: [
    {
      name: 'Speedup over one thread',
      subject: INDEX,
      than: { threads: 1 },
      columns: [{ threads: 'one-per-cpu' }],
      rows: [
        { name: 'Mandelbrot, equal shares', section: 'picture', subject: 'static-split' },
        { name: 'Mandelbrot, shared index', section: 'picture' },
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
      columns: atValues('unitNs', [10, 100, 1000, 10_000, 100_000]),
    },
  ],
  decide,
};

function decide(found: Findings): Decision | undefined {
  const [all, one] = (['one-per-cpu', 1] as const).map((threads) =>
    pick(found, { section: 'picture', subject: INDEX, threads }),
  );
  const [speedup] = one ? found.figure(all, one) : [];
  if (!all || !speedup) return undefined;
  const balance = clearGain(
    found,
    all,
    pick(found, { section: 'picture', subject: 'static-split', threads: 'one-per-cpu' }),
  );
  return {
    headline: `Let threads claim work units from a shared index: ${all.cell.threads} threads are ${statedValue(speedup)} as fast as one`,
    figures: [speedup],
    notes: [
      balance && `Use equal shares only for equal units: on uneven ones they take ${statedValue(balance)} as long.`,
      'Merge units that are too short to gain, or stay on one thread.',
    ],
  };
}
