/** What a confidence interval covers. That of one run leaves out the variation between runs, which is often larger. */
import { CI, formatInterval, shortTimes, twoDigits } from '../../io/quantity.ts';
import { isSimulated } from '../caveats/model-error.ts';
import type { Cell, Finding, LabResult } from '../format/schema.ts';
import { isSeries } from '../format/series-trial.ts';
import { outcomeOf } from '../values/outcome.ts';
import { statedValue } from './figure-text.ts';
import { findingText, restsOnTable, withAside } from './finding-text.ts';
import { isLargeRatio } from './large-ratio.ts';

export function intervalScope(cells: readonly Cell[]): string {
  return cells.some(isSeries) ? 'across these runs' : 'within this run';
}

/** Returns `95 % CI 32x–44x within this run`, or an empty string if the finding needs no interval. */
export function findingInterval(finding: Finding, record: LabResult): string {
  const interval = ratioInterval(finding, record);
  if (interval === '' || finding.figure === undefined) return '';
  // The interval follows the remarks, which are about other comparisons.
  const label = finding.figure.label ?? (finding.remarks && `the ratio of ${statedValue(finding.figure)}`);
  const ratio = label === undefined ? '' : `, for ${label}`;
  return `${interval} ${intervalScope(record.cells)}${ratio}`;
}

/** Returns a finding's text with the interval directly after the ratio, or after all ratios if a label tells it from them. */
export function textWithInterval(finding: Finding, record: LabResult): string {
  const label = finding.figure?.label;
  const interval = ratioInterval(finding, record, label === undefined ? CI : `${CI} is`);
  if (interval === '') return findingText(finding);
  if (label !== undefined) return `${findingText(finding)} For ${label}, the ${interval}.`;
  return findingText({ ...finding, sentence: withAside(finding.sentence, interval) });
}

/** A simulation has no interval, since its error is the model's. A section's takeaway may state any of its figures. */
function ratioInterval(finding: Finding, record: LabResult, label: string = CI): string {
  if (!restsOnTable(finding) || isSimulated(record)) return '';
  const { figure } = finding;
  const { low, high, unit } = figure;
  if (isLargeRatio(figure)) return '';
  if (unit !== 'x' || low === null || high === null || twoDigits(low) === twoDigits(high)) return '';
  // The words for an undecided ratio include its interval.
  if (outcomeOf(record, figure).kind === 'undecided') return '';
  return formatInterval({ low, high }, { format: shortTimes, label });
}
