/** A dot for each trial on a logarithmic line, for a cell of a table. Positions are percentages, so the line fits any width. */
import { type Html, html } from '../../io/html/html.ts';
import { statedValue } from '../../results/text/figure-text.ts';
import { logAxis, markText } from '../charts/axis.ts';
import { scrolling } from './section.ts';

const HEIGHT_PX = 24;
const DOT_RADIUS_PX = 4;
/** More labels would overlap on a phone. */
const MAX_MARKS = 4;
/** A label nearer than this to the limit's would overlap it. */
const MIN_LABEL_GAP_PERCENT = 17;

export interface DotScale {
  readonly marks: readonly number[];
  readonly unit: string;
  /** A dashed line, such as the length of a trial. */
  readonly limit?: { readonly value: number; readonly label: string } | undefined;
  /** Returns the distance from the left edge, in percent. */
  position(value: number): number;
  text(value: number): string;
}

/** Trials with one colour. */
export interface DotGroup {
  readonly values: readonly number[];
  /** A class of overview.css. */
  readonly tone?: string | undefined;
}

/** @param values - of all rows that share the scale; at least one is positive. */
export function dotScale(values: readonly number[], unit: string, limit?: DotScale['limit']): DotScale {
  const positive = [...values, limit?.value ?? 0].filter((value) => value > 0);
  const { min, max, marks } = logAxis(Math.min(...positive), Math.max(...positive), { title: '' });
  const all = marks.map(({ value }) => value);
  const decades = all.filter((value) => Number.isInteger(Number(Math.log10(value).toFixed(6))));
  const round = all.length > MAX_MARKS && decades.length > 1 ? decades : all;
  const step = Math.ceil(round.length / MAX_MARKS);
  return {
    marks: round.filter((_, at) => at % step === 0),
    unit,
    limit,
    position: (value) => 4 + (88 * Math.log(Math.max(value, min) / min)) / Math.log(max / min),
    text: (value) => valueText(value, unit),
  };
}

export function renderDotAxis(scale: DotScale): Html {
  const { marks, unit, limit, position } = scale;
  const isClear = (value: number): boolean =>
    limit === undefined || Math.abs(position(value) - position(limit.value)) >= MIN_LABEL_GAP_PERCENT;
  const labels = [
    ...marks.filter(isClear).map((value) => ({ value, label: markText(value, unit) })),
    limit ?? [],
  ].flat();
  const texts = labels.map(({ value, label }) => html`<text x="${percent(scale, value)}" y="14">${label}</text>`);
  return html`<svg height="${HEIGHT_PX}" aria-hidden="true">${texts}</svg>`;
}

/** @param ends - two values that a line connects. */
export function renderDots(scale: DotScale, groups: readonly DotGroup[], ends?: readonly [number, number]): Html {
  const middle = HEIGHT_PX / 2;
  const vertical = (value: number, name: string): Html =>
    html`<line class="${name}" x1="${percent(scale, value)}" x2="${percent(scale, value)}" y1="0" y2="100%"/>`;
  const grid = [
    scale.marks.map((value) => vertical(value, 'grid')),
    scale.limit && vertical(scale.limit.value, 'limit'),
  ];
  const link =
    ends &&
    html`<line class="link" x1="${percent(scale, ends[0])}" x2="${percent(scale, ends[1])}" y1="${middle}" y2="${middle}"/>`;
  const dots = groups.flatMap(({ values, tone }) =>
    values.map(
      (value) =>
        html`<circle class="${tone}" cx="${percent(scale, value)}" cy="${middle}" r="${DOT_RADIUS_PX}"><title>${scale.text(value)}</title></circle>`,
    ),
  );
  return html`<svg height="${HEIGHT_PX}" aria-hidden="true">${grid}${link}${dots}</svg>`;
}

/** The values of a row's dots. */
export interface TrialRow {
  readonly name: string;
  readonly unit: string;
  readonly values: readonly number[];
}

/** Lists what the dots show, for readers who cannot point at them. */
export function renderTrials(title: string, rows: readonly TrialRow[]): Html {
  const body = rows.map(({ name, unit, values }) => {
    const texts = values.map((value) => html`<span>${valueText(value, unit)}</span> `);
    return html`<tr><th scope="row">${name}</th><td class="trials">${texts}</td></tr>`;
  });
  const head = html`<tr><td></td><th scope="col">${title}</th></tr>`;
  return scrolling(title, html`<table class="cases"><thead>${head}</thead><tbody>${body}</tbody></table>`);
}

function valueText(estimate: number, unit: string): string {
  return statedValue({ cells: [], quantity: '', unit, estimate, low: null, high: null });
}

function percent({ position }: DotScale, value: number): string {
  return `${position(value).toFixed(2)}%`;
}
