/** The findings about a user's rows that have no result. */
import type { Cell, Finding } from '../../../results/format/schema.ts';
import { paramText } from '../../../results/text/param-text.ts';
import { subjectName } from '../../../results/text/subject-name.ts';
import { failureOf } from '../../../results/values/value.ts';
import { askedRows } from '../../plan/experiment.ts';
import type { Experiment } from '../../spec.ts';
import type { Findings } from '../findings.ts';

export const FAILED_CASES = 'failed-cases';

/** Returns whether the case threw, hung or violated an invariant. */
export function isFaulty({ error, checks }: Cell): boolean {
  return error !== undefined || !checks.invariantsHeld;
}

export function failureFindings({ record }: Findings, experiment: Experiment): Finding[] {
  // An added row has also failed if most of its trials finished no operation.
  const hasFailed = (cell: Cell): boolean =>
    isFaulty(cell) || (record.complete && experiment.added.includes(cell.subject) && failureOf(cell) !== null);

  return askedRows(experiment).flatMap((subject) => {
    const cases = record.cells.filter((cell) => cell.subject === subject);
    const failed = cases.filter(hasFailed);
    const first = failed.find(isFaulty) ?? failed.at(0);
    if (first === undefined) return [];
    const count = failed.length;
    const extent = count > 1 ? ` in ${count} of ${cases.length} cases, first` : '';
    const reason = failureOf(first)?.replace(/\.$/, '');
    return {
      sentence: `${subjectName(subject)} failed${extent} with ${paramText('threads', first.threads)}: ${reason}.`,
      figure: { cells: [first.id], quantity: FAILED_CASES, unit: '', estimate: count, low: count, high: count },
      table: 0,
    };
  });
}
