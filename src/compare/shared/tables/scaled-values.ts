/** A comparison holds times per operation; readers see them as the lab's report does, as a rate or a time. */
import { inScale, type Scale, scaleFor, significant, singular, withInterval } from '../../../io/quantity.ts';
import type { Cell } from '../../../results/format/schema.ts';
import type { FigureWithin } from '../schema.ts';

type Metric = Pick<Cell['metric'], 'unit' | 'ops'>;

export function inUnit(time: FigureWithin, { unit }: Metric): FigureWithin {
  if (unit === 'ns') return time;
  const { estimate, low, high } = time;
  return { estimate: 1e9 / estimate, low: high && 1e9 / high, high: low && 1e9 / low };
}

/** One unit for all these times. */
export function scaleOf(times: readonly (FigureWithin | null)[], metric: Metric): Scale {
  return scaleFor(metric, Math.max(0, ...times.map((time) => (time ? inUnit(time, metric).estimate : 0))));
}

/** `274 (268–280)`, for a table whose head has the unit. */
export function scaledText(time: FigureWithin, metric: Metric, scale: Scale): string {
  const value = inUnit(time, metric);
  return withInterval(significant(value.estimate / scale.divisor), value, inScale(scale));
}

/** `M items/s, higher is better`, `ns per handoff, lower is better` */
export function unitText({ unit, ops }: Metric, scale: Scale): string {
  return unit === 'ns' ? `${scale.unit} per ${singular(ops)}, lower is better` : `${scale.unit}, higher is better`;
}
