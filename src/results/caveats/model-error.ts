/** The uncertainty of a simulated run is the model's error. Resampling its trials says nothing about that. */

import { counted } from '../../io/counted.ts';
import { isJsonName } from '../../io/json.ts';
import { percent, shortTimes } from '../../io/quantity.ts';
import { median } from '../../stats/median.ts';
import type { Cell, LabResult } from '../format/schema.ts';

/** How far one simulated quantity was from its measurements. */
export interface ModelError {
  /** The geometric mean of the factors between them. */
  readonly factor: number;
  readonly cases: number;
  /** The number of cases within 1.5x of their measurement. */
  readonly closeCases: number;
  readonly furthest: { readonly subject: string; readonly simulated: number; readonly measured: number };
}

/** From `machines --check` on the gallery's Xeon, per operation. docs/reference/simulated.md shows them. */
export const MODEL_ERRORS = {
  timeNs: { factor: 1.51, cases: 116, closeCases: 78, furthest: { subject: 'plain', simulated: 58, measured: 2.1 } },
  handoffs: {
    factor: 1.58,
    cases: 40,
    closeCases: 28,
    furthest: { subject: 'ttas', simulated: 1, measured: 0.04 },
  },
  failedAttempts: {
    factor: 3.93,
    cases: 34,
    closeCases: 13,
    furthest: { subject: 'cas-loop', simulated: 0, measured: 0.41 },
  },
} as const satisfies Record<string, ModelError>;

/** The speedup that counts as clear. Each exceeds the typical error of its kind; `distance` is for ratios of far over near. */
export const MODEL_MARGIN = { usual: 1.6, rings: 2.9, distance: 1.5 } as const;

/** The dissemination barrier's simulated ratio of far over near is this many times that of the gallery's Zen 3 EPYC. */
export const BARRIER_DISTANCE_ERROR = 2.7;

/** A simulation whose time misses the run's by more was in another state, such as lockstep. Ordinary ones miss it by up to 1.7x. */
export const MAX_SIMULATION_MISS = 2;

export function modelMargin({ kind }: Cell): number {
  return kind === 'ring' ? MODEL_MARGIN.rings : MODEL_MARGIN.usual;
}

const { timeNs, handoffs } = MODEL_ERRORS;

export const MODEL_ERROR_SENTENCE = `Simulated times typically differ from real ones by ${shortTimes(timeNs.factor)}; single cases have differed by ${largestExcess(timeNs)}.`;

export const HANDOFF_ERROR_SENTENCE = `Simulated handoffs typically differ from real ones by ${shortTimes(handoffs.factor)}; unfair spin locks have had ${largestExcess(handoffs)} too many.`;

function largestExcess({ furthest }: ModelError): string {
  return shortTimes(furthest.simulated / furthest.measured);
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
