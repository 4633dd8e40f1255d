/** A measured curve beside the law that predicts it and that of the solution. */

import { significant } from '../io/quantity.ts';
import { linearAxis, logAxis } from '../report/charts/axis.ts';
import { chartOptions } from '../report/charts/options.ts';
import type { ViewResult } from '../report/charts/view.ts';
import type { Source } from '../results/values/shown-figure.ts';
import { busyWarning } from './busy-machine.ts';
import type { Axis } from './exercise.ts';

/** What a `LawChart` has measured, as plain data. */
export interface LawCurves {
  /** The question that it answers. */
  readonly title: string;
  readonly x: Axis;
  readonly y: Axis;
  /** The law in words: "1 / (1 - p)²". */
  readonly law: string;
  /** The labels of the other curves. */
  readonly beside?: readonly string[];
  /** Real threads were timed. The other charts show what the simulated network or a model has counted. */
  readonly isTimed?: true;
  /** The share of the CPUs that other programs used meanwhile; absent: it does not matter. */
  readonly otherLoadPct?: number;
  /** By ascending x. */
  readonly points: readonly LawPoint[];
}

export interface LawPoint {
  readonly x: number;
  /** What the law predicts. */
  readonly law: number;
  /** Measured with the solution, if there is one. */
  readonly reference?: number;
  /** Measured with the learner's program. */
  readonly own: number;
  readonly beside?: readonly number[];
}

/** What stands first is drawn on top. */
const SERIES = [
  { of: 'own', colour: 'var(--series-1)', dash: [], shape: 'circle' },
  { of: 'reference', colour: 'var(--series-7)', dash: [2, 3], shape: 'rectRot' },
  { of: 'law', colour: 'var(--series-2)', dash: [6, 3], shape: 'line' },
] as const;

const OTHER_SHAPES = ['triangle', 'rect', 'crossRot', 'star'];
/** A curve within this share of one on top of it is drawn wider, so that both are visible. */
const OVERLAP = 0.02;

export function lawSource({ isTimed }: LawCurves): Source {
  return isTimed ? 'measured' : 'simulated';
}

export function lawView(curves: LawCurves): ViewResult {
  const { x, y, law, beside = [], points } = inMillions(curves);
  const names = { own: 'yours', reference: 'solution', law: `law: ${law}` };
  const present = SERIES.filter(({ of }) => points[0][of] !== undefined);
  const series = [
    ...present.map((one) => ({ ...one, name: names[one.of] })),
    ...beside.map((name, nth) => ({
      ...{ of: 'beside', name, dash: [] },
      ...{ colour: `var(--series-${3 + (nth % 4)})`, shape: OTHER_SHAPES[nth % 4] },
    })),
  ];
  const heightsAt = (point: LawPoint): number[] => [
    ...present.flatMap(({ of }) => point[of] ?? []),
    ...(point.beside ?? []),
  ];
  const last = points[points.length - 1];
  const isCovered = (nth: number): boolean =>
    series
      .slice(0, nth)
      .some(
        ({ of }, above) =>
          of !== 'law' && points.map(heightsAt).every((ys) => Math.abs(ys[nth] - ys[above]) <= OVERLAP * ys[above]),
      );
  const datasets = series.map(({ of, name, colour, dash, shape }, nth) => ({
    type: 'line',
    label: name,
    data: points.map((point) => ({
      x: point.x,
      y: heightsAt(point)[nth],
      ...(of !== 'law' && {
        text: `${name}: ${significant(heightsAt(point)[nth])} ${y.label} at ${point.x} ${x.label}`,
      }),
    })),
    ...{ borderColor: colour, backgroundColor: colour, borderWidth: 1.5, borderDash: dash, pointStyle: shape },
    ...(of === 'law' && { cubicInterpolationMode: 'monotone' }),
    ...(of === 'beside' && isCovered(nth) && { borderWidth: 7, pointRadius: 6 }),
  }));
  const warning = busyWarning(curves.otherLoadPct ?? null);
  const busy = warning ? ` ${warning}` : '';
  const solution = last.reference === undefined ? '' : ` Solution: ${significant(last.reference)}.`;
  const across = points.map((point) => point.x);
  const marks = across.map((value) => ({ value, label: String(value) }));
  return {
    sentence: `Yours: ${significant(last.own)} ${y.label} at ${last.x.toLocaleString('en')} ${x.label}.${solution} Law: ${significant(last.law)}.${busy}`,
    chart: {
      type: 'scatterWithErrorBars',
      heightPx: 380,
      data: { datasets },
      options: chartOptions({ ...axisOf(x, across), marks }, axisOf(y, points.flatMap(heightsAt)), {}, true),
    },
    table: {
      head: [x.label, ...series.map(({ name }) => name)],
      rows: points.map((point) => [String(point.x), ...heightsAt(point).map(significant)]),
    },
  };
}

/** If there are many. */
function inMillions(curves: LawCurves): LawCurves {
  const { y, points } = curves;
  if (points.every(({ own, reference = 0, law }) => Math.max(own, reference, law) < 1e7)) return curves;
  const scaled = points.map(({ x, law, reference, own, beside }) => ({
    x,
    law: law / 1e6,
    own: own / 1e6,
    ...(reference !== undefined && { reference: reference / 1e6 }),
    ...(beside && { beside: beside.map((height) => height / 1e6) }),
  }));
  return { ...curves, y: { ...y, label: `million ${y.label}` }, points: scaled };
}

function axisOf({ label: title, isLogarithmic }: Axis, values: readonly number[]): Record<string, unknown> {
  const largest = Math.max(...values);
  return isLogarithmic ? logAxis(Math.min(...values), largest, { title }) : linearAxis(1.05 * largest, { title });
}
