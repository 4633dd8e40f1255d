/** The recommendation of a run that has not measured the lab's object: the row that wins most of its comparisons. */

import type { Choice, Figure } from '../../results/format/schema.ts';
import { subjectName } from '../../results/text/subject-name.ts';
import { correctedRatio, directionBeyond, directionOf, minGain } from '../../results/values/contest.ts';
import type { SummaryRow } from '../../results/values/summary.ts';
import type { LabSpec } from '../spec.ts';
import { isObject } from '../subject-predicates.ts';
import { type Findings, rowWithId } from './findings.ts';
import { canAdvise } from './interrupted.ts';
import type { Grid } from './overview-grid.ts';
import { entriesOf } from './overview-tables.ts';
import { SPEED } from './quantities.ts';
import { usageOf } from './usage.ts';

/**
 * Returns nothing if no row wins, or if a program cannot or should not import the winner.
 *
 * @param figures - of a sweep, one for each point. Only speedups of one algorithm over another count.
 */
export function contestChoice(
  found: Findings,
  grids: readonly Grid[],
  lab: LabSpec,
  figures: readonly Figure[],
): Choice | undefined {
  const contests = figures.filter((figure) => comparesAlgorithms(found, figure));
  if (!canAdvise(found.record, contests)) return undefined;
  const winners = contests.flatMap((contest) => winnerOf(found, contest) ?? []);
  const [wins] = [...Map.groupBy(winners, ({ cell }) => cell.subject).values()].sort((a, b) => b.length - a.length);
  if (wins === undefined) return undefined;

  const { cell } = wins[0];
  const subject = found.subject(wins[0]);
  const code = subject.isForTeaching ? null : usageOf(subject, cell);
  if (code === null) return undefined;
  const spec = lab.overview?.choice;
  const condition = subject.name === spec?.name ? undefined : spec?.conditionOf(subject);
  const recommendation = `Of these algorithms, use ${subjectName(subject.name)} in your own program${condition ? `, but only ${condition}` : ''}.`;
  const rest = wins.length === winners.length ? ', and the rest had no clear winner' : '';
  const extent = ` It is the best choice in ${wins.length} of the ${contests.length} workloads${rest}.`;
  const table = grids.findIndex((grid) => entriesOf(grid).some(({ row }) => row.cell.id === cell.id));
  const advice = wins.length < contests.length ? recommendation + extent : recommendation;
  const sentence = [advice, spec?.carries?.(subject)].filter(Boolean).join(' ');
  return { sentence, cell: cell.id, code, ...(table >= 0 && { table }) };
}

function comparesAlgorithms(found: Findings, { quantity, cells }: Figure): boolean {
  const subjects = new Set(cells.flatMap((id) => rowWithId(found, id)?.cell.subject ?? []));
  return quantity === SPEED.id && subjects.size === 2;
}

/** If the run cannot tell the two rows apart, a program should keep the library's object. */
function winnerOf(found: Findings, contest: Figure): SummaryRow | undefined {
  const [challenger, baseline] = contest.cells.flatMap((id) => rowWithId(found, id) ?? []);
  const direction = directionOf(found.record, contest);
  if (direction === 'loss') return baseline;
  if (direction === 'gain' && survivesCorrection(found, challenger, baseline)) return challenger;
  return [baseline, challenger].find((row) => isObject(found.subject(row)));
}

/** The challenger was picked after seeing the data, so its gain must hold for as many comparisons as it had rivals. */
function survivesCorrection(found: Findings, challenger: SummaryRow, baseline: SummaryRow): boolean {
  const { record } = found;
  const section = record.sections.find(({ cells }) => cells.includes(challenger.cell.id));
  const rivals = found.rows(section?.id ?? '', baseline.cell.backend).map(({ cell }) => cell.subject);
  const gain = correctedRatio(record, challenger, baseline, Math.max(1, new Set(rivals).size - 1));
  return gain !== null && directionBeyond(gain, minGain(record, baseline.cell)) === 'gain';
}
