/** Requests that met a slow reply, over the number of servers that must reply, beside the law 1 - (1 - p)ⁿ. */

import { CI, formatInterval, OF_SHARE, percent, withInterval } from '../../io/quantity.ts';
import type { Cell } from '../../results/format/schema.ts';
import { paramText } from '../../results/text/param-text.ts';
import { type SlowRequests, slowRequests, slowShare } from '../../results/values/slow-requests.ts';
import type { SectionSummary } from '../../results/values/summary.ts';
import { linearAxis, sweptAxis } from '../charts/axis.ts';
import { chartOptions } from '../charts/options.ts';
import { type ChartSpec, noChart, type TextTwin, type View } from '../charts/view.ts';

interface Point extends SlowRequests {
  readonly servers: number;
  readonly params: Cell['params'];
}

const LAW = '1 - (1 - p)ⁿ';
const CURVE_STEPS = 48;

export default {
  name: 'fan-out',
  title: 'Slow requests',
  build(_record, _section, summary) {
    const points = pointsOf(summary);
    if (points.length === 0) return noChart('no case counted slow requests');
    return { sentence: sentence(points), chart: chart(points), table: table(points) };
  },
} satisfies View;

function pointsOf({ rows }: SectionSummary): Point[] {
  return rows
    .flatMap(({ cell, failure }) => {
      const slow = failure === null ? slowRequests(cell) : null;
      return slow === null ? [] : [{ ...slow, servers: cell.params.servers, params: cell.params }];
    })
    .sort((a, b) => a.servers - b.servers);
}

function sentence(points: readonly Point[]): string {
  const share = percent(slowShare(points[0].params, 1));
  return `The curve is the model with p = ${share} of slow replies. Bars are 95 % confidence intervals.`;
}

function chart(points: readonly Point[]): ChartSpec {
  const servers = points.map((point) => point.servers);
  const [first, last] = [servers[0], servers[servers.length - 1]];
  const measured = points.map((point) => {
    const { estimate, low, high } = point.measured;
    const text = `${paramText('servers', point.servers)}: ${withInterval(percent(estimate), point.measured, OF_SHARE)}`;
    return { x: point.servers, y: estimate, yMin: low, yMax: high, text };
  });
  const curve = Array.from({ length: CURVE_STEPS + 1 }, (_, step) => {
    const x = first * (last / first) ** (step / CURVE_STEPS);
    return { x, y: slowShare(points[0].params, x) };
  });
  const style = (colour: string) => ({ backgroundColor: colour, borderColor: colour });
  const most = Math.max(...points.map((point) => Math.max(point.measured.high, point.expected)));
  return {
    type: 'scatterWithErrorBars',
    heightPx: 360,
    data: {
      datasets: [
        { label: 'measured', data: measured, pointStyle: 'circle', ...style('var(--series-1)') },
        { label: LAW, type: 'line', data: curve, borderWidth: 1.25, borderDash: [6, 3], ...style('var(--series-2)') },
      ],
    },
    options: chartOptions(
      sweptAxis(servers, 'servers'),
      linearAxis(1.05 * most, {
        title: '% of requests',
        divisor: 0.01,
        measure: { quantity: 'slow requests', unit: 'share' },
      }),
      {},
      true,
    ),
  };
}

function table(points: readonly Point[]): TextTwin {
  const rows = points.map(({ servers, requests, measured, expected }) => [
    String(servers),
    requests.toLocaleString('en-GB'),
    percent(measured.estimate),
    formatInterval(measured, OF_SHARE),
    percent(expected),
  ]);
  return { head: ['servers', 'requests', 'slow', CI, LAW], rows };
}
