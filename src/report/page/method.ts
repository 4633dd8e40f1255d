/** The Method section of a page: how the run was measured or simulated. */

import { counted } from '../../io/counted.ts';
import { type Html, html } from '../../io/html/html.ts';
import { duration, percent, scaleFor, significant } from '../../io/quantity.ts';
import { isSimulated } from '../../results/caveats/model-error.ts';
import { noiseFloor } from '../../results/caveats/noise-floor.ts';
import type { Cell, LabResult } from '../../results/format/schema.ts';
import { BACKEND_NAMES } from '../../results/text/series-style.ts';
import { SCENARIO_LAB } from '../../results/values/function-views.ts';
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
  const isVerified =
    record.lab.name !== SCENARIO_LAB && !record.warnings.some(({ code }) => code === 'function/not-deterministic');
  const verified = cells.filter((cell) => cell.placement.verified).length;
  const load = before.load1 === null || after.load1 === null ? null : `${before.load1} before, ${after.load1} after`;
  const roundTripsNs = cells.flatMap(({ trials }) => trials.flatMap(({ controlNs }) => controlNs ?? []));
  const pauses = (['js', 'wasm'] as const).flatMap((backend) => {
    const ns = record.pauseNs?.[backend];
    return ns === undefined ? [] : `${duration(ns)} in ${BACKEND_NAMES[backend]}`;
  });
  const controlText = controls.map(({ name, value, unit }) => `${name}: ${controlFigure(value, unit)}`).join('; ');
  return html`
<ul class="plain">
<li>The cases ran on worker threads, in ${config.order.replaceAll('-', ' ')}${simulated > 0 && `, except ${simulated} that ran in virtual time on a simulated network`}.</li>
<li>${warmupText(measured)}</li>
<li>${verified} of ${counted(cells.length, 'case')} ran on CPUs that were confirmed after pinning.</li>
${isVerified && html`<li>${VERIFICATION}</li>`}
<li>A value is the trimmed geometric mean over blocks. ${trialValueText(measured)}</li>
<li>A case is faster or slower if its whole confidence interval is outside the noise floor. A note such as (+12 trials) estimates how many more would decide it. Another run may differ by more than the intervals show.</li>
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
  ...(otherLoadPct === null ? [] : [['Other programs', `${otherLoadPct} % of the CPUs`] as const]),
  ...(load === null ? [] : [['Load average', `${load}, including this run and earlier programs`] as const]),
  ...(roundTripsNs.length === 0 ? [] : [['Round trips', roundTripText(roundTripsNs)] as const]),
  ...(pauses.length === 0 ? [] : [['Pause', pauses.join(', ')] as const]),
  ...(controlText === '' ? [] : [['Controls', `${controlText}. ${SLOW_CONTROL}`] as const]),
  [
    'Packages',
    Object.entries(record.machine.packages)
      .map(([name, version]) => `${name} ${version ?? 'unknown'}`)
      .join(', '),
  ],
])}`;
}

function trialValueText(cells: readonly Cell[]): string {
  const medians = cells.filter(({ trials }) => trials.some(({ value }) => value !== undefined)).length;
  const quotient =
    'the elapsed time divided by the operations of all threads together, unless its section says otherwise';
  if (medians === 0) return `A trial’s time per operation is ${quotient}.`;
  const others = medians < cells.length ? ` In the others it is ${quotient}.` : '';
  return `In ${medians} of ${counted(cells.length, 'case')} with trials, a trial’s time per operation is the median of its samples, which ignores rare slow ones. A sample times one operation or averages several.${others}`;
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

function roundTripText(timesNs: readonly number[]): string {
  const ends = [quantile(timesNs, 0.05), quantile(timesNs, 0.95)];
  return `between two CPUs, ${rangeText(ends, duration)} in the middle 90 % of the trials`;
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
