/** What a counter lost: the share of its additions that never arrived, as a bar from zero with the range of its trials. */

import { significant } from '../../io/quantity.ts';
import { isSimulated } from '../../results/caveats/model-error.ts';
import type { Cell } from '../../results/format/schema.ts';
import { cellName } from '../../results/text/cell-name.ts';
import { backendStyles } from '../../results/text/series-style.ts';
import type { SectionSummary } from '../../results/values/summary.ts';
import { median } from '../../stats/median.ts';
import { linearAxis } from '../charts/axis.ts';
import { greatest } from '../charts/extremes.ts';
import { barRows } from '../charts/row-chart.ts';
import { type ChartSpec, noChart, type TextTwin, type View } from '../charts/view.ts';

/** A cell whose trials counted their losses. Medians and extremes are over the trials. */
interface Loss {
  readonly name: string;
  readonly backend: Cell['backend'];
  readonly lost: number;
  readonly ops: number;
  readonly share: number;
  readonly least: number;
  readonly most: number;
}

export default {
  name: 'lost-updates',
  title: 'Lost updates',
  build(record, _section, summary) {
    const losses = lossesOf(summary);
    if (losses.length === 0) return noChart('no trial counted lost updates');
    return { sentence: sentence(losses), chart: chart(losses, isSimulated(record)), table: table(losses) };
  },
} satisfies View;

/** Also of cells that broke an invariant: a loss where none may be is what this view is for. */
function lossesOf(summary: SectionSummary): Loss[] {
  return summary.rows.flatMap((row): Loss[] => {
    const counted = row.cell.trials.flatMap(({ figures }) =>
      figures?.additions ? [{ lost: figures.lost, ops: figures.additions }] : [],
    );
    if (counted.length === 0 || counted.some(({ lost, ops }) => lost > ops)) return [];
    const shares = counted.map(({ lost, ops }) => lost / ops);
    return [
      {
        name: cellName(row, summary),
        backend: row.cell.backend,
        lost: median(counted.map(({ lost }) => lost)),
        ops: median(counted.map(({ ops }) => ops)),
        share: median(shares),
        least: Math.min(...shares),
        most: Math.max(...shares),
      },
    ];
  });
}

/** `percent` has one decimal below 10 %; a loss of one in a million is a loss. */
function shareText(share: number): string {
  return `${significant(share * 100)} %`;
}

function sentence(losses: readonly Loss[]): string {
  const exact = losses.filter(({ most }) => most === 0).length;
  if (exact === losses.length)
    return `No addition was lost in ${exact === 1 ? 'the only case' : `any of ${exact} cases`}.`;
  const { name, share, least, most } = greatest(losses, (loss) => loss.share);
  const rest = exact === 0 ? '' : ` ${exact} of ${losses.length} cases lost none.`;
  return `${name} loses ${losses.length > 1 ? 'the most: ' : ''}${shareText(share)} of its additions (${shareText(least)} to ${shareText(most)} per trial).${rest}`;
}

function chart(losses: readonly Loss[], simulated: boolean): ChartSpec {
  const datasets = backendStyles(
    losses.map((loss) => loss.backend),
    simulated,
  ).map(({ backend, style }) => ({
    ...style,
    errorBarColor: 'var(--ink)',
    grouped: false,
    data: losses.map((loss) => (loss.backend === backend ? bar(loss) : { y: loss.name, x: null })),
  }));
  const most = Math.max(0.0001, ...losses.map((loss) => loss.most));
  const title = ['% of additions lost', 'line: lowest to highest'];
  return barRows({
    names: losses.map(({ name }) => name),
    datasets,
    x: linearAxis(most, { title, divisor: 0.01, measure: { quantity: 'lost additions', unit: 'share' } }),
  });
}

function bar({ name, share, least, most }: Loss): Record<string, unknown> {
  const text = `${name}: ${shareText(share)} (${shareText(least)} to ${shareText(most)})`;
  return { y: name, x: share, xMin: least, xMax: most, figure: shareText(share), text };
}

function table(losses: readonly Loss[]): TextTwin {
  const whole = (value: number) => Math.round(value).toLocaleString('en-GB');
  const rows = losses.map(({ name, lost, ops, share, least, most }) => {
    return [name, whole(lost), whole(ops), ...[share, least, most].map(shareText)];
  });
  return {
    head: [
      'per trial, including its untimed start',
      'median lost',
      'median additions',
      'median share lost',
      'lowest',
      'highest',
    ],
    rows,
  };
}
