/** What a confidence interval covers. That of one run leaves out the variation between runs, which is often larger. */
import { CI, formatInterval, shortTimes, twoDigits } from '../../io/quantity.ts';
import { isSimulated } from '../caveats/model-error.ts';
import type { Cell, Figure, Finding, LabResult } from '../format/schema.ts';
import { isSeries } from '../format/series-trial.ts';

export function intervalScope(cells: readonly Cell[]): string {
  return cells.some(isSeries) ? 'across these runs' : 'within this run';
}

/** Returns `95 % CI 32x–44x within this run` for a ratio. A simulation has none, since its error is the model's. */
export function scopedInterval({ low, high, label, unit }: Figure, record: LabResult): string {
  if (unit !== 'x' || isSimulated(record) || low === null || high === null || twoDigits(low) === twoDigits(high))
    return '';
  const ratio = label === undefined ? '' : `, for ${label}`;
  return `${formatInterval({ low, high }, { format: shortTimes, label: CI })} ${intervalScope(record.cells)}${ratio}`;
}

/** For a sentence that goes on to another comparison, to which its interval would otherwise seem to belong. */
export function asFirstRatio(figure: Figure): Figure {
  return { ...figure, label: 'the first ratio' };
}

/** Returns the interval that follows a finding, unless its sentence has it already. */
export function findingInterval({ sentence, figure }: Finding, record: LabResult): string {
  return sentence.includes(CI) ? '' : scopedInterval(figure, record);
}
