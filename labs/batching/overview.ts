import {
  atValues,
  clearGain,
  type Decision,
  type Findings,
  type OverviewSpec,
  percent,
  pickAll,
  type SummaryRow,
  shortDuration,
  statedValue,
} from '../../src/lab.ts';
import { MAX_TIE_RATIO } from '../../src/results/values/contest.ts';

const STEPS = [
  { section: 'publishes', name: 'push to a ring' },
  { section: 'flushes', name: 'flush of a log' },
  { section: 'locks', name: 'lock acquisition' },
  { section: 'barriers', name: 'barrier' },
];

export const overview: OverviewSpec = {
  tables: [
    { name: 'Time per unit, by batch size', rows: STEPS, columns: atValues('batch', [1, 4, 16, 64, 256, 1024]) },
  ],
  decide,
};

function decide(found: Findings): Decision | undefined {
  const curves = STEPS.map(({ section }) => pickAll(found, { section })).filter(({ length }) => length > 1);
  const batch = Math.max(...curves.map(smallestNearBest));
  const gains = curves.flatMap(
    (rows) =>
      clearGain(
        found,
        rows.find(({ x }) => x === batch),
        rows.find(({ x }) => x === 1),
      ) ?? [],
  );
  if (curves.length === 0) return undefined;
  const [loss] = curves.flatMap(
    (rows) =>
      clearGain(
        found,
        rows.find(({ x }) => x === 1),
        rows.at(-1),
      ) ?? [],
  );
  if (gains.length === 0 && loss)
    return {
      headline: `Do not batch here: a unit then takes up to ${statedValue(loss)} as long`,
      figures: [loss],
      notes: [],
    };
  if (gains.length === 0)
    return {
      headline: 'This run shows no significant gain from batching',
      figures: found.figure(curves[0][0]),
      notes: [],
    };
  const [most] = gains.toSorted((a, b) => b.estimate - a.estimate);
  const hasLarger = curves.every((rows) => rows.some(({ x }) => Number(x) > batch));
  return {
    headline: `Batch short units of work: ${batch} per synchronization are up to ${statedValue(most)} as fast as one`,
    figures: gains,
    notes: [
      hasLarger && `Larger batches gain less than ${percent(MAX_TIE_RATIO - 1)} more.`,
      `A unit here takes about ${shortDuration(Math.min(...curves.map(([best]) => Number(best.perOpNs))))}; longer ones need smaller batches.`,
      'Do not wait for a batch to fill where latency matters.',
    ],
  };
}

/** @param rows - fastest first. */
function smallestNearBest(rows: readonly SummaryRow[]): number {
  const maxNs = MAX_TIE_RATIO * Number(rows[0].perOpNs);
  return Math.min(...rows.filter(({ perOpNs }) => Number(perOpNs) <= maxNs).map(({ x }) => Number(x)));
}
