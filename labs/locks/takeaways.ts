import type { Findings } from '../../src/lab/conclude/findings.ts';
import { medianOf } from '../../src/lab/conclude/quantities.ts';
import type { SummaryRow } from '../../src/results/values/summary.ts';
import { backsOff } from './subjects.ts';

const CHANGED_HANDS = medianOf('changed-hands', 'share', ({ figures }) => figures?.changedHands ?? Number.NaN);

/** The locks that back off and change hands in fewer than half of their acquisitions, fastest first. */
export function seldomHandedOver(found: Findings): SummaryRow[] {
  const [wasm, js] = (['wasm', 'js'] as const).map((backend) => found.rows('contended', backend, backsOff));
  return (wasm.length > 0 ? wasm : js).filter(
    (row) => (CHANGED_HANDS.measure(found, row, undefined)?.estimate ?? 0) < 0.5,
  );
}
