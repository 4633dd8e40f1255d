/** The grade of one student for one exercise. */
import type { Stage } from '../parts.ts';

/** Only `passed`, `failed`, `unfinished` and `missing` have a score: the others are not the student's result. */
export type Status =
  | 'passed'
  | 'failed'
  | 'unfinished'
  | 'missing'
  | 'unreadable'
  | 'ambiguous'
  | 'inconclusive'
  | 'error'
  | 'interrupted';

export interface StageGrade extends Stage {
  /** The diagnosis, unless it passed. */
  readonly message: string;
  /** The counterexample as text, if there is one. */
  readonly trace?: string;
}

export interface Attempt {
  readonly status: Status;
  /** Why it did not pass. */
  readonly message: string;
  readonly stages: readonly StageGrade[];
  /** Of its process. `null`: none ran to its end. */
  readonly cpuSeconds: number | null;
}

export interface Grade extends Attempt {
  readonly student: string;
  readonly exercise: string;
  /** Each stage that passed earns an equal share of `maxScore`. */
  readonly score: number | null;
  readonly maxScore: number;
  /** The file that was graded, below the folder of the class. */
  readonly file: string | null;
}

/** @param maxScore - the exercise's points. Default: one for each stage. */
export function scoreOf({ status, stages }: Attempt, maxScore = stages.length): number | null {
  const hasScore = status === 'passed' || status === 'failed' || status === 'unfinished' || status === 'missing';
  return hasScore ? earnedPoints(stages, maxScore) : null;
}

/** The points of the stages that passed. */
function earnedPoints(stages: readonly StageGrade[], maxScore: number): number {
  const shares = stagePoints(stages.length, maxScore);
  return sumOfPoints(shares.filter((_, at) => stages[at].status === 'passed'));
}

/** Equal shares in hundredths of a point, which add up to `maxScore` exactly: 3.33, 3.34 and 3.33. */
export function stagePoints(stages: number, maxScore: number): number[] {
  const hundredthsUpTo = (count: number): number => Math.round((100 * maxScore * count) / stages);
  return Array.from({ length: stages }, (_, at) => (hundredthsUpTo(at + 1) - hundredthsUpTo(at)) / 100);
}

/** Adds hundredths, so that the sum has no floating-point error. */
export function sumOfPoints(points: readonly number[]): number {
  return points.reduce((sum, added) => sum + Math.round(100 * added), 0) / 100;
}

/** `null` if one of them has no score. */
export function totalOf(grades: readonly Grade[]): { readonly score: number | null; readonly maxScore: number } {
  const scores = grades.map(({ score }) => score);
  return {
    score: scores.every((score) => score !== null) ? sumOfPoints(scores) : null,
    maxScore: sumOfPoints(grades.map(({ maxScore }) => maxScore)),
  };
}
