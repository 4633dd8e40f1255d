/** Load balance: each thread's share of a job's CPU time, for each way of dividing the job. */

import { percent, times } from '../../io/quantity.ts';
import { cellName } from '../../results/text/cell-name.ts';
import { seriesColour } from '../../results/text/series-style.ts';
import { workShares } from '../../results/values/work-shares.ts';
import { type SharedBar, stackedBars } from '../charts/stacked-bars.ts';
import { type ChartSpec, noChart, type TextTwin, type View } from '../charts/view.ts';

export default {
  name: 'work-shares',
  title: 'Each thread’s share of the work',
  build(_record, _section, summary) {
    const bars = summary.rows.flatMap((row): SharedBar[] => {
      const shares = row.failure === null && row.cell.threads > 1 ? workShares(row.cell) : null;
      return shares === null
        ? []
        : [{ name: cellName(row, summary), shares, figure: percent(Math.max(...shares)), value: null }];
    });
    if (bars.length === 0) return noChart('no case has the CPU times of several threads');
    return {
      sentence: 'Each segment is one thread’s share of the CPU time. A job lasts as long as its busiest thread works.',
      chart: chart(bars),
      table: table(bars),
      tableNote: 'These are shares of the CPU time. A job lasts as long as its busiest thread works.',
    };
  },
} satisfies View;

function chart(bars: readonly SharedBar[]): ChartSpec {
  const threads = Math.max(...bars.map(({ shares }) => shares.length));
  // Alternating colours separate any number of threads, and need no legend.
  const parts = Array.from({ length: threads }, (_, rank) => ({
    label: `thread ${rank}`,
    colour: seriesColour(rank % 2),
  }));
  const spec = stackedBars(parts, bars, ['% of the CPU time, by thread', 'right: the busiest thread']);
  const datasets = spec.data.datasets.map((dataset) => ({ ...dataset, legend: false }));
  return { ...spec, data: { ...spec.data, datasets } };
}

function table(bars: readonly SharedBar[]): TextTwin {
  const rows = bars.map(({ name, shares, figure }) => [
    name,
    String(shares.length),
    percent(Math.min(...shares)),
    figure,
    times(1 / Math.max(...shares)),
  ]);
  return { head: ['algorithm', 'threads', 'smallest share', 'largest share', 'speedup at most'], rows };
}
