/** The Method section of a page: how the run was measured or simulated. */
import { counted } from '../../io/counted.ts';
import { type Html, html } from '../../io/html/html.ts';
import { duration, percent, scaleFor, significant, singular } from '../../io/quantity.ts';
import { FEWEST_BLOCKS } from '../../results/caveats/doubts.ts';
import { isSimulated } from '../../results/caveats/model-error.ts';
import { noiseFloor } from '../../results/caveats/noise-floor.ts';
import type { Cell, LabResult, Trial } from '../../results/format/schema.ts';
import { MAX_TIE_RATIO } from '../../results/values/contest.ts';
import { threadOps } from '../../results/values/thread-shares.ts';
import { medianTrialNs } from '../../results/values/value.ts';
import { quantile } from '../../stats/quantile.ts';
import { facts } from './section.ts';

const VERIFICATION =
  'Every trial checks what its algorithm guarantees, such as that nothing is lost, duplicated or reordered. A case that fails this once has no result.';

export function renderMethod(record: LabResult): Html {
  return isSimulated(record) ? renderSimulation(record) : renderMeasurement(record);
}

function renderSimulation(record: LabResult): Html {
  const { config } = record;
  const measured = record.cells.filter(({ trials }) => trials.length > 0);
  return html`<ul class="plain">
<li>The algorithms ran in virtual time on a model of the machine’s caches and scheduler. docs/reference/simulated.md describes the model and how the error of its times was measured. Other quantities, such as fairness or the share of lost updates, have not been validated.</li>
<li>The model has no TLB and no cache capacities, so remarks about them apply only to real hardware. SMT does not slow atomic writes or work of a fixed duration, so these can scale with hardware threads as if they were cores.</li>
<li>A cache line is named after the words in it. Lines without a named word, such as most of an array, count towards the last name before them (“SLOTS onwards”). Transfers for non-atomic stores that the store buffer absorbs are not counted, nor is the wait for that buffer to drain. A case’s value is a trimmed geometric mean of its trials, whereas stall times are not trimmed.</li>
<li>${trialValueText(measured)}</li>
<li>Times and ratios have no confidence intervals, because those would cover only the variation between simulated trials, not the model’s error. That variation can be large for oversubscribed threads, and for a queue lock across sockets or L3 caches, whose threads keep their order for a whole trial. An order that keeps neighbours together favours such a lock. Verdicts allow for the variation, so a value near its bound can be inconclusive, and the ranges of fitted parameters show it.</li>
<li>${VERIFICATION}</li>
<li>Differences below ${percent(noiseFloor(record).ratio)} are treated as equal.</li>
</ul>
${facts([
  ['Seed', String(config.seed)],
  ['Preset', config.effort],
  ['Trials', trialsText(measured)],
])}`;
}

const SLOW_CONTROL = 'A slow first value can also mean that V8 had not yet optimized the control.';

function renderMeasurement(record: LabResult): Html {
  const { config, environment, controls, cells } = record;
  const { timer, before, after, otherLoadPct = null } = environment;
  const measured = cells.filter(({ trials }) => trials.length > 0);
  const simulated = cells.filter(({ simulatedNetwork }) => simulatedNetwork).length;
  const floor = noiseFloor(record);
  const isSliced = cells.some(({ trials }) => trials.some(({ slices }) => slices !== undefined));
  const hasOutcomes = cells.some(({ outcomes }) => outcomes !== undefined);
  const isVerified = !record.warnings.some(({ code }) => code === 'function/not-deterministic');
  const verified = cells.filter((cell) => cell.placement.verified).length;
  const load = before.load1 === null || after.load1 === null ? null : `${before.load1} before, ${after.load1} after`;
  const roundTripsNs = cells.flatMap(({ trials }) => trials.flatMap(({ controlNs }) => controlNs ?? []));
  const controlText = controls.map(({ name, value, unit }) => `${name}: ${controlFigure(value, unit)}`).join('; ');
  return html`
<ul class="plain">
<li>The cases were measured in ${threadsText(record)}${simulated > 0 && `, except ${simulated} that ran in virtual time on a simulated network`}. The order was ${config.order.replaceAll('-', ' ')}: the cases take turns, so that drift affects all of them alike.</li>
<li>${warmupText(measured)}</li>
<li>${verified} of ${counted(cells.length, 'case')} ran on CPUs that were confirmed after pinning.</li>
${isVerified && html`<li>${VERIFICATION}</li>`}
${isSliced && html`<li>Where possible, the compared cases ran in short alternating slices, and a trial combines the time, operations and samples of its slices.</li>`}
<li>A value is the trimmed geometric mean over blocks, and a speedup is the quotient of two values. ${trialValueText(measured)}</li>
<li>Their confidence intervals (95 % CI) are Yuen’s. With fewer than 10 blocks they are Student’s, of all blocks, so an outlier widens them on its side. They take the block as the independent unit, and need at least ${FEWEST_BLOCKS} blocks. Fitted parameters and medians of other quantities, such as a share in each trial, have bootstrap intervals; shares and percentiles of the samples of all trials together have Wilson’s, which ignore differences between blocks. ${hasOutcomes && 'An outcome that never occurred in n runs has the one-sided 95 % bound 3/n. '}Some derived quantities combine the ends of their parts’ intervals, which is conservative. The upper end for a ratio of percentiles also allows for a clock read in each sample. One process measured everything, so another run may differ by more than they show.</li>
<li>The interval of a speedup is paired by block. A case is faster or slower if the whole confidence interval is outside the noise floor, the same if it is inside, and otherwise inconclusive. A note such as (+12 trials) estimates how many more would decide it.</li>
<li>A case ties with the fastest if it is not slower by this rule, after correcting for the number of comparisons, and its value is within ${percent(MAX_TIE_RATIO - 1)}. That does not show that the two are the same.</li>
<li>The noise floor is ${percent(floor.ratio)} (${floor.from}).</li>
</ul>
${facts([
  ['Seed', String(config.seed)],
  ['Preset', config.effort],
  ['Trials', trialsText(measured)],
  [
    'Timer',
    `${timer.source}, resolution ${timer.resolutionNs === null ? 'unknown' : `${duration(timer.resolutionNs)} or finer`}, cost per read${timer.napNs === undefined ? ' before warm-up' : ''} ${timer.overheadNs === null ? 'unknown' : duration(timer.overheadNs)}${timer.napNs ? `, shortest sleep ${duration(timer.napNs)}` : ''}`,
  ],
  ...(otherLoadPct === null ? [] : [['Other programs', `${otherLoadPct} % of the CPUs, between blocks`] as const]),
  ...(load === null ? [] : [['Load average', `${load}, including this run and earlier programs`] as const]),
  ...(roundTripsNs.length === 0 ? [] : [['Round trips', roundTripText(roundTripsNs)] as const]),
  ...(controlText === '' ? [] : [['Controls', `${controlText}. ${SLOW_CONTROL}`] as const]),
  [
    'Packages',
    Object.entries(record.machine.packages)
      .map(([name, version]) => `${name} ${version ?? 'unknown'}`)
      .join(', '),
  ],
])}`;
}

/** For a section in which many threads complete operations: its times can be far below what one operation takes. */
export function inverseThroughputNote(cells: readonly Cell[]): string {
  const shared = cells.find(({ metric, trials }) => metric.unit === 'ops/s' && trials.some(isSumOfManyThreads));
  if (shared === undefined) return '';
  return `The time per ${singular(shared.metric.ops)} is the inverse of the throughput of all threads together, not a latency.`;
}

/** Not so if one thread completes all counted operations, as a single reader among writers does. */
function isSumOfManyThreads(trial: Trial): boolean {
  const active = threadOps(trial).filter((ops) => ops > 0);
  return active.length > 2 && active.every((ops) => ops < trial.ops);
}

function trialValueText(cells: readonly Cell[]): string {
  const medians = cells.filter(({ trials }) => trials.some(({ value }) => value !== undefined)).length;
  const quotient =
    'the elapsed time divided by the operations of all threads together, unless its section says otherwise';
  if (medians === 0) return `A trial’s time per operation is ${quotient}.`;
  const others = medians < cells.length ? ` In the others it is ${quotient}.` : '';
  return `In ${medians} of ${counted(cells.length, 'case')} with trials, a trial’s time per operation is the median of its samples, which ignores rare slow ones. A sample times one operation or averages several.${others}`;
}

function threadsText({ config }: LabResult): string {
  if (config.method !== undefined)
    return 'worker threads, with new memory and newly compiled code for each visit. Where a visit lasted several blocks, the intervals of values and speedups allow for differences between visits';
  return config.params.keepsThreads ? 'threads that lasted for the whole run' : 'worker threads of their own';
}

function warmupText(cells: readonly Cell[]): string {
  const warmed = cells.filter(({ warmup }) => warmup.trials > 0).length;
  const others = warmed < cells.length ? ' The others time a single use, or do any warm-up within each trial.' : '';
  return `${warmed} of ${counted(cells.length, 'measured case')} began with warm-up trials.${others}`;
}

/** As measured: slices, drivers and slow operations make trials longer than the preset says. */
function trialsText(cells: readonly Cell[]): string {
  if (cells.length === 0) return 'none';
  const counts = cells.map(({ trials }) => trials.length);
  const lengthsNs = cells.filter(({ simulatedNetwork }) => !simulatedNetwork).map(medianTrialNs);
  const lengths = lengthsNs.length === 0 ? '' : `, with a median length of ${rangeText(lengthsNs, duration)}`;
  return `${rangeText(counts, String)} per case${lengths}`;
}

/** A virtual machine switches between phases, which the control's median hides. */
function roundTripText(timesNs: readonly number[]): string {
  const ends = [quantile(timesNs, 0.05), quantile(timesNs, 0.95)];
  return `between two CPUs, ${rangeText(ends, duration)} in the middle 90 % of the trials; the control is their median`;
}

function rangeText(values: readonly number[], format: (value: number) => string): string {
  return [...new Set([Math.min(...values), Math.max(...values)].map((end) => format(end)))].join(' to ');
}

function controlFigure(value: number, unit: string): string {
  if (unit === 'ns') return duration(value);
  if (unit !== 'ops/s') return `${significant(value)} ${unit}`;
  const scale = scaleFor({ unit }, value);
  return `${significant(value / scale.divisor)} ${scale.unit}`;
}
