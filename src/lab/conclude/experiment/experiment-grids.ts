/** Chooses the tables that compare a user's rows: the lab's own where they do, and otherwise those of its sections. */
import { askedRows } from '../../plan/experiment.ts';
import type { Experiment } from '../../spec.ts';
import type { Findings } from '../findings.ts';
import type { Grid } from '../overview-grid.ts';
import { entriesOf, tableOf } from '../overview-tables.ts';
import { showsSpeed } from '../overview-values.ts';
import { comparisonsIn, type Pair, subjectsOf } from './row-findings.ts';

const MAX_TABLES = 3;

/** A table, its main comparison, and the user's rows in that. */
interface Candidate {
  readonly grid: Grid;
  readonly pairs: readonly Pair[];
  readonly compared: ReadonlySet<string>;
}

/** Returns the table with the most of the user's rows first, or nothing if no table compares any of them. */
export function gridsComparing(
  found: Findings,
  experiment: Experiment,
  ofLab: readonly Grid[],
  ofSections: readonly Grid[],
): Grid[] {
  const asked = new Set(askedRows(experiment));
  const candidateOf = (grid: Grid): Candidate => {
    const [pairs = []] = comparisonsIn(found, [grid], grid, experiment);
    return { grid, pairs, compared: asked.intersection(new Set(pairs.flatMap(subjectsOf))) };
  };
  const hasAdded = ({ compared }: Candidate): number => Number(experiment.added.some((name) => compared.has(name)));
  const byRelevance = (a: Candidate, b: Candidate): number =>
    hasAdded(b) - hasAdded(a) || b.compared.size - a.compared.size;

  const counts = found.record.request?.choice.threads ?? [];
  const namedPoints = ({ grid }: Candidate): string[] =>
    entriesOf(grid)
      .filter(({ row: { cell } }) => asked.has(cell.subject) && counts.includes(cell.threads))
      .map(({ row: { cell } }) => `${cell.subject} ${cell.threads}`);

  const chosen = ofLab.filter(({ rows }) => rows.length > 1).map(candidateOf);
  for (const candidate of ofSections.map(candidateOf).sort(byRelevance)) {
    if (candidate.pairs.length === 0) continue;
    const hasNewRow = [...candidate.compared].some((name) => !chosen.some(({ compared }) => compared.has(name)));
    const hasNewCount = !new Set(namedPoints(candidate)).isSubsetOf(new Set(chosen.flatMap(namedPoints)));
    const isBest = chosen.every((other) => byRelevance(candidate, other) < 0);
    const fillsScreen = chosen.length < MAX_TABLES && !chosen.some(({ grid }) => shows(grid, candidate.pairs[0]));
    if (hasNewRow || hasNewCount || isBest || fillsScreen) chosen.push(candidate);
  }
  if (chosen.every(({ pairs }) => pairs.length === 0)) return [];
  return chosen.sort(byRelevance).map(({ grid }) => grid);
}

/** Leaves out each curve whose values another table has too. That one takes over the curve's findings. */
export function withoutRepeatedCurves(found: Findings, grids: readonly Grid[]): Grid[] {
  for (const curve of grids.filter((grid) => isPlainCurve(found, grid))) {
    const others = grids.filter((grid) => grid !== curve);
    const whole = others.find((grid) => speedKeys(curve).isSubsetOf(speedKeys(grid)));
    if (whole === undefined) continue;
    const replaced = [curve, ...(curve.replaced ?? []), ...(whole.replaced ?? [])];
    return withoutRepeatedCurves(found, others.with(others.indexOf(whole), { ...whole, replaced }));
  }
  return [...grids];
}

/** Returns whether the table has only speeds by thread count, and no column of counts. */
function isPlainCurve(found: Findings, grid: Grid): boolean {
  if (!grid.spec.byThreads || !entriesOf(grid).every(showsSpeed)) return false;
  return tableOf(found, grid).heads.length === grid.columns.length;
}

/** A case's time and its rate are the same value. Its speedup over a baseline is another one. */
function speedKeys(grid: Grid): Set<string> {
  const speeds = entriesOf(grid).filter(showsSpeed);
  return new Set(speeds.map(({ row, than }) => `${row.cell.id} ${than?.cell.id}`));
}

function shows(grid: Grid, { figure }: Pair): boolean {
  const ids = entriesOf(grid).map(({ row }) => row.cell.id);
  return figure.cells.every((id) => ids.includes(id));
}
