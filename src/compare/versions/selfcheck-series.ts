/** How often does a lab give a wrong verdict on two of its rows in the shortest series that gets verdicts? */
import type { Run } from '../../stats/compare-runs.ts';
import { typicalValue } from '../../stats/paired-blocks.ts';
import type { Random } from '../../stats/random.ts';
import { MIN_SERIES_RUNS, seriesRatio } from '../../stats/series-ratio.ts';
import { judge } from '../../stats/verdict.ts';
import { type NoiseModel, recordSides } from './noise-models.ts';

/** With the planted difference, one row takes this many times as long. */
export const SERIES_PLANTED = 2;

/** Both are shares of the series. */
export interface SeriesTrust {
  /** Identical code was called faster or slower. */
  readonly falseVerdicts: number;
  readonly found: number;
}

/** Each row draws its own noise in each process. That is the worst case, because shared noise cancels in a ratio. */
export function checkSeries(model: NoiseModel, count: number, floor: number, random: Random): SeriesTrust {
  let falseVerdicts = 0;
  let found = 0;
  for (let series = 0; series < count; series++) {
    // Both rows come from one side, because a series measures them in the same minutes.
    const [runs] = recordSides(model, 2 * MIN_SERIES_RUNS, random);
    const [a, b] = [0, 1].map((row) => runs.filter((_, at) => at % 2 === row).map(timeOf));
    if (['faster', 'slower'].includes(judge(seriesRatio(a, b), floor))) falseVerdicts++;
    const slowed = a.map((time) => SERIES_PLANTED * time);
    if (judge(seriesRatio(slowed, b), floor) === 'faster') found++;
  }
  return { falseVerdicts: falseVerdicts / count, found: found / count };
}

function timeOf(run: Run): number {
  return typicalValue(run.map(({ values }) => values)).estimate;
}
