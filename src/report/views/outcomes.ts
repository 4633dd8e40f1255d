/**
 * How often the threads saw what only a reordering explains, on a logarithmic scale: from one in a million to most. Cells
 * that never did are in the section's table, with the limit that this sets.
 */

import type { Cell } from '../../results/format/schema.ts';
import { cellName } from '../../results/text/cell-name.ts';
import { withDetails } from '../../results/text/row-label.ts';
import { backendStyles, pointShape } from '../../results/text/series-style.ts';
import {
  countText,
  outcomesOf,
  overlapSentence,
  reorderedOf,
  type SeenOutcome,
  shareRange,
  shareText,
} from '../../results/values/outcomes.ts';
import type { SectionSummary, SummaryRow } from '../../results/values/summary.ts';
import type { Interval } from '../../stats/interval.ts';
import { wilsonInterval } from '../../stats/wilson.ts';
import { logAxis } from '../charts/axis.ts';
import { dotRows } from '../charts/row-chart.ts';
import { type ChartSpec, noChart, type View } from '../charts/view.ts';

interface Test {
  readonly name: string;
  readonly row: SummaryRow;
  readonly total: number;
}

interface Reordered {
  readonly name: string;
  readonly backend: Cell['backend'];
  readonly outcome: SeenOutcome;
}

const PER_MILLION = 1e6;

const NOTATION = 'An outcome lists the values read, then the final value of each variable that is written twice.';

export default {
  name: 'outcomes',
  title: 'What the threads saw',
  build(_record, _section, summary) {
    const tests = summary.rows.flatMap((row): Test[] => {
      const [first] = outcomesOf(row.cell);
      return first === undefined ? [] : [{ name: cellName(row, summary), row, total: first.total }];
    });
    if (tests.length === 0) return noChart('no case counted outcomes');
    const seen = tests.flatMap(({ name, row: { cell } }): Reordered[] => {
      const outcome = reorderedOf(cell);
      return outcome === null || outcome.times === 0 ? [] : [{ name, backend: cell.backend, outcome }];
    });
    return { sentence: sentence(tests, seen, summary), chart: seen.length === 0 ? null : chart(seen), table: null };
  },
} satisfies View;

function sentence(tests: readonly Test[], seen: readonly Reordered[], summary: SectionSummary): string {
  const overlap = overlapSentence(summary);
  if (seen.length === 0) {
    const total = countText(tests.reduce((sum, test) => sum + test.total, 0));
    return `An interleaving explains each of ${total} outcomes. ${overlap}`.trim();
  }
  const forbidden = seen.some(({ outcome }) => outcome.grade === 'forbidden') ? 'A forbidden outcome occurred. ' : '';
  return `${forbidden}The chart shows the ${seen.length} of ${tests.length} cases with an outcome that no interleaving explains. ${NOTATION} ${overlap}`.trim();
}

function chart(seen: readonly Reordered[]): ChartSpec {
  const shares = seen.map(({ outcome: { times, total } }) => wilsonInterval(times, total));
  const datasets = backendStyles(seen.map(({ backend }) => backend)).map(({ backend, style }) => ({
    ...style,
    pointStyle: pointShape(backend),
    data: seen.flatMap((one, y) => (one.backend === backend ? [dot(one, shares[y], y)] : [])),
  }));
  const [least, most] = [Math.min(...shares.map(({ low }) => low)), Math.max(...shares.map(({ high }) => high))].map(
    (share) => share * PER_MILLION,
  );
  const names = seen.map(({ name, outcome }) => withDetails(name, [outcome.name]));
  return dotRows({
    names,
    datasets,
    x: logAxis(least, most, {
      title: 'per million outcomes',
      measure: { quantity: 'reorderings', unit: 'per million' },
    }),
  });
}

function dot({ name, outcome }: Reordered, { estimate, low, high }: Interval, y: number): Record<string, unknown> {
  const text = `${name}, ${outcome.name}: ${shareText(outcome)} (${shareRange(outcome)})`;
  const [x, xMin, xMax] = [estimate, low, high].map((share) => share * PER_MILLION);
  return { x, y, xMin, xMax, figure: shareText(outcome), text };
}
