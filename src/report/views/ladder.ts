/** What things cost here, cheapest first: all operations of the record on one scale. */

import { CI, duration, formatInterval, OF_DURATION, significant, times, withInterval } from '../../io/quantity.ts';
import { isSimulated } from '../../results/caveats/model-error.ts';
import { backendName, backendStyles, pointShape } from '../../results/text/series-style.ts';
import { costAxis } from '../charts/axis.ts';
import { dotRows } from '../charts/row-chart.ts';
import { type Ladder, ladderOf, type Rung } from '../charts/rungs.ts';
import { shownSummaries } from '../charts/shown-summaries.ts';
import { type ChartSpec, noChart, type TextTwin, type View } from '../charts/view.ts';

export default {
  name: 'ladder',
  title: 'All costs on one scale',
  build(record) {
    const ladder = ladderOf(shownSummaries(record), record.machine.topology);
    if (ladder.rungs.length === 0) return noChart('no case has a result');
    const simulated = isSimulated(record);
    return { sentence: sentence(ladder), chart: chart(ladder.rungs, simulated), table: table(ladder.rungs, simulated) };
  },
} satisfies View;

function sentence({ twins, close }: Ladder): string {
  const hidden = twins.length + close.length;
  const rest = hidden === 0 ? '' : ` ${hidden} similar costs are left out.`;
  return `The operations of all sections, each once, in ascending order on a logarithmic axis.${rest}`;
}

function chart(rungs: readonly Rung[], simulated: boolean): ChartSpec {
  const datasets = backendStyles(
    rungs.map(({ backend }) => backend),
    simulated,
  ).map(({ backend, style }) => ({
    ...style,
    pointStyle: pointShape(backend),
    data: rungs.flatMap((rung, y) => (rung.backend === backend ? [dot(rung, y)] : [])),
  }));
  const only = datasets.length === 1 ? [`in ${backendName({ backend: rungs[0].backend, simulated })}`] : [];
  const x = costAxis(
    rungs.flatMap(({ ns, lowNs, highNs }) => [lowNs ?? ns, highNs ?? ns]),
    { title: ['per operation', ...only] },
  );
  // Colour, shape and legend say the backend.
  return dotRows({ names: rungs.map(({ base }) => base), datasets, x });
}

function dot({ name, ns, lowNs, highNs }: Rung, y: number): Record<string, unknown> {
  return {
    x: ns,
    xMin: lowNs ?? ns,
    xMax: highNs ?? ns,
    y,
    figure: duration(ns),
    text: `${name}: ${withInterval(duration(ns), { low: lowNs, high: highNs }, OF_DURATION)}`,
  };
}

function table(rungs: readonly Rung[], simulated: boolean): TextTwin {
  const rows = rungs.map(({ name, backend, ns, lowNs, highNs }, at) => [
    name,
    backendName({ backend, simulated }),
    significant(ns),
    formatInterval({ low: lowNs, high: highNs }) || '–',
    at === 0 ? '–' : times(ns / rungs[at - 1].ns),
  ]);
  return { head: ['operation', 'backend', 'ns', CI, 'over the row above'], rows };
}
