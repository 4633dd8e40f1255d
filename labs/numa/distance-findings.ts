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
  NEAR,
  ROUND_TRIP,
  type Way,
} from './distance-table.ts';
import { backendOf } from './nodes.ts';

export const DISTANCE_FINDINGS: readonly QuestionSpec[] = [
  question(
    ROUND_TRIP,
    'Distance hurts whatever waits for a reply. Batching shares that wait among many items, and local work avoids it.',
  ),
  question(
    CACHED_STREAM,
    'The items still cross, but in batches of a cache line, and the indices cross only now and then.',
  ),
  question(
    FIFO_LOCK,
    'The lock goes to the next in line, however far away. A NUMA-aware lock serves its own node first.',
  ),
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
    answer: ({ figure }, found) => ({ sentence: ratioSentence(found, way, figure), cause }),
  };
}

export function farOverNear(way: Way): TakeawaySpec {
  return {
    figures: (found) => distanceRatio(found, way),
    sentence: ([ratio], found) => ratioSentence(found, way, ratio),
  };
}

export function distanceRatio(found: Findings, { section, subject }: Way): Figure[] {
  const [near, far] = [NEAR, FAR].map((side) => pick(found, { ...side, section, subject, backend: backendOf(found) }));
  return near ? found.figure(far, near, {}, COST) : [];
}

function ratioSentence(found: Findings, { operation }: Way, ratio: Figure): string {
  const { record } = found;
  const across = `between ${BOUNDARY_NAMES[farBoundary(found) ?? 'numa']}s`;
  const comparison = `${statedValue(ratio)} as long ${across} as within one`;
  if (directionOf(record, ratio) !== 'unclear') return `${operation} takes ${comparison}`;
  const undecided = undecidedOf(ratio, cellsOf(record));
  if (undecided && !undecided.isInverted) return `${operation} took ${comparison}${undecided.caveat}`;
  return `${operation} is not clearly slower ${across} than within one`;
}
