/** What a lab says about its curve: which strategies lose throughput, and what changes at a boundary of the machine. */

import type { AnySubject } from '../../contract.ts';
import { listed } from '../../io/counted.ts';
import { percent, shortTimes } from '../../io/quantity.ts';
import { isClearGain, minNamedRatio } from '../../results/values/contest.ts';
import { beyondLandmark } from '../../results/values/thread-landmarks.ts';
import {
  type Curve,
  curvesOf,
  onsetOf,
  rangeText,
  type Step,
  stepFinding,
  stepOf,
  trendOver,
  wholeSteps,
} from './curve-steps.ts';
import type { Findings } from './findings.ts';
import type { QuestionSpec, TableSpec } from './overview.ts';

export interface ThroughputSpec {
  readonly table: TableSpec;
  /** The thread count with which the others are compared, or the next one that the run has. */
  readonly fromThreads: number;
  /** The strategy that loses most is contrasted with the best of these, or else with the best of all. */
  isFairRival?(subject: AnySubject): boolean;
  /** Returns why the first loses more than the second, if the run supports that. */
  causeOf(worst: Step, rival: Step, found: Findings): string | undefined;
  /** Says what these strategies pay for not losing throughput, as a clause after "but". */
  priceOf?(keepers: readonly Step[], found: Findings): string | undefined;
}

/** A curve bends if its speed is below the trend of the step before by this factor. */
const MIN_BEND = 1.5;
/** A larger loss would be printed as 100 %. */
const MAX_PRINTED_LOSS = 0.99;

/** Says which strategies lose throughput and from how many threads on, and which keep or gain it. */
export function throughputFinding(spec: ThroughputSpec): QuestionSpec {
  const stepsIn = (found: Findings): Step[] => wholeSteps(found, curvesOf(found, spec.table, spec.fromThreads));
  const choose = (found: Findings): Step | undefined => {
    const steps = stepsIn(found);
    return steps.find((step) => trendOver(found, step) === 'falls') ?? steps.at(0);
  };
  return stepFinding(spec.table, choose, (worst, found) => {
    const others = stepsIn(found).filter(({ curve }) => curve.name !== worst.curve.name);
    const { falls = [], holds = [], grows = [] } = Object.groupBy([worst, ...others], (step) => trendOver(found, step));
    const price = spec.priceOf?.([...holds, ...grows], found);
    const keepers = keepersText(holds, grows, price);
    if (falls.length === 0)
      return {
        sentence: `${rangeText(worst)}, no strategy clearly loses throughput`,
        remarks: [keepers],
      };

    const minRivalSpeedup = Math.max(minNamedRatio(worst.to.cell) * worst.speedup.estimate, 1 - MAX_PRINTED_LOSS);
    const better = others.filter(
      (step) => trendOver(found, step) !== 'unclear' && step.speedup.estimate > minRivalSpeedup,
    );
    const rival = better.findLast(({ to }) => spec.isFairRival?.(found.subject(to))) ?? better.at(-1);
    const contrast = rival ? `, but ${rivalClause(found, rival)}` : '';
    const isOnlyRival = holds.length + grows.length === 1 && rival !== undefined && !falls.includes(rival);
    return {
      sentence: `${rangeText(worst)}, ${worst.curve.name} loses ${lossText(worst)} of its throughput${contrast}`,
      remarks: [onsetText(found, falls), isOnlyRival && price === undefined ? undefined : keepers],
      furtherFigures: rival && [rival.speedup],
      cause: rival && spec.causeOf(worst, rival, found),
    };
  });
}

function rivalClause(found: Findings, rival: Step): string {
  const { name } = rival.curve;
  const trend = trendOver(found, rival);
  if (trend === 'falls') return `${name} only ${lossText(rival)}`;
  return trend === 'holds'
    ? `${name} loses little or none`
    : `that of ${name} grows ${shortTimes(rival.speedup.estimate)}`;
}

function lossText({ speedup }: Step): string {
  const loss = 1 - speedup.estimate;
  return loss > MAX_PRINTED_LOSS ? `over ${percent(MAX_PRINTED_LOSS)}` : percent(loss);
}

function onsetText(found: Findings, falling: readonly Step[]): string | undefined {
  // A curve of two points has no onset besides its end.
  if (falling.length === 1 && falling[0].curve.points.length === 2) return undefined;
  const onsets = Map.groupBy(falling, ({ curve, from, to }) => onsetOf(found, curve, () => from) ?? to.cell.threads);
  const clauses = [...onsets]
    .sort(([a], [b]) => a - b)
    .map(([threads, steps], at) => `at ${threads}${at === 0 ? ' threads' : ''} for ${namesOf(steps)}`);
  if (falling.length === 1) return `The loss first shows at ${[...onsets.keys()][0]} threads`;
  const last = clauses.length > 1 ? `, and ${clauses.pop()}` : '';
  return `The loss first shows ${clauses.join(', ')}${last}`;
}

function keepersText(
  holding: readonly Step[],
  growing: readonly Step[],
  price: string | undefined,
): string | undefined {
  const clauses = [
    holding.length > 0 && `stays about the same for ${namesOf(holding)}`,
    growing.length > 0 && `grows for ${namesOf(growing)}`,
  ].filter(Boolean);
  return clauses.length === 0 ? undefined : `Throughput ${clauses.join(', and ')}${price ? `, but ${price}` : ''}`;
}

function namesOf(steps: readonly Step[]): string {
  return listed(steps.map(({ curve }) => curve.name));
}

/** A step that begins at a boundary of the machine, and by what factor it falls short of the trend before it. */
interface Bend extends Step {
  readonly before: Step;
  readonly shortfall: number;
}

/** Names the sharpest bend of any curve at a boundary of the machine. A curve that only continues its trend has none. */
export function boundaryFinding(table: TableSpec): QuestionSpec {
  const bendsIn = (found: Findings): Bend[] =>
    curvesOf(found, table)
      .flatMap((curve) => bendsOf(found, curve))
      .sort((a, b) => b.shortfall - a.shortfall);
  return stepFinding(
    table,
    (found) => bendsIn(found).at(0),
    (_, found) => {
      const [sharpest, ...others] = bendsIn(found);
      const alike = others.filter(({ from }) => from.cell.threads === sharpest.from.cell.threads);
      const place = beyondLandmark(sharpest.from.cell, found.record);
      const isTime = table.curve?.quantity === 'time';
      return {
        sentence: `${rangeText(sharpest)}, which ${place}, ${isTime ? timeChange(sharpest) : throughputChange(found, sharpest)}`,
        remarks: [alike.length > 0 ? `The curve also bends there for ${namesOf(alike)}` : undefined],
      };
    },
  );
}

function bendsOf(found: Findings, curve: Curve): Bend[] {
  return curve.points.flatMap(({ cell }, at): Bend[] => {
    if (at === 0 || beyondLandmark(cell, found.record) === undefined) return [];
    const [before] = stepOf(found, curve, at - 1, at);
    const [step] = stepOf(found, curve, at, at + 1);
    if (!before || !step || before.speedup.low === null || step.speedup.high === null) return [];
    // The two steps may multiply the threads by different factors.
    const exponent = Math.log(widthOf(step)) / Math.log(widthOf(before));
    const shortfall = before.speedup.estimate ** exponent / step.speedup.estimate;
    const low = before.speedup.low ** exponent / step.speedup.high;
    const isClear = isClearGain(found.record, { ...step.speedup, estimate: shortfall, low, high: null });
    return isClear && shortfall >= MIN_BEND ? [{ ...step, before, shortfall }] : [];
  });
}

function widthOf({ from, to }: Step): number {
  return to.cell.threads / from.cell.threads;
}

function timeChange({ curve, speedup }: Bend): string {
  return `the time of ${curve.name} grows ${shortTimes(1 / speedup.estimate)}`;
}

function throughputChange(found: Findings, bend: Bend): string {
  const { curve, speedup } = bend;
  if (trendOver(found, bend) === 'grows')
    return `the throughput of ${curve.name} grows only ${shortTimes(speedup.estimate)}`;
  const isLoss = speedup.estimate < 1 / minNamedRatio(bend.to.cell);
  return isLoss ? `${curve.name} loses ${lossText(bend)} of its throughput` : `${curve.name} gains little or nothing`;
}
