/** The matrix of a latency run: what a handoff costs between the CPUs of each pair, and at each distance. */

import type { Findings } from '../../src/lab/conclude/findings.ts';
import { lacksPinning } from '../../src/lab/plan/placement-needs.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { DISTANCE_NAMES, shownDistance } from '../../src/results/text/cpu-distance.ts';
import { whyNoGroups } from '../../src/results/text/group-text.ts';
import { cpusOf, inferLevels, MIN_CPUS, sharesGroup } from '../../src/results/values/latency-groups.ts';
import { classesOf, type DistanceClass, type Pair, pairsOf } from '../../src/results/values/pair-matrix.ts';
import type { SummaryRow } from '../../src/results/values/summary.ts';
import { median } from '../../src/stats/median.ts';
import { quantile } from '../../src/stats/quantile.ts';

export interface Matrix {
  readonly row: SummaryRow;
  readonly pairs: readonly Pair[];
  /** Nearest first, known distances only. */
  readonly classes: readonly DistanceClass[];
}

/**
 * The distances in which every processor orders its latencies. Within a level there is no fixed order: the efficiency
 * cores of a Core i9-12900K share an L2 cache, and are slower than its cores that share only the L3 cache.
 */
const LEVELS: Readonly<Record<string, readonly (string | null)[]>> = {
  'SMT siblings': [DISTANCE_NAMES['smt-siblings']],
  'shared cache': [DISTANCE_NAMES['same-l2'], DISTANCE_NAMES['same-cluster'], DISTANCE_NAMES['same-l3']],
  'no shared cache': [DISTANCE_NAMES['same-node'], DISTANCE_NAMES['same-package']],
  'other package': [DISTANCE_NAMES['other-package']],
};

const latencies = (pairs: readonly Pair[]): number[] => pairs.map(({ ns }) => ns);

/** Of several methods the one with the lowest median, which the charts use too. */
function matrixOf(found: Findings): Matrix | undefined {
  const places = found.record.machine.topology.places ?? [];
  return found
    .rows('matrix', 'wasm')
    .map((row) => ({ row, pairs: pairsOf(row.cell, places) }))
    .filter(({ pairs }) => pairs.length > 0)
    .map((one) => ({ ...one, classes: classesOf(one.pairs).filter(({ distance }) => distance !== null) }))
    .sort((a, b) => median(latencies(a.pairs)) - median(latencies(b.pairs)))[0];
}

/** The median of some pairs, and their quartiles. */
function medianFigure({ row }: Matrix, label: string, pairs: readonly Pair[]): Figure {
  const [low, estimate, high] = [0.25, 0.5, 0.75].map((p) => quantile(latencies(pairs), p));
  return { cells: [row.cell.id], label, quantity: 'cost', unit: 'ns', estimate, low, high, range: 'quartiles' };
}

/** What a handoff costs at each distance, nearest first; one figure where no distance is known. */
export function distances(found: Findings): Figure[] {
  const matrix = matrixOf(found);
  if (!matrix) return [];
  const classes = matrix.classes.length > 0 ? matrix.classes : classesOf(matrix.pairs);
  return classes.map(({ distance, pairs }) =>
    medianFigure(matrix, shownDistance(distance, found.record.machine.topology) ?? 'unknown distance', pairs),
  );
}

/** The levels that the machine has, nearest first. */
function levels(found: Findings): Figure[] {
  const matrix = matrixOf(found);
  if (!matrix) return [];
  return Object.entries(LEVELS).flatMap(([label, names]) => {
    const pairs = matrix.pairs.filter(({ distance }) => names.includes(distance));
    return pairs.length === 0 ? [] : medianFigure(matrix, label, pairs);
  });
}

/** Each level in terms of the next nearer one. */
export function fartherOverNearer(found: Findings): Figure[] {
  const all = levels(found);
  return all.slice(1).map((far, at) => ({
    ...far,
    label: `${far.label} / ${all[at].label}`,
    unit: 'x',
    estimate: far.estimate / all[at].estimate,
    low: Number(far.low) / Number(all[at].high),
    high: Number(far.high) / Number(all[at].low),
    required: { above: 1 },
  }));
}

/**
 * Groups of CPUs that the latencies show, and that divide pairs at one reported distance. McKenney's perfbook infers a
 * machine's structure in the same way (categorize.sh).
 */
export function hiddenLevels(found: Findings): Figure[] {
  const matrix = matrixOf(found);
  if (!matrix) return [];
  const hidden = inferLevels(matrix.pairs, found.record.machine.topology).filter(({ groups }) => {
    const isWithin = sharesGroup(groups);
    return matrix.classes.some(({ pairs }) => pairs.some(isWithin) && !pairs.every(isWithin));
  }).length;
  const count = { estimate: hidden, low: hidden, high: hidden, required: { below: 1 } };
  return [{ cells: [matrix.row.cell.id], label: 'unreported levels', quantity: 'levels', unit: '', ...count }];
}

/** Without a matrix, only a machine with two CPUs is known to be too small. */
function isTooSmall(found: Findings, count: number, least: number): boolean {
  return matrixOf(found) ? count < least : found.cpus <= 2;
}

export function lacksDistances(found: Findings): string | undefined {
  return lacksPinning(found) ?? (isTooSmall(found, distances(found).length, 2) ? 'CPUs at two distances' : undefined);
}

export function lacksLevels(found: Findings): string | undefined {
  const needs = 'SMT siblings, or cores that share no cache';
  return lacksPinning(found) ?? (isTooSmall(found, levels(found).length, 2) ? needs : undefined);
}

export function lacksGroups(found: Findings): string | undefined {
  const pairs = matrixOf(found)?.pairs ?? [];
  if (lacksPinning(found)) return lacksPinning(found);
  if (isTooSmall(found, cpusOf(pairs).length, MIN_CPUS)) return `${MIN_CPUS} CPUs`;
  return pairs.length > 0 && whyNoGroups(pairs) !== null ? 'more pairs of CPUs: a larger --budget' : undefined;
}
