/** A table of the winner at each pair of two swept parameters: the figures of the section's takeaway. */
import { percent } from '../../io/quantity.ts';
import type { Figure } from '../../results/format/schema.ts';
import { outcomeOf } from '../../results/text/advice-text.ts';
import { figureValue, intervalText } from '../../results/text/figure-text.ts';
import { paramValue, paramWords } from '../../results/text/param-text.ts';
import { sweepValue } from '../../results/text/row-label.ts';
import { type Cells, cellsOf } from '../../results/text/words.ts';
import { MAX_TIE_RATIO } from '../../results/values/contest.ts';
import { noChart, type View } from '../charts/view.ts';

export default {
  name: 'winner-map',
  title: 'The winner of each workload',
  build(record, { id, x, y }) {
    const map = record.takeaways?.find(({ section, figures }) => section === id && figures?.[0]?.ties !== undefined);
    if (x === null || y === undefined || map?.figures === undefined) return noChart('no two algorithms were compared');
    const cells = cellsOf(record);
    const baseline = cells.get(map.figures[0].cells[1])?.subject;
    const workload = `${paramWords(x)}, ${paramWords(y)}`;
    const head = [
      workload,
      'winner',
      'best alternative',
      `speedup over ${baseline}`,
      'confidence interval',
      'tied with the winner',
    ];
    return {
      sentence: `An alternative wins if it is clearly faster than ${baseline}. A tie is within ${percent(MAX_TIE_RATIO - 1)} of the winner, and not clearly slower.`,
      chart: null,
      table: { head, rows: map.figures.map((gain) => rowOf(gain, [x, y], cells)) },
      isTable: true,
    };
  },
} satisfies View;

function rowOf(gain: Figure, axes: readonly string[], cells: Cells): string[] {
  const [challenger, baseline, ...ties] = [...gain.cells, ...(gain.ties ?? [])].flatMap((id) => cells.get(id) ?? []);
  const winner = { faster: challenger, slower: baseline, inconclusive: undefined }[outcomeOf(gain)];
  return [
    axes.map((axis) => paramValue(axis, sweepValue(baseline, axis) ?? 0)).join(', '),
    winner?.subject ?? 'unclear',
    challenger.subject,
    figureValue(gain),
    intervalText(gain, cells) || '–',
    winner && ties.length > 0 ? ties.map(({ subject }) => subject).join(', ') : '–',
  ];
}
