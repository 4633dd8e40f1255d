/** Horizontal bars that each show how a whole is shared out: all of one length, with a figure at the end. */
import { linearAxis, type Measure } from './axis.ts';
import { barRows } from './row-chart.ts';
import type { ChartSpec } from './view.ts';

export interface Part {
  readonly label: string;
  readonly colour: string;
}

export interface SharedBar {
  readonly name: string;
  /** Written beside the bar. */
  readonly figure: string;
  /** The number in `figure`, or `null` if that is empty or repeats a share. */
  readonly value: (Measure & { readonly value: number }) | null;
  /** Of each part, in the order of the parts, from 0 to 1; together 1. Missing ones are 0. */
  readonly shares: readonly number[];
  /** What each part is in this bar, if it is not the same in all. */
  readonly names?: readonly string[];
}

/** Parts smaller than this share have no room for a number of their own. */
const SMALLEST_LABELLED = 0.15;
/** Smaller ones have no room for a name on a phone. */
const SMALLEST_NAMED = 0.45;
/** Smaller ones would be nothing but the gap after them. */
const SMALLEST_WITH_GAP = 0.01;

/** Parts that no bar has are left out. */
export function stackedBars(parts: readonly Part[], bars: readonly SharedBar[], title: readonly string[]): ChartSpec {
  const shareOf = ({ shares }: SharedBar, part: number) => shares[part] ?? 0;
  const datasets = parts.map(({ label, colour }, part) => ({
    label,
    backgroundColor: colour,
    borderColor: 'var(--paper)',
    borderWidth: bars.map((bar) => (shareOf(bar, part) < SMALLEST_WITH_GAP ? 0 : { right: 1.5 })),
    borderSkipped: false,
    stacked: true,
    data: bars.map((bar) => {
      const x = 100 * shareOf(bar, part);
      const name = bar.names?.[part];
      const point = { y: bar.name, x, text: `${bar.name}, ${name ?? label}: ${x.toFixed(1)} %` };
      const figure = `${name === undefined || shareOf(bar, part) < SMALLEST_NAMED ? '' : `${name} `}${x.toFixed(0)}`;
      return shareOf(bar, part) < SMALLEST_LABELLED ? point : { ...point, figure };
    }),
  }));
  const present = datasets.filter((_, part) => bars.some((bar) => shareOf(bar, part) > 0));
  const totals = { label: 'total', legend: false, data: bars.map(({ name, figure }) => ({ y: name, x: 0, figure })) };
  const names = bars.map(({ name }) => name);
  const marks = [0, 50, 100].map((value) => ({ value, label: String(value) }));
  const x = { ...linearAxis(100, { title, measure: { quantity: title[0], unit: '%' } }), marks };
  const furtherValues = bars.flatMap(({ name, value }) => (value ? { row: name, ...value } : []));
  return { ...barRows({ names, datasets: [...present, totals], x, rowPx: 30 }), furtherValues };
}
