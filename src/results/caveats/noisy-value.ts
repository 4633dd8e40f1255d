import { CI } from '../../io/quantity.ts';
import type { LabResult } from '../format/schema.ts';
import { intervalScope } from '../text/interval-scope.ts';

/** Tables mark a value with `~` if the ends of its confidence interval are further apart than this factor. */
const MAX_QUIET_SPAN = 2;

export const NOISY_MARK = '~';
export const NOISY_NOTE = `${NOISY_MARK} marks a noisy value.`;

export function hasWideInterval({ low, high }: { readonly low: number | null; readonly high: number | null }): boolean {
  return low !== null && high !== null && high > MAX_QUIET_SPAN * low;
}

export function noisyNote({ cells }: LabResult): string {
  return `${NOISY_MARK} marks a noisy value, whose ${CI} ${intervalScope(cells)} spans over ${MAX_QUIET_SPAN}x.`;
}
