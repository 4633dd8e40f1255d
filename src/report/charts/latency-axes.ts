/** The axes of the latency ladder: one from a nanosecond to a second, and a margin with a figure for each row. */

import { duration } from '../../io/quantity.ts';
import { logAxis, rowAxis, TIME } from './axis.ts';

type Json = Record<string, unknown>;

export interface MarginMark {
  /** Number of the row; half a number lies between two rows. */
  readonly value: number;
  readonly label: string;
  readonly quiet: boolean;
}

const NANOSECOND = 1;
const SECOND_NS = 1e9;

/** The same for every machine, so that pictures compare; wider only where a value lies outside. */
export function latencyAxis(
  values: readonly number[],
  title: string | string[] = ['per operation', '× the row above'],
): Json {
  const first = Math.floor(Math.log10(Math.min(NANOSECOND, ...values)));
  const last = Math.ceil(Math.log10(Math.max(SECOND_NS, ...values)));
  const marks = Array.from({ length: last - first + 1 }, (_, step) => {
    const value = 10 ** (first + step);
    return { value, label: duration(value).replace(/\.0+(?= )/, '') };
  });
  const [min, max] = [10 ** first, 10 ** last];
  return { ...logAxis(min, max, { title, measure: TIME }), min, max, marks };
}

/** On the right of the chart, beside its rows. */
export function marginAxis({ rows, marks }: { readonly rows: number; readonly marks: readonly MarginMark[] }): Json {
  const axis = rowAxis(Array.from({ length: rows }, String));
  return { ...axis, axis: 'y', position: 'right', marks, grid: { display: false } };
}
