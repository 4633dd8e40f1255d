/**
 * Warnings about a cell's numbers, computed from its raw trials so that old files profit from better rules.
 * Each has a code, a meaning that is the same wherever the code occurs, and what was seen here.
 */

import { duration, percent, times } from '../../io/quantity.ts';
import { bimodal } from '../../stats/bimodal.ts';
import { coefficientOfVariation } from '../../stats/coefficient-of-variation.ts';
import { countBlocks, MIN_BLOCKS_AT_DISTANCE } from '../../stats/distances.ts';
import { detectDrift } from '../../stats/drift.ts';
import { countOutliers } from '../../stats/outliers.ts';
import { trimmedOfEstimate } from '../../stats/paired-blocks.ts';
import { MIN_SERIES_RUNS } from '../../stats/series-ratio.ts';
import type { Cell, LabResult, Trial } from '../format/schema.ts';
import { isSeries } from '../format/series-trial.ts';
import { oversubscriptionText } from '../text/oversubscription.ts';
import { isSettled, SETTLING_TRIALS } from '../values/settled.ts';
import { cellValues, isEmpty } from '../values/value.ts';
import { lostShareOf } from './disturbance.ts';
import {
  hasFewOperations,
  hasLowOverlap,
  MIN_SIMULATED_OPERATIONS,
  MIN_SIMULATED_OVERLAP,
  medianOperations,
  medianOverlap,
} from './model-error.ts';
import { isMisplaced, memoryDoubt, pinningDoubt } from './placement-doubts.ts';

export interface Doubt {
  /** `noise/spread`; stable, so that tools may select by it. */
  readonly code: string;
  /** What was seen in this cell, with numbers. */
  readonly text: string;
}

/** Losing a time slice of 4 ms then costs at most a tenth of the trial. */
const SHORTEST_TRIAL_NS = 40e6;
/** Runs with sliced trials have more blocks, so one distorted trial counts for less. */
const MIN_SLICED_TRIAL_NS = 20e6;
const MIN_OVERLAP = 0.95;
/** Threads start and stop slightly apart in every slice. */
const MIN_SLICED_OVERLAP = 0.9;
const MAX_DELAY = 0.01;
/** The run delay of a slice includes the wait at its start. */
const MAX_SLICED_DELAY = 0.05;

const isSliced = (trial: Trial): boolean => trial.slices !== undefined;

/**
 * Blocks needed before an interval or a verdict is given. Blocks are what is resampled: the range of n of them covers the
 * median with probability 1 - 2^(1-n), 97 % for 6. In simulation (300 runs of identical code, 6 blocks, visits that differ by
 * 10 to 20 % or jump between two speeds) 95 % intervals missed the truth in 4 to 8 % and gave a wrong verdict in at most 4 %;
 * with 3 blocks of 3 trials it was 16 to 24 % and 17 %.
 */
export const FEWEST_BLOCKS = 6;

/** Returns how many blocks a confidence interval needs. In a series, each block is a whole run. */
export function minBlocksOf(cell: Cell): number {
  if (isSeries(cell)) return MIN_SERIES_RUNS;
  if (cell.selection && countBlocks(cell.selection.stored.trials) >= FEWEST_BLOCKS) return MIN_BLOCKS_AT_DISTANCE;
  return isSettled(cell) ? SETTLING_TRIALS : FEWEST_BLOCKS;
}

/** What a code means, for footnotes. */
export function meaning(code: string): string {
  return Object.hasOwn(MEANINGS, code) ? MEANINGS[code] : 'recorded during the run';
}

const MEANINGS: Readonly<Record<string, string>> = {
  'noise/spread': 'the coefficient of variation of the trials is 10 % or more',
  'noise/bimodal': 'the trials form two separate groups; a value or a ratio may lie between them',
  'noise/drift': 'the trials speed up or slow down over time',
  'noise/preempted': 'a thread was kept from its CPU in the trials that count',
  'noise/steal': 'steal time exceeded 1 %',
  'noise/throttled': 'the CPU quota throttled the threads',
  'noise/overlap': 'the threads ran together for less than 95 % of a trial, or 90 % of the median sliced trial',
  'noise/short-trial': 'a trial was shorter than 40 ms, or a sliced one shorter than 20 ms',
  'noise/warm-up': 'the code had not reached a steady speed when measuring began',
  'noise/outliers': 'more trials are far outside the rest than the trimmed mean leaves out at one end',
  'placement/oversubscribed': 'more threads than CPUs',
  'placement/unverified': 'pinning was not confirmed',
  'placement/memory-misplaced': 'the kernel reported memory on another NUMA node than the requested one',
  'placement/memory-unverified': 'the NUMA node of the memory was not confirmed',
  'simulation/overlap': `the threads ran together for less than ${percent(MIN_SIMULATED_OVERLAP)} of the median trial; the time in which they start or stop one by one can distort the value`,
  'simulation/few-operations': `the median trial had fewer than ${MIN_SIMULATED_OPERATIONS} operations, so the value is coarse`,
  'tour/sampled': 'each trial visited other pairs of CPUs; spread and interval are those of the sample',
  'stats/few-blocks': `fewer than ${FEWEST_BLOCKS} blocks, ${MIN_BLOCKS_AT_DISTANCE} at one of two distances, or ${MIN_SERIES_RUNS} runs of a series, so no interval and no verdict`,
  'stats/no-progress': 'a trial completed no operation or took no measurable time, so no ratio',
  'stats/no-figures': 'the scenario could not compute its further figures for a trial',
};

/** All doubts about a cell that has a score, in a fixed order. */
export function findDoubts(cell: Cell, record: LabResult): Doubt[] {
  const doubts: Doubt[] = [];
  const add = (code: string, text: string | null) => {
    if (text !== null) doubts.push({ code, text });
  };
  const values = cellValues(cell);
  const { trials } = cell;
  const blocks = countBlocks(trials);
  const needed = minBlocksOf(cell);
  add('stats/few-blocks', blocks < needed ? `${blocks} of ${needed} ${isSeries(cell) ? 'runs' : 'blocks'}` : null);
  const stalled = trials.filter(isEmpty).length;
  add('stats/no-progress', stalled > 0 ? `${stalled} of ${trials.length} trials` : null);
  // Where the result is what happened, trials may differ in speed.
  const isTimed = cell.outcomes === undefined;
  add('simulation/overlap', hasLowOverlap(cell) ? `${percent(medianOverlap(cell))} in the median trial` : null);
  add('simulation/few-operations', hasFewOperations(cell) ? `${medianOperations(cell)} in the median trial` : null);
  if (cell.simulated || cell.simulatedNetwork) return doubts; // virtual time has no noise
  if (stalled === 0 && isTimed) shapeDoubts(values, add);
  add('noise/short-trial', shortest(trials));
  add('noise/preempted', cell.lostShare === undefined ? preempted(trials) : lostTime(cell, record));
  add('noise/overlap', oversubscriptionText(cell, record) === null ? leastOverlap(cell) : null);
  add(
    'noise/warm-up',
    cell.warmup.steady || !isTimed ? null : `after ${cell.warmup.trials} warm-up trials in all blocks`,
  );
  add('placement/oversubscribed', oversubscriptionText(cell, record));
  add('placement/unverified', pinningDoubt(cell));
  add(isMisplaced(cell) ? 'placement/memory-misplaced' : 'placement/memory-unverified', memoryDoubt(cell, record));
  for (const [code, count] of recordedWarnings(trials)) {
    if (!doubts.some((doubt) => doubt.code === code)) add(code, `${count} of ${trials.length} trials`);
  }
  return doubts;
}

function shapeDoubts(values: number[], add: (code: string, text: string | null) => void): void {
  const spread = coefficientOfVariation(values);
  add('noise/spread', spread >= 0.1 ? `${percent(spread)} coefficient of variation` : null);
  const modes = bimodal(values);
  add('noise/bimodal', modes === null ? null : `two groups, ${times(modes.highMode / modes.lowMode)} apart`);
  const { drifting, rank } = detectDrift(values);
  if (drifting) add('noise/drift', `rank correlation with trial number ${rank.toFixed(2)}`);
  const { severe } = countOutliers(values);
  const mayCount = severe > trimmedOfEstimate(values.length);
  add('noise/outliers', mayCount ? `${severe} of ${values.length} trials beyond 3 interquartile ranges` : null);
}

function shortest(trials: readonly Trial[]): string | null {
  // A trial that knows its lost time may have been shortened to avoid a disturbance.
  const ns = Math.min(...trials.filter(({ lostNs }) => lostNs === undefined).map((trial) => trial.durationNs));
  return ns < (trials.some(isSliced) ? MIN_SLICED_TRIAL_NS : SHORTEST_TRIAL_NS)
    ? `shortest trial ${duration(ns)}`
    : null;
}

/** This is the evidence of the run's notice about disturbed cases. */
function lostTime(cell: Cell, record: LabResult): string | null {
  const share = lostShareOf(cell, record);
  return share > 0 ? `${percent(share)} of the time` : null;
}

/** For cases without a lost share. Run delay is the better evidence: a switch that costs no time is harmless. Switches count where it is unknown. */
function preempted(trials: readonly Trial[]): string | null {
  let affected = 0;
  let longest = 0;
  for (const trial of trials) {
    const delays = trial.perThread.map((thread) =>
      thread.runDelayNs === null
        ? (thread.involuntarySwitches ?? 0) > 0
          ? 1
          : 0
        : thread.runDelayNs / trial.durationNs,
    );
    const worst = Math.max(0, ...delays);
    if (worst > (isSliced(trial) ? MAX_SLICED_DELAY : MAX_DELAY)) affected += 1;
    longest = Math.max(longest, worst);
  }
  if (affected * 4 < trials.length || affected === 0) return null;
  const of = `${affected} of ${trials.length} trials`;
  return longest === 1 ? `${of} with involuntary switches` : `${of}, up to ${percent(longest)} of the time`;
}

function leastOverlap(cell: Cell): string | null {
  if (cell.trials.some(isSliced)) {
    const usual = medianOverlap(cell);
    return usual < MIN_SLICED_OVERLAP ? `${percent(usual)} in the median trial` : null;
  }
  const least = Math.min(...cell.trials.map((trial) => trial.overlap ?? 1));
  return least < MIN_OVERLAP ? `${percent(least)} in the worst trial` : null;
}

function recordedWarnings(trials: readonly Trial[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const code of trials.flatMap((trial) => trial.warnings)) counts.set(code, (counts.get(code) ?? 0) + 1);
  return counts;
}
