/** The uncertainty of a simulated run is the model's error. Resampling its trials says nothing about that. */

import { counted } from '../../io/counted.ts';
import { isJsonName } from '../../io/json.ts';
import { percent, shortTimes } from '../../io/quantity.ts';
import { median } from '../../stats/median.ts';
import type { Cell, LabResult } from '../format/schema.ts';

/** The factors between simulated and measured values, from `machines --check` on the gallery's real machines. */
export const MODEL_ERRORS = {
  time: { typical: 1.4, largest: 4.4 },
  handoffs: { typical: 1.3, largest: 6.9 },
} as const;

/** The speedup that counts as clear. Each exceeds the typical error of its kind; `distance` is for ratios of far over near. */
export const MODEL_MARGIN = { usual: 1.6, rings: 2, distance: 1.5 } as const;

/** The dissemination barrier's simulated ratio of far over near is this many times that of the gallery's Zen 3 EPYC. */
export const BARRIER_DISTANCE_ERROR = 2.3;

/** A simulation whose time misses the run's by more was in another state, such as lockstep. */
export const MAX_SIMULATION_MISS = 2;

export function modelMargin({ kind }: Cell): number {
  return kind === 'ring' ? MODEL_MARGIN.rings : MODEL_MARGIN.usual;
}

export const MODEL_ERROR_SENTENCE = errorSentence('times', MODEL_ERRORS.time);
export const HANDOFF_ERROR_SENTENCE = errorSentence('handoffs', MODEL_ERRORS.handoffs);

function errorSentence(values: string, { typical, largest }: Readonly<Record<'typical' | 'largest', number>>): string {
  return `Simulated ${values} typically differ from real ones by ${shortTimes(typical)}; single cases have differed by ${shortTimes(largest)}.`;
}

export function isSimulated({ cells }: Pick<LabResult, 'cells'>): boolean {
  return cells.some(({ simulated }) => simulated);
}

/** Whether the run simulated a built-in machine or a topology. Only a profile has instruction costs of its own. */
export function hasBuiltInCosts(record: LabResult): boolean {
  return isSimulated(record) && !isJsonName(record.request.machine ?? '');
}

export const MIN_SIMULATED_OVERLAP = 0.9;

/** The share of the median trial in which all threads ran. */
export function medianOverlap({ trials }: Cell): number {
  return trials.length === 0 ? 1 : median(trials.map(({ overlap }) => overlap ?? 1));
}

/** A simulated trial lasts about a millisecond, so the time that many threads need to start or stop can be much of it. */
export function hasLowOverlap(cell: Cell): boolean {
  return cell.simulated === true && medianOverlap(cell) < MIN_SIMULATED_OVERLAP;
}

/** With fewer, one operation more or less changes a trial's value by over 5 %. */
export const MIN_SIMULATED_OPERATIONS = 20;

export function medianOperations({ trials }: Cell): number {
  return median(trials.map(({ ops }) => ops));
}

export function hasFewOperations(cell: Cell): boolean {
  return cell.simulated === true && cell.trials.length > 0 && medianOperations(cell) < MIN_SIMULATED_OPERATIONS;
}

/** What limits the results of simulated runs. */
export function simulationNotice(runs: readonly LabResult[]): string {
  const cells = runs.flatMap((run) => run.cells);
  const overlaps = cells.filter(hasLowOverlap).map(medianOverlap);
  return [
    MODEL_ERROR_SENTENCE,
    runs.some(({ machine }) => (machine.topology.packages ?? 1) > 1) &&
      'Ratios across sockets were checked against only a few published ones.',
    overlaps.length > 0 &&
      `Short trials can distort ${overlaps.length} of ${counted(cells.length, 'case')} further: the time from the last thread’s start to the first one’s end is as little as ${percent(Math.min(...overlaps))} of a case’s median trial.`,
  ]
    .filter(Boolean)
    .join(' ');
}
