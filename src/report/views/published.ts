/** The machine's core-to-core latency among those that others have published. */

import { bestMatrix } from '../../results/values/best-matrix.ts';
import { PUBLISHED_NOTE, rangeOf, standingText } from '../../results/values/published-latencies.ts';
import { sourceOf } from '../../results/values/shown-figure.ts';
import { publishedChart } from '../charts/published-chart.ts';
import { noChart, type View } from '../charts/view.ts';

const MEDIAN_NOTE =
  'A median over many CPUs includes distant pairs, so a lower median with few CPUs does not mean a faster processor.';

export default {
  name: 'published',
  title: 'Among published machines',
  build(_record, _section, { rows }) {
    const cells = rows.map(({ cell }) => cell);
    const pairs = bestMatrix(cells);
    if (pairs.length === 0) return noChart('no case has latencies of pairs of CPUs');
    const own = { ...rangeOf('This machine', pairs), source: sourceOf(cells) };
    return { sentence: `${own.name} ${standingText(own)} ${MEDIAN_NOTE} ${PUBLISHED_NOTE}`, ...publishedChart([own]) };
  },
} satisfies View;
