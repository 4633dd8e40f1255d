/** The speeds at both distances between the CPUs, with a dot for each trial. */

import { type Content, html } from '../../io/html/html.ts';
import { shortDuration, shortTimes } from '../../io/quantity.ts';
import type { DistanceEffect, DistanceEffects, OverviewTable } from '../../results/format/schema.ts';
import { isWithinTie } from '../../results/values/contest.ts';
import type { Mark } from '../../results/values/shown-figure.ts';
import { dotScale, renderDotAxis, renderDots, renderTrials } from './dots.ts';
import type { CsvEntry } from './figure-csv.ts';
import { folded, scrolling } from './section.ts';
import { csvAttribute, trialEntries } from './table-csv.ts';

/** A distance effect is about a time, a speedup or else a rate, and stores only its unit. */
const QUANTITIES: Readonly<Record<string, string>> = { ns: 'time', x: 'speedup' };

/**
 * Renders nothing if there are no dots to draw.
 *
 * @param roundTripsNs - near and far.
 * @param table - the one whose values these are. Its title and its caption give their unit and their workload.
 */
export function renderNearAndFar(
  { sentence, cause, values }: DistanceEffects,
  roundTripsNs: readonly number[],
  table: Pick<OverviewTable, 'title' | 'caption'>,
): Content {
  if (values.length === 0) return false;
  const [near, far] = roundTripsNs.map((ns) => shortDuration(ns));
  const workloads = [...Map.groupBy(values, ({ workload }) => workload).values()];
  const key = html`<figcaption>${table.caption} Each dot is one trial: blue when near, and orange when far. ${values.some(isUnclear) && 'A question mark means that the trials scatter too much to be sure.'}</figcaption>`;
  return html`<p><b>${sentence}</b> ${cause}</p>
<p>The hypervisor moved the CPUs during this run. A core-to-core round trip took ${near} when they were near, and ${far} when they were far apart.</p>
<figure class="screen drawn near-and-far"${csvAttribute(values.flatMap(entriesOf))}><p class="caption"><b>${table.title}</b></p>${workloads.map(renderWorkload)}${key}</figure>
<div class="folds inline">${folded('The trials as numbers', workloads.map(renderWorkloadTrials))}</div>`;
}

/** Only a real machine's CPUs can be moved. */
function entriesOf(effect: DistanceEffect): CsvEntry[] {
  const { workload, name, unit, slowdown } = effect;
  const common = { group: workload, row: name, source: 'measured', marks: [] } as const;
  const speeds = (['near', 'far'] as const).flatMap((column) => {
    const { estimate, trials } = effect[column];
    const own = { ...common, column, quantity: QUANTITIES[unit] ?? 'throughput', unit };
    return [{ ...own, value: estimate }, ...trialEntries(own, trials)];
  });
  if (slowdown === undefined) return speeds;
  const marks: Mark[] = isUnclear(effect) ? ['undecided'] : [];
  return [...speeds, { ...common, column: 'when far', quantity: 'slowdown', unit: 'x', value: slowdown, marks }];
}

function isUnclear({ slowdown, isClear }: DistanceEffect): boolean {
  return isLarge(slowdown) && !isClear;
}

function renderWorkloadTrials(effects: readonly DistanceEffect[]): Content {
  const [{ workload }] = effects;
  const rows = effects.flatMap(({ name, unit, near, far }) => [
    { name: `${name}, near`, unit, values: near.trials },
    { name: `${name}, far`, unit, values: far.trials },
  ]);
  return renderTrials(workload === undefined ? 'each trial' : `${workload}, each trial`, rows);
}

function renderWorkload(effects: readonly DistanceEffect[]): Content {
  const [{ workload = '', unit }] = effects;
  const trials = effects.flatMap(({ near, far }) => [...near.trials, ...far.trials]);
  const scale = dotScale(trials, unit);
  const rows = effects.map((effect) => {
    const { name, near, far } = effect;
    const groups = [
      { values: near.trials, tone: 'compared' },
      { values: far.trials, tone: 'far' },
    ];
    const dots = renderDots(scale, groups, [near.estimate, far.estimate]);
    const values = [near, far].map(({ estimate }) => html`<td class="number">${scale.text(estimate)}</td>`);
    return html`<tr><th scope="row"><b>${name}</b></th><td class="dots">${dots}</td>${values}<td class="number">${changeText(effect)}</td></tr>`;
  });
  const heads = ['near', 'far', 'when far'].map((head) => html`<th scope="col" class="number">${head}</th>`);
  const head = html`<tr><th scope="col"><b>${workload}</b></th><td class="dots"></td>${heads}</tr>`;
  const foot = html`<tr><td></td><td class="dots">${renderDotAxis(scale)}</td><td colspan="3"></td></tr>`;
  const table = html`<table><thead>${head}</thead><tbody>${rows}</tbody><tfoot>${foot}</tfoot></table>`;
  return scrolling(['Near and far', workload].filter(Boolean).join(': '), table);
}

function isLarge(slowdown: number = 1): boolean {
  return !isWithinTie(slowdown);
}

function changeText({ slowdown, isClear }: DistanceEffect): Content {
  if (slowdown === undefined) return 'too few trials';
  if (!isLarge(slowdown)) return 'about the same';
  const text = slowdown > 1 ? `${shortTimes(slowdown)} slower` : `${shortTimes(1 / slowdown)} faster`;
  if (!isClear) return `${text}?`;
  return slowdown < 1 ? html`<em>${text}</em>` : text;
}
