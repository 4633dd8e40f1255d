/** What unpinned threads did: how often they changed their CPU, and what that cost. */
import { movesOf as cellMoves, countedMoves } from '../../src/results/moves.ts';
import type { SummaryRow } from '../../src/results/summary.ts';
import { isEmpty, nsPerOp, trialValue } from '../../src/results/value.ts';
import type { BootstrapOptions } from '../../src/stats/bootstrap.ts';
import type { Interval } from '../../src/stats/interval.ts';
import { median } from '../../src/stats/median.ts';
import { independentRatio } from '../../src/stats/ratio.ts';

/** Fewer trials of a sort say nothing about it. */
const FEWEST = 3;

/** All threads and cells together. `counted`: by the OS; else seen from one trial to the next only. */
export function movesOf(rows: readonly SummaryRow[]) {
  const known = rows.flatMap(({ cell }) => cellMoves(cell) ?? []);
  const total = (figure: (one: (typeof known)[number]) => number) => known.reduce((sum, one) => sum + figure(one), 0);
  return {
    moves: total(({ moves }) => moves),
    seconds: total(({ seconds }) => seconds),
    trials: total(({ trials }) => trials),
    counted: known.every(({ counted }) => counted),
  };
}

/**
 * How many times as fast trials without a move are as those with one of the same cells; `null` without three of each sort. Cells count
 * alike, whatever they measure: a trial's speed is taken in terms of the median of its cell.
 */
export function moveCost(rows: readonly SummaryRow[], options: BootstrapOptions): Interval | null {
  const sorted = rows.flatMap(({ cell }) => {
    const trials = cell.trials
      .filter((trial) => !isEmpty(trial))
      .map((trial) => ({
        speed: 1e9 / nsPerOp(cell, trialValue(cell, trial)),
        moves: countedMoves(trial),
      }));
    const middle = median(trials.map(({ speed }) => speed));
    const speeds = (moved: boolean) =>
      trials.filter(({ moves, speed }) => moves !== null && moves > 0 === moved).map(({ speed }) => speed / middle);
    const [still, moved] = [speeds(false), speeds(true)];
    return still.length >= FEWEST && moved.length >= FEWEST ? [{ still, moved }] : [];
  });
  if (sorted.length === 0) return null;
  return independentRatio(
    sorted.map(({ still }) => still),
    sorted.map(({ moved }) => moved),
    options,
  );
}
