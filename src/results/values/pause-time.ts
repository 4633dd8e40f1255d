/** How long a pause took in a run. Backoffs and spin limits are counts of pauses. */
import type { Backend } from '../../contract.ts';
import type { Cell, LabResult } from '../format/schema.ts';

export function pauseNsOf({ pauseNs, estimatedPauseNs }: LabResult, backend: Backend): number | undefined {
  return (pauseNs ?? estimatedPauseNs)?.[backend];
}

/** Returns `undefined` if it is unknown, or the cases have different backends. */
export function commonPauseNs(record: LabResult, cells: readonly Cell[]): number | undefined {
  const [backend, ...others] = new Set(cells.map((cell) => cell.backend));
  return backend === undefined || others.length > 0 ? undefined : pauseNsOf(record, backend);
}

/** Returns the smaller of a control's values before and after the run. */
export function fastestControl({ controls }: LabResult, control: string): number | undefined {
  const taken = controls.filter(({ name }) => name === `${control}, before` || name === `${control}, after`);
  return taken.length === 0 ? undefined : Math.min(...taken.map(({ value }) => value));
}
