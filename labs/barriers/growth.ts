/** How a barrier's cost grows with the number of threads, held against the two laws where they are furthest apart. */
import type { Backend, BarrierSpec } from '../../src/contract.ts';
import type { Bounds } from '../../src/lab/claims.ts';
import type { Findings } from '../../src/lab/findings.ts';
import { COST } from '../../src/lab/quantities.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { type Growth, whereLawsDiffer } from './laws.ts';

const BACKENDS: readonly Backend[] = ['wasm', 'js'];

type BoundsOf = (growth: Growth, floor: number) => Bounds;

/** From the fewer to the more threads, each with a CPU, in every barrier that fits. */
export function growthOf(found: Findings, fits: (barrier: BarrierSpec) => boolean, bounds: BoundsOf): Figure[] {
  const rows = BACKENDS.flatMap((backend) => found.rows<BarrierSpec>('episodes', backend, fits));
  const growth = whereLawsDiffer(
    [...new Set(rows.map(({ cell }) => cell.threads))].filter((count) => count <= found.cpus),
  );
  if (growth === null) return [];
  return rows
    .filter(({ cell }) => cell.threads === growth.to)
    .flatMap((row) => {
      const { subject, backend } = row.cell;
      const few = rows.find(
        ({ cell }) => cell.threads === growth.from && cell.subject === subject && cell.backend === backend,
      );
      return few ? found.figure(row, few, { required: bounds(growth, found.floor) }, COST) : [];
    });
}
