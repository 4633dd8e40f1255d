/** The cases of `scaling` in absolute terms: an algorithm that is slow with one thread can scale well and still lose. */
import { hasEnoughForCurve } from '../../results/values/series.ts';
import { noChart, type View } from '../charts/view.ts';
import { scalingChart } from './scaling.ts';
import strategies from './strategies.ts';

export default {
  name: 'throughput',
  title: 'Throughput by number of threads',
  build(record, section, summary) {
    const chart = scalingChart(record, summary);
    if (chart === null) return noChart('the chart of scaling is not relative to one thread');
    if (!hasEnoughForCurve(summary)) return strategies.build(record, section, summary);
    return { sentence: 'Operations per second of all threads together.', chart, table: null };
  },
} satisfies View;
