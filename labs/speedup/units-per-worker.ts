/** Jobs of 100 units per worker, compared with the fastest division of the same work. */
import type { Backend, DispatchSpec } from '../../src/contract.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import type { Cell, Figure } from '../../src/results/format/schema.ts';

const BACKENDS: readonly Backend[] = ['wasm', 'js'];
const UNITS_PER_WORKER = 100;
/** At most 10 % longer. */
const NEAR = 1 / 1.1;

export function againstBest(found: Findings, section: string, subjects: (dispatch: DispatchSpec) => boolean): Figure[] {
  for (const backend of BACKENDS) {
    const rows = found.rows<DispatchSpec>(section, backend, subjects);
    const [best] = rows;
    const figures = rows
      .filter(({ cell }) => cell.params.units === UNITS_PER_WORKER * cell.threads)
      .flatMap((row) =>
        row === best
          ? [{ cells: [row.cell.id], ...itself(row.cell) }]
          : found.figure(row, best, { label: labelOf(best.cell), required: { above: NEAR } }),
      );
    if (figures.length > 0) return figures;
  }
  return [];
}

function labelOf({ subject, params, threads }: Cell): string {
  return `speed of ${subject} with ${UNITS_PER_WORKER} units per worker / with the best number (${params.units / threads} per worker)`;
}

/** The best division is as fast as itself. */
function itself(best: Cell): Omit<Figure, 'cells'> {
  const exact = { estimate: 1, low: 1, high: 1 };
  return {
    label: labelOf(best),
    quantity: 'speed',
    unit: 'x',
    ...exact,
    required: { above: NEAR },
  };
}
