/** The rule for “fastest”, in `compare` and `collect`: a row leads on its machine unless another one clearly beats it. */
import { isRankable } from '../results/caveats/ranking-rule.ts';
import { acrossRuns } from '../results/values/case-value.ts';
import { compareCells, type Ratio } from '../results/values/compare-cells.ts';
import { type Direction, directionBeyond, minGain } from '../results/values/contest.ts';
import { MIN_SERIES_RUNS } from '../stats/series-ratio.ts';
import type { Occurrence } from './cases.ts';

/** The ratio of two cases in one run. */
interface RunRatio extends Ratio {
  /** A smaller ratio is noise, or within the error of a simulation. */
  readonly margin: number;
}

export interface Standing {
  readonly leaders: readonly string[];
  readonly beaten: readonly string[];
}

/** Returns the speedup in each run that has both cases. @param floor - raises the runs' own noise floor. */
function speedupsByRun(runs: readonly Occurrence[], than: readonly Occurrence[], floor: number): RunRatio[] {
  return runs.flatMap(({ cell, record }) => {
    const rival = than.find((run) => run.record === record);
    if (rival === undefined || !isRankable(cell, record) || !isRankable(rival.cell, record)) return [];
    const { ratio } = compareCells(cell, rival.cell, record);
    return ratio ? { ...ratio, margin: Math.max(1 + floor, minGain(record, cell, rival.cell)) } : [];
  });
}

/** A short series has no narrow interval. It still says what half of its runs decide, if all runs measured that. */
export function directionAcross(runs: readonly RunRatio[]): Direction {
  const margin = Math.max(...runs.map((run) => run.margin));
  const directions = runs.map((run) => directionBeyond(run, margin));
  const decided = directions.filter((direction) => direction !== 'unclear');
  // A run withholds its verdict if it was disturbed, and its estimate does not show that.
  if (decided.length === 0) return 'unclear';
  const ofSeries = runs.length < MIN_SERIES_RUNS ? 'unclear' : directionBeyond(acrossRuns(runs), margin);
  if (ofSeries !== 'unclear' || decided.length < runs.length / 2) return ofSeries;
  const estimates = runs.map(({ estimate }) => estimate);
  return directionBeyond({ low: Math.min(...estimates), high: Math.max(...estimates) }, margin);
}

/** @param rows - the runs of rankable rows that did the same work, by name. */
export function standingIn(rows: ReadonlyMap<string, readonly Occurrence[]>, floor: number): Standing {
  const isBeaten = (runs: readonly Occurrence[] = []): boolean =>
    rows.values().some((rival) => rival !== runs && directionAcross(speedupsByRun(rival, runs, floor)) === 'gain');
  const beaten = [...rows.keys()].filter((name) => isBeaten(rows.get(name)));
  return { leaders: [...rows.keys()].filter((name) => !beaten.includes(name)), beaten };
}

/** Returns whether each machine has measured the other's leaders, and clearly beats them all. */
export function haveOtherLeaders(a: Standing, b: Standing): boolean {
  const beats = ({ beaten }: Standing, { leaders }: Standing): boolean =>
    leaders.length > 0 && leaders.every((row) => beaten.includes(row));
  return beats(a, b) && beats(b, a);
}
