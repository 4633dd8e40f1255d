/** Which ways to divide the work keep up as the threads grow. */
import { type Curve, curvesOf, onsetOf } from '../../src/lab/conclude/curve-steps.ts';
import { asPhrase } from '../../src/lab/conclude/workload-name.ts';
import { type Findings, listed, type Statement, type Verdict } from '../../src/lab.ts';
import { isWithinTie } from '../../src/results/values/contest.ts';
import { speedupText, wholeSpeedup } from './limits.ts';
import { CURVE, INDEX } from './tables.ts';

/** States the speedup of the shared index, and how the other curves compare with it. */
export function speedupAlongCurve(verdict: Verdict, found: Findings): Statement {
  const statement = wholeSpeedup(verdict, found);
  const curves = curvesOf(found, CURVE);
  const index = curves.find(({ points }) => points[0].cell.subject === INDEX);
  if (index === undefined) return statement;

  const last = index.points.length - 1;
  const isClose = ({ points }: Curve): boolean => {
    const ratio = Number(points[last].perOpNs) / Number(index.points[last].perOpNs);
    return isWithinTie(ratio);
  };
  const others = curves.filter((curve) => curve !== index);
  const close = others.filter(isClose).map(({ name }) => name);
  const behind = others.flatMap((curve) => {
    const threads = onsetOf(found, curve, (at) => index.points[at]);
    if (threads === undefined) return [];
    return `With ${threads} or more threads, ${curve.name} falls behind, and it ends at ${speedupText(found, curve.points[last])}`;
  });
  const { sentence, cause } = statement;
  return {
    ...statement,
    sentence: `With ${INDEX}, ${asPhrase(sentence)}`,
    remarks: [close.length > 0 ? `The result is about the same with ${listed(close)}` : undefined, ...behind],
    // The cause must not seem to be about a curve that falls behind.
    cause: cause && behind.length > 0 ? `For ${INDEX}, ${asPhrase(cause)}` : cause,
  };
}
