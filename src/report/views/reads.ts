/** The latency of a read beside that of an update, from the figure `readNs` of each trial. */
import { duration, significant } from '../../io/quantity.ts';
import { seriesColour } from '../../results/text/series-style.ts';
import { isPositive } from '../../results/values/series.ts';
import { typicalFigure } from '../../results/values/trial-figure.ts';
import { latencyAxis } from '../charts/latency-axes.ts';
import { dotRows } from '../charts/row-chart.ts';
import { noChart, type View } from '../charts/view.ts';

const KINDS = ['update', 'read'];
const SHAPES = ['circle', 'triangle'];

export default {
  name: 'reads',
  title: 'Reads and updates',
  build(_record, _section, summary) {
    const rows = summary.rows.flatMap((row) => {
      const times = [row.perOpNs, typicalFigure(row, 'readNs')];
      return times.every(isPositive) ? [{ name: row.label, times }] : [];
    });
    if (rows.length === 0) return noChart('no case timed its reads');
    const datasets = KINDS.map((label, kind) => ({
      ...{
        label,
        pointStyle: SHAPES[kind],
        backgroundColor: seriesColour(kind),
        borderColor: seriesColour(kind),
      },
      data: rows.map(({ name, times }, y) => ({
        ...{ x: times[kind], y: y + 0.3 * (kind - 0.5) },
        text: `${name}, ${label}: ${duration(times[kind])}`,
      })),
    }));
    const ratios = rows.map(({ times: [update, read] }) => read / update);
    const [low, high] = [Math.min(...ratios), Math.max(...ratios)].map(significant);
    return {
      sentence: `A read takes ${low === high ? low : `${low} to ${high}`} times as long as an update.`,
      chart: dotRows({
        names: rows.map(({ name }) => name),
        datasets,
        x: latencyAxis(
          rows.flatMap(({ times }) => times),
          'median',
        ),
      }),
      table: { head: ['median', ...KINDS], rows: rows.map(({ name, times }) => [name, ...times.map(duration)]) },
    };
  },
} satisfies View;
