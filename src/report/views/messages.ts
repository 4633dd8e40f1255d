/** What an operation costs in messages, from the figure `messagesPerOp` of each trial. */
import { significant } from '../../io/quantity.ts';
import { seriesColour } from '../../results/text/series-style.ts';
import { medianFigure } from '../../results/values/trial-figure.ts';
import { linearAxis } from '../charts/axis.ts';
import { barRows } from '../charts/row-chart.ts';
import { noChart, type View } from '../charts/view.ts';

/** Room for the value beside the longest bar. */
const MARGIN = 1.2;

export default {
  name: 'messages',
  title: 'Messages per operation',
  build(_record, _section, { rows }) {
    const bars = rows
      .flatMap((row) => {
        const count = medianFigure(row, 'messagesPerOp');
        return count === null ? [] : [{ name: row.label, count, text: significant(count) }];
      })
      .sort((a, b) => a.count - b.count);
    if (bars.length === 0) return noChart('no case counted its messages');
    const last = bars[bars.length - 1];
    const data = bars.map(({ name, count, text }) => ({ x: count, y: name, figure: text, text: `${name}: ${text}` }));
    return {
      sentence: 'Averaged over reads and updates, and counting the request, the reply and any heartbeats.',
      chart: barRows({
        names: bars.map(({ name }) => name),
        datasets: [{ label: 'messages', data, backgroundColor: seriesColour(0), borderColor: seriesColour(0) }],
        x: linearAxis(MARGIN * last.count, {
          title: 'messages per operation',
          measure: { quantity: 'messages', unit: 'per operation' },
        }),
      }),
      table: { head: ['', 'messages per operation'], rows: bars.map(({ name, text }) => [name, text]) },
    };
  },
} satisfies View;
