/** What a run says about its table of near and far. */
import type { Selector } from '../../src/lab/conclude/overview.ts';
import {
  COST,
  type Compared,
  type Figure,
  type Filter,
  type Findings,
  outcomeClause,
  outcomeOf,
  pick,
  type QuestionSpec,
  type TakeawaySpec,
} from '../../src/lab.ts';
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
    answer: ({ statement }, found) => ({ ...statement(farAndNear(found, way)), cause }),
  };
}

export function farOverNear(way: Way): TakeawaySpec {
  return {
    figures: (found) => distanceRatio(found, way),
    sentence: ([ratio], found) =>
      [outcomeClause(outcomeOf(found.record, ratio), farAndNear(found, way)), modelErrorOf(found, way)]
        .filter(Boolean)
        .join('. '),
  };
}

export function distanceRatio(found: Findings, { section, subject }: Way): Figure[] {
  const [near, far] = [NEAR, FAR].map((side) => pick(found, { ...side, section, subject, backend: backendOf(found) }));
  return near ? found.figure(far, near, {}, COST) : [];
}

function farAndNear(found: Findings, { operation }: Way): Compared {
  return { subject: operation, where: `between ${BOUNDARY_NAMES[farBoundary(found) ?? 'numa']}s`, than: 'within one' };
}
