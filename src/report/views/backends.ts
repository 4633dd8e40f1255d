/** How much faster the same source is in WebAssembly: a ratio for each subject, paired by block. */

import { CI, formatInterval, OF_RATIO, percent, ratioText, times } from '../../io/quantity.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { cellName } from '../../results/text/cell-name.ts';
import { backendStyles } from '../../results/text/series-style.ts';
import { type Comparison, compareCells, type Ratio } from '../../results/values/compare-cells.ts';
import type { SectionSummary } from '../../results/values/summary.ts';
import { median } from '../../stats/median.ts';
import { logAxis, SPEEDUP } from '../charts/axis.ts';
import { floorBand, verticalLine } from '../charts/options.ts';
import { dotRows } from '../charts/row-chart.ts';
import { type ChartSpec, noChart, type View } from '../charts/view.ts';

interface Pair {
  readonly name: string;
  readonly ratio: Ratio;
  readonly verdict: Comparison['verdict'];
}

export default {
  name: 'backends',
  title: 'WebAssembly versus JavaScript',
  build(record, _section, summary) {
    const pairs = pairsOf(record, summary);
    if (pairs.length === 0) return noChart('no algorithm has a result in both backends');
    const rows = pairs.map(({ name, ratio, verdict }) => [
      name,
      times(ratio.estimate),
      formatInterval(ratio, OF_RATIO) || '–',
      verdict,
    ]);
    return {
      sentence: sentence(pairs),
      chart: chart(pairs, summary),
      table: { head: ['algorithm', 'speedup over JavaScript', CI, 'verdict'], rows },
    };
  },
} satisfies View;

/** The largest ratio first. */
function pairsOf(record: LabResult, summary: SectionSummary): Pair[] {
  const { rows } = summary;
  return rows
    .filter((row) => row.cell.backend === 'wasm')
    .flatMap((wasm) => {
      const name = cellName(wasm, summary, 'backend');
      const js = rows.find((row) => row.cell.backend === 'js' && cellName(row, summary, 'backend') === name);
      if (js === undefined) return [];
      const { ratio, verdict } = compareCells(wasm.cell, js.cell, record);
      return ratio === null ? [] : [{ name, ratio, verdict }];
    })
    .sort((a, b) => b.ratio.estimate - a.ratio.estimate);
}

function sentence(pairs: readonly Pair[]): string {
  const [most, least] = [pairs[0], pairs[pairs.length - 1]].map(
    ({ name, ratio }) => `${times(ratio.estimate)} for ${name}`,
  );
  const middle = times(median(pairs.map(({ ratio }) => ratio.estimate)));
  const open = pairs.filter(({ verdict }) => verdict === 'inconclusive').map(({ name }) => name);
  const rest = open.length === 0 ? '' : ` Inconclusive: ${open.join(', ')}.`;
  if (pairs.length === 1) return `The speedup of WebAssembly over JavaScript is ${most}.${rest}`;
  return `The median speedup of WebAssembly over JavaScript is ${middle}: ${least} to ${most}.${rest}`;
}

function chart(pairs: readonly Pair[], { floor }: SectionSummary): ChartSpec {
  const ends = pairs.flatMap(({ ratio: { estimate, low, high } }) => [low ?? estimate, high ?? estimate]);
  const title = ['speedup over JavaScript', `band: ±${percent(floor.ratio)}, treated as equal`];
  const data = pairs.map(({ name, ratio: { estimate, low, high } }, y) => ({
    x: estimate,
    y,
    ...(low !== null && high !== null && { xMin: low, xMax: high }),
    text: `${name}: ${ratioText({ estimate, low, high })}`,
  }));
  return dotRows({
    names: pairs.map(({ name }) => name),
    datasets: backendStyles(['wasm']).map(({ style }) => ({ ...style, data })),
    x: logAxis(Math.min(0.9, ...ends), Math.max(1.1, ...ends), { title, measure: SPEEDUP }),
    annotations: { floor: floorBand(floor.ratio, 'x'), even: verticalLine(1) },
  });
}
