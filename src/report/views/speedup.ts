/** The speedup over the section's baseline by the number of threads. Unlike `scaling`, it shows what the first thread costs. */
import { CI, ratioText, times } from '../../io/quantity.ts';
import { paramText } from '../../results/text/param-text.ts';
import { withDetails } from '../../results/text/row-label.ts';
import { seriesOf, sweptValues } from '../../results/values/series.ts';
import { labelLines } from '../charts/axis.ts';
import { idealLine, limitLine } from '../charts/curves.ts';
import { greatest } from '../charts/extremes.ts';
import { sectionCurves, speedupsOver } from '../charts/section-curves.ts';
import { noChart, type View } from '../charts/view.ts';

export default {
  name: 'speedup',
  title: 'Speedup',
  build(record, section, summary) {
    const { baseline } = summary;
    if (section.x !== 'threads' || baseline === null) return noChart('there is no baseline for a sweep of threads');
    const lines = seriesOf({ ...summary, rows: summary.rows.filter((row) => row !== baseline) })
      .map((series) => ({
        series,
        points: series.rows.flatMap(({ x, ratio }) =>
          ratio === null ? [] : [{ x, ratio, name: withDetails(series.name, [paramText('threads', x)]) }],
        ),
      }))
      .filter(({ points }) => points.length > 0);
    if (lines.length === 0) return noChart('no case can be compared with the baseline');
    const counts = [...new Set([1, ...sweptValues(lines.map(({ series }) => series))])];
    const most = Math.max(2, ...counts);
    const series = lines.map((line) => ({
      ...line.series,
      rows: line.series.rows.filter(({ ratio }) => ratio !== null),
    }));
    const values = speedupsOver(baseline.label, ({ ratio }) => Number(ratio?.estimate));
    const even = [1, most].map((x) => ({ x, y: 1 }));
    const guides = [limitLine(labelLines(baseline.label), even, []), idealLine(1, most)];
    const best = greatest(
      lines.flatMap(({ points }) => points),
      ({ ratio }) => ratio.estimate,
    );
    return {
      sentence: `The highest speedup here is ${times(best.ratio.estimate)}, by ${best.name}.`,
      chart: sectionCurves(record, summary, { series, values, guides }),
      table: {
        head: [`speedup over ${baseline.label} (${CI})`, ...counts.map((count) => paramText('threads', count))],
        rows: lines.map(({ series, points }) => [
          series.name,
          ...counts.map(
            (count) => points.filter(({ x }) => x === count).map(({ ratio }) => ratioText(ratio))[0] ?? '–',
          ),
        ]),
      },
    };
  },
} satisfies View;
