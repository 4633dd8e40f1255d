/** The contended cases of the gallery's real machines, each with a model of its machine at one distance between the CPUs. */
import { hasOwnRun, referenceNames, referenceSide } from '../../compare/shared/runs/reference-runs.ts';
import { isControl } from '../../results/caveats/ranking-rule.ts';
import type { Cell, LabResult } from '../../results/format/schema.ts';
import { atDistance, roundTripsOf } from '../../results/values/trials-at-distance.ts';
import { nsPerOp, trialValue } from '../../results/values/value.ts';
import { median } from '../../stats/median.ts';
import type { SimulatedMachine } from '../machine.ts';
import { measuredAtomicNs } from '../profile-from.ts';
import { machineOfRun } from '../traffic/machine-of-run.ts';
import { comparableCells } from './records.ts';

export interface GalleryCase {
  /** The machine's folder in the gallery. */
  readonly host: string;
  /** Whether the host had moved the two CPUs far apart. */
  readonly isFar: boolean;
  readonly machine: SimulatedMachine;
  readonly cell: Cell;
  readonly measuredNs: number;
}

const LABS = new Set(['locks', 'counters', 'barriers', 'ringbuf']);
const MIN_TRIALS = 3;
/** The model gives calibrated work its exact time, so cases with more of it would flatter the model. */
const MAX_WORK_NS = 200;
/** Two distances of one machine differ by at least 2.5x, and its host's speed changes a round trip by less. */
const MIN_FAR_OVER_NEAR = 2;

/**
 * Returns each case once for every machine and distance at which it was measured, from the earliest such run. A machine
 * counts only with full runs of these labs and of `latency`, so a contributed suite changes no published error.
 */
export function galleryCases(): GalleryCase[] {
  return referenceNames()
    .filter((name) => !name.endsWith('.simulated'))
    .filter((name) => [...LABS, 'latency'].every((lab) => hasOwnRun(name, lab)))
    .flatMap(casesOfHost);
}

function casesOfHost(host: string): GalleryCase[] {
  const runs = runsOf(host, LABS);
  const nearestNs = Math.min(...runs.flatMap(roundTripsOf));
  // Most of the gallery's runs predate the control that times an atomic operation in WebAssembly.
  const [latency] = runsOf(host, new Set(['latency']));
  const atomic = measuredAtomicNs(latency);
  const cases = new Map<string, GalleryCase>();
  for (const run of runs)
    for (const roundTripNs of roundTripsOf(run)) {
      const record = atDistance(run, roundTripNs);
      const isFar = roundTripNs > MIN_FAR_OVER_NEAR * nearestNs;
      const machine = withAtomicNs(machineOfRun(record), atomic);
      for (const cell of comparableCells(record)) {
        const key = `${isFar} ${cell.id}`;
        if (cases.has(key) || !isContendedPair(cell, record)) continue;
        const measuredNs = nsPerOp(cell, median(cell.trials.map((trial) => trialValue(cell, trial))));
        cases.set(key, { host, isFar, machine, cell, measuredNs });
      }
    }
  return [...cases.values()];
}

function runsOf(host: string, labs: ReadonlySet<string>): LabResult[] {
  return referenceSide(host, labs, new Set())?.runs.map(({ record }) => record) ?? [];
}

function withAtomicNs(machine: SimulatedMachine, atomic: number): SimulatedMachine {
  const { profile } = machine;
  return { ...machine, profile: { ...profile, costs: { ...profile.costs, atomic } } };
}

function isContendedPair(cell: Cell, record: LabResult): boolean {
  const { id, threads, placement, trials, params } = cell;
  if (threads !== 2 || placement.policy !== 'cores' || trials.length < MIN_TRIALS) return false;
  const plans = record.sections.filter(({ cells }) => cells.includes(id)).map(({ plan }) => plan);
  if (isControl(cell, record) || plans.some(({ cases }) => cases[id]?.independent)) return false;
  return plans.every(({ calibratedWork = [] }) => calibratedWork.every((name) => !(params[name] > MAX_WORK_NS)));
}
