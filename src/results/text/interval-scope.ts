/** What a confidence interval covers. That of one run leaves out the variation between runs, which is often larger. */
import { CI, formatInterval, shortTimes, twoDigits } from '../../io/quantity.ts';
import { isSimulated } from '../caveats/model-error.ts';
import type { Cell, Figure, Finding, LabResult } from '../format/schema.ts';
import { isSeries } from '../format/series-trial.ts';

export function intervalScope(cells: readonly Cell[]): string {
  return cells.some(isSeries) ? 'across these runs' : 'within this run';
}

/** Returns `95 % CI 32x–44x within this run` for a ratio. A simulation has none, since its error is the model's. */
function scopedInterval(figure: Figure, record: LabResult): string {
  const interval = ratioInterval(figure, record);
  const ratio = figure.label === undefined ? '' : `, for ${figure.label}`;
  return interval && `${interval} ${intervalScope(record.cells)}${ratio}`;
}

function ratioInterval({ low, high, unit }: Figure, record: LabResult): string {
  if (unit !== 'x' || isSimulated(record) || low === null || high === null || twoDigits(low) === twoDigits(high))
    return '';
  return formatInterval({ low, high }, { format: shortTimes, label: CI });
}

const FIRST_RATIO = 'the first ratio';

/** For a sentence that goes on to another comparison, to which its interval would otherwise seem to belong. */
export function asFirstRatio(figure: Figure): Figure {
  return { ...figure, label: FIRST_RATIO };
}

/** Returns the interval that follows a finding, unless its sentence has it already. */
export function findingInterval({ sentence, figure }: Finding, record: LabResult): string {
  return sentence.includes(CI) ? '' : scopedInterval(figure, record);
}

/** Returns a finding's text with the interval directly after the clause that it belongs to. Caveats may follow that clause. */
export function withInterval(text: string, figure: Figure, record: LabResult): string {
  const interval = text.includes(CI) ? '' : ratioInterval(figure, record);
  if (interval === '') return text;
  const { label } = figure;
  if (label !== undefined && label !== FIRST_RATIO)
    return `${text} For ${label}, the ${interval.replace(CI, `${CI} is`)}.`;
  return text.replace(label === FIRST_RATIO ? /; |\. |\.?$/ : /\. |\.?$/, (stop) => ` (${interval})${stop}`);
}
