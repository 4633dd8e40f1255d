import {
  clearGain,
  type Decision,
  type Findings,
  type OverviewSpec,
  type Part,
  pick,
  statedValue,
} from '../../src/lab.ts';
import { isSimulated } from '../../src/results/caveats/model-error.ts';
import { MAX_TIE_RATIO } from '../../src/results/values/contest.ts';
import { farthest, lacksPlacements, type Place, pairsAt, placeOf } from './places.ts';

const WORKLOADS = [
  { name: 'a ring’s item', section: 'ring' },
  { name: 'a round trip', section: 'round-trip' },
  { name: 'a spin lock (Wasm)', section: 'lock', subject: 'ticket', backend: 'wasm' },
  { name: 'a parking lock (Wasm)', section: 'lock', subject: 'futex', backend: 'wasm' },
  { name: 'unshared work', section: 'own-work' },
] as const;

const PINNING = [
  "import { pool } from 'crosscore';",
  "import { chooseCpus } from 'crosscore/machine';",
  "const pinned = pool({ pin: chooseCpus('cores') }); // or team(url, { pin })",
].join('\n');

const at = (name: string, place: Place): Part => ({ name, where: ({ cell }, found) => placeOf(found, cell) === place });

export const overview: OverviewSpec = {
  tables: [
    {
      name: 'Time with 2 threads',
      rows: WORKLOADS,
      bars: 'none',
      columns: [
        { ...at('unpinned', 'unpinned'), notModelled: 'thread migration' },
        at('two cores', 'apart'),
        at('SMT pair', 'siblings'),
        at('far apart', 'scatter'),
        at('one CPU', 'one CPU'),
      ],
    },
  ],
  decide,
};

function decide(found: Findings): Decision | undefined {
  const lacks = lacksPlacements(found);
  const apart = farthest(found);
  const [pair] = pairsAt(found, 'ring', [apart, 'unpinned']);
  const figures = pair ? found.figure(pair.over, pair.under) : found.figure(pick(found, { section: 'ring' }));
  if (figures.length === 0) return undefined;
  if (lacks) return { headline: `This run cannot compare placements: that needs ${lacks}`, figures, notes: [] };
  const [shared, distant] = (['one CPU', 'scatter'] as const).map((place) => largestLoss(found, place, apart));
  const warning = shared && `Never put threads that spin for each other on one CPU: ${shared}`;
  const notes = [distant && `Keep communicating threads close together: far apart, ${distant}.`];
  // The simulator does not migrate threads.
  if (isSimulated(found.record) || !pair)
    return warning ? { headline: warning, figures, notes, code: PINNING } : undefined;
  const unpinned = largestLoss(found, 'unpinned', apart);
  const isNoisy = (figures[0].high ?? Infinity) > MAX_TIE_RATIO;
  const pinned = largestLoss(found, apart, 'unpinned');
  const tie = isNoisy
    ? 'this run is too noisy to tell whether pinning helps'
    : 'pinning gains nothing significant here';
  const headline = unpinned
    ? `Leave threads unpinned unless each can have its own core: without pinning, ${unpinned}`
    : `Leave threads unpinned: ${pinned ? `with pinning, ${pinned}` : tie}`;
  return { headline, figures, notes: [warning && `${warning}.`, ...notes], code: PINNING };
}

/** `a round trip takes 750x as long`; nothing where no workload is clearly slower at `place`. */
function largestLoss(found: Findings, place: Place, than: Place): string | undefined {
  const [worst] = WORKLOADS.flatMap((workload) => {
    const [fast, slow] = [than, place].map((one) => pick(found, { ...workload, ...at('', one) }));
    const loss = clearGain(found, fast, slow);
    return loss ? { name: workload.name, loss } : [];
  }).sort((a, b) => b.loss.estimate - a.loss.estimate);
  return worst && `${worst.name} takes ${statedValue(worst.loss)} as long`;
}
