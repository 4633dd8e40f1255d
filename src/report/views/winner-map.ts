/** A section's rows of the scoreboard, for a page that opens without one. */
import { percent } from '../../io/quantity.ts';
import { MAX_TIE_RATIO } from '../../results/values/contest.ts';
import { MISSING_MARK } from '../../results/values/shown-table.ts';
import { workloadsOf } from '../../results/values/workloads.ts';
import { noChart, type View } from '../charts/view.ts';
import { scoredWorkloads } from '../scoreboard/scoreboard.ts';
import { type Score, UNDECIDED_MARK } from '../scoreboard/scores.ts';

export default {
  name: 'winner-map',
  title: 'The winner of each workload',
  build(record, _section, summary) {
    const workloads = workloadsOf(record, [summary]);
    if (workloads.length === 0) return noChart('no two algorithms were compared');
    const { strategies, rows } = scoredWorkloads(record, workloads);
    const texts = rows.map(({ name, group, scores }) => [
      group === undefined ? name : `${name}, ${group}`,
      ...strategies.map((strategy) => scoreText(scores.find((score) => score.strategy === strategy))),
    ]);
    return {
      sentence: `Each row is one workload. A time with ~ is noisy, and one with ${UNDECIDED_MARK} is not clearly behind the winner of its row.`,
      chart: null,
      table: { head: [`time (* within ${percent(MAX_TIE_RATIO - 1)} of the fastest)`, ...strategies], rows: texts },
      isTable: true,
      repeatsMeasurements: true,
    };
  },
} satisfies View;

function scoreText(score: Score | undefined): string {
  if (score === undefined) return MISSING_MARK;
  return score.standing === 'best' ? `* ${score.text}` : score.text;
}
