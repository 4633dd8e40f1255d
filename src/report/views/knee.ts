/** Where the cost falls: cost of an operation over a swept number of bytes, with the step marked where there is one. */

import { times } from '../../io/quantity.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { paramText, paramValue } from '../../results/text/param-text.ts';
import { type Series, seriesOf, sweptValues } from '../../results/values/series.ts';
import { type Knee, knee } from '../../stats/knee.ts';
import { verticalLine } from '../charts/options.ts';
import { sweptChart, sweptTable } from '../charts/swept-chart.ts';
import { noChart, type View } from '../charts/view.ts';

type Knees = ReadonlyMap<Series, Knee | null>;

export default {
  name: 'knee',
  title: 'Where the cost falls',
  build(record, section, summary) {
    const series = seriesOf(summary);
    if (series.length === 0) return noChart('no case of a sweep has a result');
    const parameter = section.x ?? '';
    const knees = new Map(series.map((one) => [one, knee(one.rows.map(({ x, perOpNs }) => ({ x, y: perOpNs })))]));
    const lineBytes = cacheLineBytes(record);
    const cells = (one: Series) => {
      const found = knees.get(one);
      return found ? [paramValue(parameter, found.x), times(found.drop)] : ['–', '–'];
    };
    return {
      sentence: sentence(knees, parameter, lineBytes),
      chart: sweptChart(series, summary, { annotations: annotations(knees, sweptValues(series), lineBytes) }),
      table: sweptTable(series, summary, { head: ['knee', 'mean before / mean from there'], cells }),
    };
  },
} satisfies View;

/** As the machine reports it; `null` where the record does not know. */
function cacheLineBytes({ machine }: LabResult): number | null {
  const { cacheLineBytes: bytes } = machine.cpu;
  return typeof bytes === 'number' && bytes > 0 ? bytes : null;
}

function sentence(knees: Knees, parameter: string, lineBytes: number | null): string {
  const byPlace = Map.groupBy(knees, ([, found]) => found?.x ?? null);
  const namesAt = (x: number | null) => (byPlace.get(x) ?? []).map(([{ name }]) => name).join(', ');
  const steps = [...byPlace.keys()].flatMap((x) =>
    x === null ? [] : `The cost drops at ${paramText(parameter, x)}${byPlace.size > 1 ? ` for ${namesAt(x)}` : ''}.`,
  );
  const none = byPlace.has(null) ? [`No drop by 1.3x or more: ${namesAt(null)}.`] : [];
  const line = lineBytes === null ? [] : [`The machine reports cache lines of ${lineBytes} bytes.`];
  return [...steps, ...none, ...line].join(' ');
}

/** One line for each x that has something to say; words below each other, as neighbours are close on a narrow page. */
function annotations(knees: Knees, xs: readonly number[], lineBytes: number | null): Record<string, unknown> {
  const captions = new Map<number, string[]>();
  for (const found of knees.values()) if (found !== null) captions.set(found.x, ['knee']);
  if (lineBytes !== null && lineBytes >= xs[0] && lineBytes <= xs[xs.length - 1])
    captions.set(lineBytes, ['cache line', ...(captions.get(lineBytes) ?? [])]);
  return Object.fromEntries([...captions].map(([x, words]) => [`at${x}`, verticalLine(x, words)]));
}
