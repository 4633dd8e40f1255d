/** The winner at each pair of two swept parameters, with its factor over the baseline: the figures of the section's takeaway. */
import { percent, times } from '../../io/quantity.ts';
import type { Cell, Figure, LabResult } from '../../results/format/schema.ts';
import { figureValue, intervalText } from '../../results/text/figure-text.ts';
import { paramText, paramValue, paramWords } from '../../results/text/param-text.ts';
import { sweepValue } from '../../results/text/row-label.ts';
import { algorithmColour } from '../../results/text/series-style.ts';
import { cellsOf } from '../../results/text/words.ts';
import { MAX_TIE_RATIO, outcomeOfGain } from '../../results/values/contest.ts';
import type { SummaryRow } from '../../results/values/summary.ts';
import { rowAxis } from '../charts/axis.ts';
import { chartOptions } from '../charts/options.ts';
import { type ChartSpec, noChart, type TextTwin, type View } from '../charts/view.ts';

const NO_WINNER = 'no clear winner';
const ROW_PX = 44;
/** So that no distinction rests on colour alone. */
const SHAPES = ['circle', 'rect', 'triangle', 'rectRot'];

interface Place {
  readonly x: number;
  readonly y: number;
  readonly winner: string;
  readonly challenger: string;
  readonly baseline: string;
  readonly gain: Figure;
  readonly ties: readonly string[];
}

interface Axes {
  readonly x: string;
  readonly y: string;
}

const TIE_RULE = ` A * marks a tie: another algorithm is within ${percent(MAX_TIE_RATIO - 1)} of the winner, and not significantly slower by more than the noise floor.`;

export default {
  name: 'winner-map',
  title: 'The winner of each workload',
  build(record, { id, x, y }, { rows }) {
    const map = record.takeaways?.find(({ section, figures }) => section === id && figures?.[0]?.ties !== undefined);
    if (x === null || y === undefined || map?.figures === undefined) return noChart('no two algorithms were compared');
    const axes = { x, y };
    const places = map.figures.map((gain) => placeOf(gain, record, axes));
    const tie = places.some(isTie) ? TIE_RULE : '';
    return {
      sentence: `Each mark shows the winner, and its speedup over ${places[0].baseline}.${tie}${keptRule(places)}`,
      chart: chart(places, axes, rows),
      table: table(places, axes, record),
    };
  },
} satisfies View;

function placeOf(gain: Figure, record: LabResult, axes: Axes): Place {
  const cells = cellsOf(record);
  const [challenger, baseline] = gain.cells.map((id) => cells.get(id) as Cell);
  const names = { challenger: challenger.subject, baseline: baseline.subject, open: NO_WINNER };
  return {
    x: sweepValue(baseline, axes.x) ?? 0,
    y: sweepValue(baseline, axes.y) ?? 0,
    winner: names[outcomeOfGain(gain)],
    challenger: names.challenger,
    baseline: names.baseline,
    gain,
    ties: (gain.ties ?? []).flatMap((id) => cells.get(id)?.subject ?? []),
  };
}

/** Why the baseline can win beside a speedup above 1; empty where it never does. */
function keptRule(places: readonly Place[]): string {
  const kept = places.find(({ winner, baseline, gain }) => winner === baseline && gain.estimate > 1);
  if (kept === undefined) return '';
  const above = kept.gain.required?.above ?? 1;
  return ` ${kept.baseline} wins where no other algorithm gains more than ${percent(above - 1)}, and the interval rules out more than ${times(Math.max(MAX_TIE_RATIO, above))}.`;
}

function isTie({ winner, ties }: Place): boolean {
  return winner !== NO_WINNER && ties.length > 0;
}

function chart(places: readonly Place[], axes: Axes, rows: readonly SummaryRow[]): ChartSpec {
  const [xs, ys] = (['x', 'y'] as const).map((axis) =>
    [...new Set(places.map((place) => place[axis]))].sort((a, b) => a - b),
  );
  const datasets = [...Map.groupBy(places, ({ winner }) => winner)].map(([label, own], at) => {
    const row = rows.find(({ cell }) => cell.subject === label);
    const colour = row ? algorithmColour(row.style) : 'var(--muted)';
    return {
      label,
      pointStyle: label === NO_WINNER ? 'crossRot' : SHAPES[at % SHAPES.length],
      backgroundColor: colour,
      borderColor: colour,
      radius: 9,
      data: own.map((place) => ({
        x: xs.indexOf(place.x),
        y: ys.indexOf(place.y),
        text: `${paramText(axes.x, place.x)}, ${paramText(axes.y, place.y)}: ${label}`,
        ...(label !== NO_WINNER && { figure: `${factorOf(place)}${isTie(place) ? '*' : ''}` }),
      })),
    };
  });
  const axis = (name: string, values: readonly number[], ...notes: string[]): Record<string, unknown> => ({
    ...rowAxis(values.map((value) => paramValue(name, value))),
    reverse: false,
    rows: false,
    title: { display: true, text: [paramWords(name), ...notes] },
  });
  return {
    type: 'scatter',
    heightPx: 135 + ROW_PX * ys.length,
    data: { datasets },
    options: chartOptions(
      axis(axes.x, xs, `speedup over ${places[0].baseline}${places.some(isTie) ? '; * tie' : ''}`),
      axis(axes.y, ys),
      {},
      true,
    ),
  };
}

function factorOf({ winner, baseline, gain }: Place): string {
  return winner === baseline ? times(1) : figureValue(gain);
}

function table(places: readonly Place[], axes: Axes, record: LabResult): TextTwin {
  const cells = cellsOf(record);
  const rows = places.map(({ x, y, winner, challenger, gain, ties }) => [
    `${paramText(axes.x, x)}, ${paramText(axes.y, y)}`,
    winner,
    winner === NO_WINNER ? 'undecided' : ties.join(', ') || '–',
    challenger,
    figureValue(gain),
    intervalText(gain, cells) || '–',
  ]);
  const speedup = `its speedup over ${places[0].baseline}`;
  return { head: ['workload', 'winner', 'ties', 'best alternative', speedup, 'confidence interval'], rows };
}
