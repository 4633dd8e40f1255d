/** How the speeds of a table change when the host moves the CPUs far apart. */

import { listed } from '../../io/counted.ts';
import { shortTimes, twoDigits } from '../../io/quantity.ts';
import { distortionOf } from '../../results/caveats/disturbance.ts';
import type { DistanceEffect, DistanceEffects, Figure } from '../../results/format/schema.ts';
import { operationName } from '../../results/text/operation-name.ts';
import { directionBeyond, exceedsTie, isWithinTie } from '../../results/values/contest.ts';
import { isPositive } from '../../results/values/series.ts';
import { cellValues, nsPerOp } from '../../results/values/value.ts';
import { welch } from '../../stats/welch.ts';
import { HANDOFFS, RETRIES } from './counts.ts';
import type { Findings } from './findings.ts';
import type { Entry } from './overview.ts';
import { showsSpeed, speedOf } from './overview-values.ts';
import { COST } from './quantities.ts';

/** A single trial says nothing about the noise. */
export const MIN_TRIALS_FOR_RATIO = 2;

/** Rarer retries or handoffs cannot explain the time of an operation. */
const MIN_EVENTS_PER_OPERATION = 0.05;

/** A value of a table at both distances. */
export interface AtBothDistances {
  readonly name: string;
  /** The head of its column, if the table has several. */
  readonly workload: string | undefined;
  readonly near: Entry;
  readonly far: Entry;
}

type Measured = AtBothDistances & { readonly effect: DistanceEffect };

export function distanceEffects(found: Findings, values: readonly AtBothDistances[]): DistanceEffects | undefined {
  const measured = values
    .filter(({ near, far }) => showsSpeed(near) && speedOf(near) > 0 && speedOf(far) > 0)
    .map((own): Measured => ({ ...own, effect: effectOf(own) }));
  if (measured.length === 0) return undefined;
  const matters = (workload: string | undefined): boolean =>
    workload === undefined || measured.some((own) => own.workload === workload && own.effect.isClear);
  const shown = measured.filter(({ workload }) => matters(workload));
  const faster = measured.filter(({ effect }) => effect.isClear && Number(effect.slowdown) < 1);
  const cause = faster.flatMap((own) => causeOf(found, own) ?? []).at(0);
  return { sentence: summaryOf(measured, faster), ...(cause && { cause }), values: shown.map(({ effect }) => effect) };
}

function effectOf({ name, workload, near, far }: AtBothDistances): DistanceEffect {
  const [nearTrials, farTrials] = [near, far].map(trialValues);
  const effect = {
    name,
    ...(workload !== undefined && { workload }),
    unit: (near.figure as Figure).unit,
    near: { estimate: (near.figure as Figure).estimate, trials: nearTrials },
    far: { estimate: (far.figure as Figure).estimate, trials: farTrials },
  };
  if (Math.min(nearTrials.length, farTrials.length) < MIN_TRIALS_FOR_RATIO) return { ...effect, isClear: false };
  const slowdown = speedOf(near) / speedOf(far);
  const isLarge = !isWithinTie(slowdown);
  const disturbance = distortionOf(near.row.cell) * distortionOf(far.row.cell);
  const differs = directionBeyond(welch(nearTrials, farTrials).ratio, disturbance) !== 'unclear';
  return { ...effect, slowdown, isClear: isLarge && differs };
}

/** Returns each trial in the unit of the table's value, which may be a time, a rate or a speedup. */
function trialValues({ row: { cell, perOpNs }, figure }: Entry): number[] {
  const { estimate, quantity } = figure as Figure;
  const slowdowns = cellValues(cell).map((value) => nsPerOp(cell, value) / Number(perOpNs));
  return slowdowns.map((own) => (quantity === COST.id ? estimate * own : estimate / own)).filter(isPositive);
}

function summaryOf(measured: readonly Measured[], faster: readonly Measured[]): string {
  const compared = measured.filter(({ effect }) => effect.slowdown !== undefined);
  if (compared.length === 0) return 'The run has too few trials at one of the two distances to compare them.';
  const slower = compared.filter((own) => own.effect.isClear && !faster.includes(own));
  const worst = slower.toSorted((a, b) => Number(b.effect.slowdown) - Number(a.effect.slowdown)).at(0);
  if (worst === undefined && faster.length === 0) return 'The distance made no clear difference to any speed.';

  const speedups = [...Map.groupBy(faster, ({ workload }) => workload).values()].map(speedupSentence);
  return [...speedups, ...(worst ? [slowdownSentence(worst)] : [])].join(' ');
}

/** It claims no superlative, because a value whose change is not clear may show a larger one. */
function slowdownSentence(worst: Measured): string {
  const factor = shortTimes(Number(worst.effect.slowdown));
  return `When the cores are far apart, ${worst.name} takes ${factor} as long${inWorkload(worst)}.`;
}

function inWorkload({ workload }: Measured): string {
  return workload === undefined ? '' : ` in “${workload}”`;
}

/** @param faster - of one workload. */
function speedupSentence(faster: readonly Measured[]): string {
  const largest = shortTimes(Math.max(...faster.map(({ effect }) => 1 / Number(effect.slowdown))));
  const names = listed(faster.map(({ name }) => name));
  const predicate = faster.length > 1 ? `are up to ${largest} as fast` : `is ${largest} as fast`;
  const { workload } = faster[0];
  const place = workload === undefined ? '' : `In “${workload}”, `;
  return `${place}${names} ${predicate} when the cores are far apart as when they are near.`;
}

/** A core that keeps the cache line for longer hands it over less often, and fewer of its attempts fail. */
function causeOf(found: Findings, { name, near, far }: Measured): string | undefined {
  for (const { name: events, quantity } of [RETRIES, HANDOFFS]) {
    const [whenNear, whenFar] = [near, far].map(({ row }) => quantity.measure(found, row, undefined)?.estimate);
    if (whenNear === undefined || whenFar === undefined) continue;
    if (whenNear < MIN_EVENTS_PER_OPERATION || !exceedsTie(whenNear / whenFar)) continue;
    const evidence = `${name} has ${twoDigits(whenFar)} ${events} per ${operationName(near.row.cell.metric)} when far, and ${twoDigits(whenNear)} when near`;
    return `The speedup arises because a core keeps the cache line for longer while a distant one fetches it: ${evidence}.`;
  }
  return undefined;
}
