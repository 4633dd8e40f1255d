/** The share of a lock's acquisitions that change hands: the others are made by the thread that held it last. */

import { percent } from '../../io/quantity.ts';
import { HANDOFF_ERROR_SENTENCE, isSimulated } from '../../results/caveats/model-error.ts';
import type { Cell, Section } from '../../results/format/schema.ts';
import { paramText } from '../../results/text/param-text.ts';
import { sweepValue } from '../../results/text/row-label.ts';
import { algorithmColour, BACKEND_NAMES, pointShape } from '../../results/text/series-style.ts';
import type { SectionSummary } from '../../results/values/summary.ts';
import { median } from '../../stats/median.ts';
import { linearAxis } from '../charts/axis.ts';
import { rowBands } from '../charts/options.ts';
import { dotRows } from '../charts/row-chart.ts';
import { type ChartSpec, noChart, type TextTwin, type View } from '../charts/view.ts';

interface Share {
  readonly lock: string;
  readonly style: number;
  readonly backend: Cell['backend'];
  /** The swept parameters; empty in a section without any. */
  readonly workload: string;
  /** Median over the trials. */
  readonly share: number;
}

/** Height of a row that the points of a workload share. */
const SPREAD = 0.6;

export default {
  name: 'handoffs',
  title: 'Acquisitions that change hands',
  build(record, section, summary) {
    const shares = sharesOf(section, summary);
    if (shares.length === 0) return noChart('no trial counted handoffs');
    const meaning = 'The other acquisitions are made by the thread that held the lock last, and need no handoff.';
    return {
      sentence: isSimulated(record) ? `${meaning} ${HANDOFF_ERROR_SENTENCE}` : meaning,
      chart: chart(shares),
      table: table(shares),
    };
  },
} satisfies View;

/** In the order of the plan. */
function sharesOf(section: Section, { rows }: SectionSummary): Share[] {
  const scored = rows.filter(({ failure }) => failure === null);
  const hasBothBackends = new Set(scored.map(({ cell }) => cell.backend)).size > 1;
  return scored.flatMap(({ cell, style }) => {
    const shares = cell.trials.flatMap(({ figures }) => figures?.changedHands ?? []);
    const lock = hasBothBackends ? `${cell.subject} in ${BACKEND_NAMES[cell.backend]}` : cell.subject;
    return shares.length === 0
      ? []
      : { lock, style, backend: cell.backend, workload: workloadOf(cell, section), share: median(shares) };
  });
}

function workloadOf(cell: Cell, { x, y }: Section): string {
  const axes = [x, y].filter((axis) => typeof axis === 'string');
  return axes.map((axis) => paramText(axis, sweepValue(cell, axis) ?? 0)).join(', ');
}

/** A row for each workload; with a single workload, a row for each lock. */
function chart(shares: readonly Share[]): ChartSpec {
  const isSwept = shares[0].workload !== '';
  const rowOf = ({ lock, workload }: Share): string => (isSwept ? workload : lock);
  const names = [...new Set(shares.map(rowOf))];
  const series = [...Map.groupBy(shares, ({ lock }) => (isSwept ? lock : 'share'))];
  const datasets = series.map(([label, own], at) => {
    const shift = series.length === 1 ? 0 : (at / (series.length - 1) - 0.5) * SPREAD;
    const data = own.map((one) => ({
      x: one.share,
      xMin: one.share,
      xMax: one.share,
      y: names.indexOf(rowOf(one)) + shift,
      text: `${[one.lock, one.workload].filter(Boolean).join(', ')}: ${percent(one.share)}`,
      ...(!isSwept && { figure: percent(one.share) }),
    }));
    const colour = isSwept ? algorithmColour(own[0].style) : own.map(({ style }) => algorithmColour(style));
    return {
      label,
      data,
      pointStyle: pointShape(own[0].backend, isSwept ? own[0].style : 0),
      errorBarColor: 'transparent',
      backgroundColor: colour,
      borderColor: colour,
    };
  });
  const x = linearAxis(1, {
    title: ['% of acquisitions that change hands'],
    divisor: 0.01,
    measure: { quantity: 'handoffs', unit: 'share' },
  });
  return dotRows({ names, datasets, x, annotations: rowBands(names.length), rowPx: 18 + 8 * series.length });
}

function table(shares: readonly Share[]): TextTwin {
  if (shares[0].workload === '')
    return { head: ['lock', 'change hands'], rows: shares.map(({ lock, share }) => [lock, percent(share)]) };
  const locks = [...new Set(shares.map(({ lock }) => lock))];
  const rows = [...Map.groupBy(shares, ({ workload }) => workload)].map(([workload, own]) => [
    workload,
    ...locks.map((name) => {
      const found = own.find(({ lock }) => lock === name);
      return found ? percent(found.share) : '–';
    }),
  ]);
  return { head: ['change hands', ...locks], rows };
}
