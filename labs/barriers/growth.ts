/** How a barrier's cost grows with the number of threads, held against the two laws where they are furthest apart. */
import {
  type Backend,
  type BarrierSpec,
  type Bounds,
  COST,
  type Figure,
  type Findings,
  isOnOneKind,
} from '../../src/lab.ts';
import { type Growth, whereLawsDiffer } from './laws.ts';

const BACKENDS: readonly Backend[] = ['wasm', 'js'];

type BoundsOf = (growth: Growth, floor: number) => Bounds;

/** From the fewer to the more threads, each with a CPU of the same kind, in every barrier that fits. */
export function growthOf(found: Findings, fits: (barrier: BarrierSpec) => boolean, bounds: BoundsOf): Figure[] {
  return BACKENDS.flatMap((backend) => {
    const rows = found
      .rows<BarrierSpec>('episodes', backend, fits)
      .filter(({ cell }) => cell.threads <= found.cpus && isOnOneKind(cell, found.record));
    return [...Map.groupBy(rows, ({ cell }) => cell.subject).values()].flatMap((curve) => {
      const growth = whereLawsDiffer(curve.map(({ cell }) => cell.threads));
      if (growth === null) return [];
      const [few, many] = [growth.from, growth.to].map((count) => curve.find(({ cell }) => cell.threads === count));
      return found.figure(many, few, { required: bounds(growth, found.floor) }, COST);
    });
  });
}
