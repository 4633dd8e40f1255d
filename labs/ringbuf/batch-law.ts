/** Does the cost of an item follow a + b/k? Each batch size is held against the curve that fits all of them best. */
import type { Backend, RingSpec } from '../../src/contract.ts';
import type { ClaimSpec } from '../../src/lab/claims.ts';
import type { Findings } from '../../src/lab/findings.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { fitLine } from '../../src/results/inverse-law.ts';
import { costBounds } from '../../src/results/series.ts';

/** Fewer points than this always lie near some curve. */
const FEWEST_POINTS = 4;
/** How far a point may lie from the curve, as a factor. */
const NEAR = 1.25;

export function batchLaw(backend: Backend, subjects: (ring: RingSpec) => boolean): ClaimSpec<RingSpec> {
  return {
    id: `batch-law-${backend}`,
    title: `In ${backend === 'js' ? 'JavaScript' : 'WebAssembly'}, the cost per item follows a + b/k`,
    law: 'time per item = a + b/k, with a for making, copying or checking an item and b for the call and the publish',
    ...(backend === 'js' && { notModelled: 'JavaScript' }),
    holds: (found) => pointsOf(found, backend, subjects),
  };
}

function pointsOf(found: Findings, backend: Backend, subjects: (ring: RingSpec) => boolean): Figure[] {
  // Batches of the ring's whole capacity make the two sides take turns: another regime, outside the law.
  const rows = found.rows<RingSpec>(
    'batching',
    backend,
    (ring, { x, cell, values }) => subjects(ring) && (x ?? 0) * 2 <= cell.params.capacitySlots && !values.includes(0),
  );
  const points = rows.map(({ cell, x }) => ({ cell, x: x ?? 1 }));
  const fit = rows.length < FEWEST_POINTS ? null : fitLine(points, found.resampling);
  if (fit === null) return [];
  return rows.map((row, at) => {
    const { k, observed, predicted } = fit.residuals[at];
    const [low, high] = costBounds({ ...row, perOpNs: observed });
    return {
      cells: [row.cell.id],
      label: `measured / curve at k = ${k}`,
      ...{ quantity: 'cost', unit: 'x', estimate: observed / predicted, low: low / predicted, high: high / predicted },
      required: { above: 1 / NEAR, below: NEAR },
    };
  });
}
