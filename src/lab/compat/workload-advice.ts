import type { Candidates } from '../conclude/advise.ts';
import type { TakeawaySpec } from '../conclude/claims.ts';
import { MAX_ADVISED_POINTS } from '../conclude/contest-advice.ts';
import { crossoverOf, trendOf } from '../conclude/sweep-takeaways.ts';
import { fastestOf } from '../conclude/takeaways.ts';
import type { SectionSpec } from '../spec.ts';
import { pointsOf, pointText, sweptNames, type Values } from '../workload/values.ts';

/** Replaces the `advice` and `answers` of a section that has got the user's values from `--param`. */
export function withOldFields(custom: SectionSpec, values: Values, candidates: Candidates): SectionSpec {
  const section = { ...custom, takeaways: takeawaysOf(custom, candidates) };
  const { question, takeaways, workload } = section;
  const answers = takeaways.map((takeaway) => ({ ...takeaway, question }));
  if (workload?.takeaways) return { ...section, answers: answers.slice(0, 1), advice: [] };
  // A section that recommends nothing, such as one of single instructions, has no code to print.
  if (section.advice === undefined && workload === undefined) return { ...section, answers, advice: [] };

  const [x, y] = sweptNames(values);
  const points = pointsOf(values);
  const advised = points.length > MAX_ADVISED_POINTS ? [points[0], points[points.length - 1]] : points;
  const advice = advised.map((point) => ({
    ...section.advice?.[0],
    ...candidates,
    threads: undefined,
    params: Object.fromEntries(Object.entries(point).filter(([name]) => name === x || name === y)),
    when: `with ${pointText(point)}`,
  }));
  return { ...section, answers: x === undefined ? [] : answers, advice };
}

function takeawaysOf({ id, x, takeaways = [] }: SectionSpec, candidates: Candidates): readonly TakeawaySpec[] {
  if (takeaways.length > 0) return takeaways;
  const rows = { ...candidates, section: id };
  return x === undefined ? [fastestOf(rows)] : [crossoverOf(rows), trendOf(rows)];
}
