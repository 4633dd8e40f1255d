/** What the lab says about its curve. */
import {
  curvesOf,
  onsetOf,
  rangeText,
  type Step,
  stepFinding,
  wholeSteps,
} from '../../src/lab/conclude/curve-steps.ts';
import { type BarrierSpec, type Findings, type QuestionSpec, shortTimes } from '../../src/lab.ts';
import { minNamedRatio } from '../../src/results/values/contest.ts';
import { CURVE } from './tables.ts';

/** Contrasts the central barrier with the spinning barrier that is fastest with the most threads. */
export const CURVE_FINDING: QuestionSpec = stepFinding(
  CURVE,
  (found) => {
    const steps = stepsIn(found);
    return steps.find(({ to }) => to.cell.subject === 'central') ?? steps.at(0);
  },
  (central, found) => {
    const [rival] = stepsIn(found)
      .filter(({ curve, to }) => curve.name !== central.curve.name && barrierOf(found, to).waiting === 'spin')
      .sort((a, b) => Number(a.to.perOpNs) - Number(b.to.perOpNs));
    const opening = `${rangeText(central)}, the time per phase ${growthText(central)} with ${central.curve.name}`;
    if (rival === undefined) return { sentence: opening };

    const scalesBetter = rival.speedup.estimate > minNamedRatio(rival.to.cell) * central.speedup.estimate;
    const growth = scalesBetter ? `but ${growthText(rival, 'only ')}` : `and ${growthText(rival)}`;
    const threads = onsetOf(found, central.curve, (at) => rival.curve.points[at]);
    const isExplained = scalesBetter && threads !== undefined && central.to.cell.subject === 'central';
    return {
      sentence: `${opening}, ${growth} with ${rival.curve.name}`,
      remarks: [
        threads === undefined
          ? undefined
          : `With ${threads}${threads < rival.to.cell.threads ? ' or more' : ''} threads, ${rival.curve.name} is the faster of the two`,
      ],
      furtherFigures: [rival.speedup],
      cause: isExplained
        ? `The threads of central take turns at one counter, while those of ${rival.curve.name} send their signals in parallel.`
        : undefined,
    };
  },
);

function stepsIn(found: Findings): Step[] {
  return wholeSteps(found, curvesOf(found, CURVE));
}

function barrierOf(found: Findings, row: Step['to']): BarrierSpec {
  return found.subject(row) as BarrierSpec;
}

function growthText({ to, speedup: { estimate } }: Step, only: string = ''): string {
  const minRatio = minNamedRatio(to.cell);
  if (estimate > minRatio) return `falls ${shortTimes(estimate)}`;
  if (estimate < 1 / minRatio) return `grows ${only}${shortTimes(1 / estimate)}`;
  return to.cell.simulated ? 'does not clearly change' : 'hardly changes';
}
