import type { Params } from '../../contract.ts';
import { paramText } from '../../results/text/param-text.ts';

/** Values by parameter, ascending. At most two parameters have several. */
export type Values = ReadonlyMap<string, readonly number[]>;

/** Every combination of the values. */
export function pointsOf(values: Values): Params[] {
  let points: Params[] = [{}];
  for (const [name, list] of values) points = points.flatMap((point) => list.map((one) => ({ ...point, [name]: one })));
  return points;
}

/** The parameters with several values. */
export function sweptNames(values: Values): string[] {
  return [...values].filter(([, list]) => list.length > 1).map(([name]) => name);
}

/** A case that lacks a parameter, such as another algorithm's tunable, is at each of its values. */
export function isAt(point: Params): (one: { readonly params: Params }) => boolean {
  return ({ params }) => Object.entries(point).every(([name, value]) => (params[name] ?? value) === value);
}

export function pointText(point: Params): string {
  return Object.entries(point)
    .map(([name, value]) => paramText(name, value))
    .join(', ');
}
