/** What a sweep of the user's concludes: what its parameter changes, and where the winner changes. */
import { isControl } from '../../../results/caveats/ranking-rule.ts';
import type { Figure, Finding } from '../../../results/format/schema.ts';
import { contestOf } from '../../../results/values/contest.ts';
import { askedRows } from '../../plan/experiment.ts';
import type { Experiment, SectionSpec } from '../../spec.ts';
import type { Findings } from '../findings.ts';
import type { Placed } from '../overview-select.ts';
import type { Grid } from '../overview-tables.ts';
import { isDefault } from '../usage.ts';
import { among, type Ranking, rankingsIn, speedsIn } from './rankings.ts';
import { contenders } from './row-findings.ts';
import { appliesTo, type MeasuredSection } from './section-tables.ts';
import { effectFindings } from './sweep-effect.ts';
import { winnerFindings } from './sweep-winners.ts';

export interface ShownSection extends MeasuredSection {
  /** Its tables, among those of the screen. */
  readonly grids: readonly Grid[];
}

/** Returns the findings in the order of their importance. */
export function sweepFindings(
  found: Findings,
  screen: readonly Grid[],
  swept: ShownSection,
  experiment: Experiment,
): Finding[] {
  const { section, spec, grids } = swept;
  const axes = [section.x, section.y].filter((axis) => typeof axis === 'string');
  const entries = grids.flatMap((grid) => speedsIn(found, screen, grid));
  const effects = axes.map((axis) => {
    const affected = entries.filter(({ row }) => appliesTo(found, spec, axis, row));
    const preferred = [among(affected, experiment.added), among(affected, experiment.named), affected];
    const rows = preferred.find(({ length }) => length > 0) ?? [];
    return effectFindings(found, rows, axis, axes.find((other) => other !== axis) ?? null);
  });
  const largest = effects.flatMap((findings) => findings.slice(0, 1));
  const smaller = effects.flatMap((findings) => findings.slice(1));

  const columns = columnRankings(found, screen, swept);
  const subjects = contenders(found, columns.at(0) ?? [], experiment);
  const rankings = subjects.length > 0 ? columns.map((ranking) => among(ranking, subjects)) : columns;
  const winners = winnerFindings(found, screen, rankings, axes[0]);
  // Sweeping a tunable asks about its effect. Sweeping the workload of chosen rows asks which of them wins.
  const isTuning = axes.some((axis) => spec.custom?.tunables.includes(axis));
  // So does sweeping a length of work, since more work always takes longer.
  const isWork = section.plan?.calibratedWork?.includes(axes[0]);
  const asksForWinner = (askedRows(experiment).length > 0 || isWork) && !isTuning;
  return asksForWinner ? [...winners, ...largest, ...smaller] : [...largest, ...winners, ...smaller];
}

/** Returns the best row over the baseline at each swept value, from which the stored advice is made. */
export function sweepContests(found: Findings, screen: readonly Grid[], swept: ShownSection): Figure[] {
  return columnRankings(found, screen, swept).flatMap((ranking) => {
    const baseline = baselineOf(found, swept.spec, ranking).row;
    const others = ranking
      .map(({ row }) => row)
      .filter((row) => row !== baseline && !isControl(row.cell, found.record));
    return contestOf(found.record, baseline, others, (row) => isDefault(found.subject(row)))?.gain ?? [];
  });
}

function columnRankings(found: Findings, screen: readonly Grid[], { grids }: ShownSection): Ranking[] {
  return grids.flatMap((grid) => {
    const rankings = rankingsIn(found, screen, grid);
    return grid.columns.flatMap((_, at) => rankings.filter(([{ column }]) => column === at).slice(0, 1));
  });
}

/** Without the declared baseline, it is the first row of the plan, which no measurement influences. */
function baselineOf(found: Findings, { custom }: SectionSpec, ranking: Ranking): Placed {
  const planned = found.record.cells.flatMap(({ id }) => ranking.filter(({ row }) => row.cell.id === id));
  const declared = [custom?.candidates.over ?? []].flat();
  return declared.flatMap((fits) => planned.filter(({ row }) => fits(found.subject(row)))).at(0) ?? planned[0];
}
