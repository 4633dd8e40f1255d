import type { Findings } from '../../src/lab/conclude/findings.ts';
import { unpaired } from '../../src/lab/conclude/quantities.ts';
import { type Cell, listed, percent, type Quantity, statedValue } from '../../src/lab.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { type BatchCost, batchLines, hasKnee, KNEE_SHARE } from '../../src/results/values/batch-costs.ts';
import { costBounds } from '../../src/results/values/series.ts';
import type { Interval } from '../../src/stats/interval.ts';

/** The sections, in the order in which sentences name them. */
export const STEPS = ['publishes', 'flushes', 'locks', 'barriers'] as const;

/** Fewer points than this always lie near some curve. */
const FEWEST_POINTS = 4;
/** How far points may typically lie from the curve, as a part of it. */
const NEAR = 0.25;

/** Of what batching can save. */
const MOST = 0.5;

/** One for each kind of step, in JavaScript where that was measured; none where one is missing. */
function costsOf({ record }: Findings): readonly BatchCost[] {
  const known = batchLines(record).filter(hasKnee);
  const costs = STEPS.flatMap((id) => known.find(({ section }) => section.id === id) ?? []);
  return costs.length === STEPS.length ? costs : [];
}

/** Returns the fit of the curve on which a case lies. */
export function costAt({ record }: Pick<Findings, 'record'>, { id }: Cell): BatchCost | undefined {
  return batchLines(record)
    .filter(hasKnee)
    .find((cost) => cellsOf(cost).includes(id));
}

export const KNEE_WORK: Quantity = kneeQuantity('work', 'ns', ({ workNs }) => workNs);
export const KNEE_UNITS: Quantity = kneeQuantity('knee', '', ({ knee }) => knee);

function kneeQuantity(id: string, unit: string, intervalOf: (cost: BatchCost) => Interval): Quantity {
  return {
    id,
    unit,
    measure(found, row, than) {
      const [own, other] = [costAt(found, row.cell), than && costAt(found, than.cell)];
      if (own === undefined) return null;
      return than ? unpaired(intervalOf(own), other ? intervalOf(other) : null) : intervalOf(own);
    },
  };
}

/** Where the measurements contradict the fit: beyond the knee, larger batches gain more than it allows. */
function excessGain(found: Findings, { series, knee }: BatchCost): Figure[] {
  const beyond = series.rows.filter(({ x }) => x >= knee.estimate);
  const gain = beyond.length > 1 ? found.figure(beyond.at(-1), beyond[0]) : [];
  return gain.filter(({ low }) => low !== null && low > 1 + KNEE_SHARE);
}

/** A figure that rests on the knee, marked if the measurements put the knee higher. */
function kneeFigure(found: Findings, cost: BatchCost, interval: Interval, quantity: string, unit: string): Figure {
  const figure = figureOf(cost, interval, quantity, unit);
  return excessGain(found, cost).length > 0 ? { ...figure, label: `${cost.name} (underestimated by the fit)` } : figure;
}

export function workPerStep(found: Findings): Figure[] {
  return costsOf(found).map((cost) => kneeFigure(found, cost, cost.workNs, 'work', 'ns'));
}

export function workSentence(figures: readonly Figure[]): string {
  const amounts = figures.map((figure) => `${statedValue(figure)} in “${figure.label}”`);
  return `By the fit, synchronization adds under ${percent(KNEE_SHARE)} once a batch’s work takes ${listed(amounts)}`;
}

/** Which part of what the largest batch saves is saved by the largest measured batch up to the knee, or else by the smallest. */
export function savedAtTheKnees(found: Findings): Figure[] {
  return costsOf(found).flatMap((cost) => {
    const { rows } = cost.series;
    const [single, most] = [rows[0], rows[rows.length - 1]];
    const near = rows.slice(1).findLast(({ x }) => x <= cost.knee.estimate) ?? rows[1];
    if (near === most) return [];
    const [each, atKnee, least] = [single, near, most].map(costBounds);
    const part = (one: number, knee: number, best: number) => Math.min(1, (one - knee) / (one - best));
    const estimate = part(single.perOpNs, near.perOpNs, most.perOpNs);
    const [low, high] = [part(each[0], atKnee[1], least[0]), part(each[1], atKnee[0], least[1])];
    if (![estimate, low, high].every(Number.isFinite)) return []; // the largest batch saves nothing
    return [
      {
        cells: [single, near, most].map(({ cell }) => cell.id),
        label: `${cost.name}, saved with ${near.x}`,
        quantity: 'saved',
        unit: 'share',
        estimate,
        low,
        high,
        required: { above: MOST },
      },
    ];
  });
}

export function nearTheLaw(found: Findings): Figure[] {
  return costsOf(found)
    .filter(({ series }) => series.rows.length >= FEWEST_POINTS)
    .map((cost) => ({
      ...figureOf(cost, cost.fit.distance, 'distance', 'share'),
      label: `${cost.name}, median distance from the curve`,
      required: { below: NEAR },
    }));
}

/** Compares `b`, not the knees: a knee that the fit underestimates would exaggerate the ratio. */
export function barrierOverRing(found: Findings): Figure[] {
  const costs = costsOf(found);
  if (costs.length === 0) return [];
  const [ring, barrier] = [costs[0], costs[costs.length - 1]];
  return [
    {
      cells: [ring, barrier].flatMap(cellsOf),
      label: 'fitted cost (b) of a barrier / of a publish',
      quantity: 'work',
      unit: 'x',
      estimate: barrier.workNs.estimate / ring.workNs.estimate,
      low: barrier.workNs.low / ring.workNs.high,
      high: barrier.workNs.high / ring.workNs.low,
      required: { above: 1 },
    },
  ];
}

function cellsOf({ series }: BatchCost): string[] {
  return series.rows.map(({ cell }) => cell.id);
}

function figureOf(cost: BatchCost, interval: Interval, quantity: string, unit: string): Figure {
  return { cells: cellsOf(cost), label: cost.name, quantity, unit, ...interval };
}
