/** How the work on an item divides into computing, and the copying that the section's control measures. */

import { duration, percent } from '../../io/quantity.ts';
import { seriesColour } from '../../results/text/series-style.ts';
import { copyShare } from '../../results/values/copy-share.ts';
import { isPositive } from '../../results/values/series.ts';
import { TIME } from '../charts/axis.ts';
import { stackedBars } from '../charts/stacked-bars.ts';
import { noChart, type View } from '../charts/view.ts';

const PARTS = ['computing', 'copying'].map((label, at) => ({ label, colour: seriesColour(at) }));

export default {
  name: 'copying',
  title: 'Copying and computing',
  build({ subjects }, _section, { rows }) {
    const controls = subjects.filter(({ facts }) => facts.control !== undefined).map(({ name }) => name);
    const [computeNs, copyNs] = [false, true].map(
      (isControl) => rows.find(({ cell }) => controls.includes(cell.subject) === isControl)?.perOpNs ?? null,
    );
    if (!isPositive(computeNs) || !isPositive(copyNs)) return noChart('copying or computing has no result');
    const share = copyShare(copyNs, computeNs);
    const shares = [1 - share, share];
    const totalNs = computeNs + copyNs;
    const bar = { name: 'an item', figure: duration(totalNs), value: { ...TIME, value: totalNs }, shares };
    return {
      sentence: `Computing takes ${percent(1 - share)} of the work on an item.`,
      chart: stackedBars(PARTS, [bar], ['% of the work']),
      table: {
        head: ['', 'per item', 'share'],
        rows: [computeNs, copyNs].map((ns, at) => [PARTS[at].label, duration(ns), percent(shares[at])]),
      },
    };
  },
} satisfies View;
