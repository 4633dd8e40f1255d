/** What a run says about its table of near and far. */
import type { Selector } from '../../src/lab/conclude/overview.ts';
import {
  COST,
  cellsOf,
  type Figure,
  type Filter,
  type Findings,
  pick,
  type QuestionSpec,
  type Statement,
  statedValue,
  type TakeawaySpec,
} from '../../src/lab.ts';
import { undecidedOf } from '../../src/results/text/undecided.ts';
import { directionOf } from '../../src/results/values/contest.ts';
import {
  BOUNDARY_NAMES,
  CACHED_STREAM,
  DISTANCE,
  FAR,
  FIFO_LOCK,
  farBoundary,
  modelErrorOf,
  NEAR,
  ROUND_TRIP,
  type Way,
} from './distance-table.ts';
import { backendOf } from './nodes.ts';

export const DISTANCE_FINDINGS: readonly QuestionSpec[] = [
  question(ROUND_TRIP, 'Each direction waits for a cache line to cross that distance.'),
  question(CACHED_STREAM, 'Cached indices do not keep the cache lines of the items from crossing.'),
  question(FIFO_LOCK, 'The lock goes to the next in line, however far away.'),
];

/** Selects a time of the table, and not the ratio that has the same case. */
export function timeAt(side: Filter, row: Filter): Selector {
  return { ...row, ...side, fits: ({ than }) => than === undefined };
}

function question(way: Way, cause: string): QuestionSpec {
  const { section, subject } = way;
  return {
    table: DISTANCE,
    of: timeAt(FAR, { section, subject }),
    than: timeAt(NEAR, { section, subject }),
    quantity: COST,
    answer: ({ figure }, found) => ({ ...ratioStatement(found, way, figure), cause }),
  };
}

export function farOverNear(way: Way): TakeawaySpec {
  return {
    figures: (found) => distanceRatio(found, way),
    sentence: ([ratio], found) =>
      [ratioStatement(found, way, ratio).sentence, modelErrorOf(found, way)].filter(Boolean).join('. '),
  };
}

export function distanceRatio(found: Findings, { section, subject }: Way): Figure[] {
  const [near, far] = [NEAR, FAR].map((side) => pick(found, { ...side, section, subject, backend: backendOf(found) }));
  return near ? found.figure(far, near, {}, COST) : [];
}

function ratioStatement(found: Findings, { operation }: Way, ratio: Figure): Statement {
  const { record } = found;
  const across = `between ${BOUNDARY_NAMES[farBoundary(found) ?? 'numa']}s`;
  const comparison = `${statedValue(ratio)} as long ${across} as within one`;
  const direction = directionOf(record, ratio);
  if (direction === 'gain') return { sentence: `${operation} takes ${comparison}` };
  if (direction === 'loss') {
    const figure = inverseOf(ratio);
    return { sentence: `${operation} is ${statedValue(figure)} as fast ${across} as within one`, figure };
  }
  const undecided = undecidedOf(ratio, cellsOf(record));
  if (undecided && !undecided.isInverted) return { sentence: `${operation} took ${comparison}${undecided.caveat}` };
  return { sentence: `${operation} is not clearly slower ${across} than within one` };
}

/** Returns the ratio of the same two cases in the other order. */
export function inverseOf(ratio: Figure): Figure {
  const { cells, estimate, low, high } = ratio;
  return { ...ratio, cells: cells.toReversed(), estimate: 1 / estimate, low: high && 1 / high, high: low && 1 / low };
}
