/** Where the threads of a cluster spend their working time, from the figures `jsonShare` … of each trial. */
import { percent } from '../../io/quantity.ts';
import { seriesColour } from '../../results/text/series-style.ts';
import { medianShares } from '../../results/values/trial-figure.ts';
import { stackedBars } from '../charts/stacked-bars.ts';
import { noChart, type View } from '../charts/view.ts';

const PARTS = [
  ['jsonShare', 'JSON'],
  ['copyingShare', 'copying and freezing'],
  ['linkShare', 'link'],
  ['programShare', 'protocol and client'],
  ['runtimeShare', 'timers and dispatch'],
] as const;

export default {
  name: 'message-costs',
  title: 'Working time by part',
  build(_record, _section, { rows }) {
    const bars = rows.flatMap((row) => {
      const shares = medianShares(
        row,
        PARTS.map(([figure]) => figure),
      );
      return shares === null ? [] : [{ name: row.label, figure: '', value: null, shares }];
    });
    if (bars.length === 0) return noChart('no case was profiled');
    const parts = PARTS.map(([, label], nth) => ({ label, colour: seriesColour(nth) }));
    return {
      sentence:
        'Shares of the threads’ working time, without polling and sleeping. Only the link moves data between cores.',
      chart: stackedBars(parts, bars, ['% of working time']),
      table: {
        head: ['', ...parts.map(({ label }) => label)],
        rows: bars.map(({ name, shares }) => [name, ...shares.map((share) => percent(share))]),
      },
    };
  },
} satisfies View;
