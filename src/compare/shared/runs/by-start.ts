import type { LabResult } from '../../../results/format/schema.ts';

type Started = Pick<LabResult, 'startedAt'>;

/** Sorts the oldest run first. The texts do not sort by time once another program has written them with an offset. */
export function byStart(a: Started, b: Started): number {
  return Date.parse(a.startedAt) - Date.parse(b.startedAt);
}
