/** The simulator's ratios of far over near, beside those of the gallery's machine whose host moves its CPUs. */

import { referenceSide } from '../../src/compare/reference-runs.ts';
import type { Kind } from '../../src/contract.ts';
import { markdownTable } from '../../src/io/markdown-table.ts';
import { shortTimes, significant } from '../../src/io/quantity.ts';
import type { Registry } from '../../src/kernel/registry.ts';
import type { Cell, LabResult } from '../../src/results/format/schema.ts';
import { atDistance, distinctRoundTrips, roundTripsOf } from '../../src/results/values/trials-at-distance.ts';
import { nsPerOp, trialValue } from '../../src/results/values/value.ts';
import { factorOf, geometricMean } from '../../src/simulate/check/agreement.ts';
import { comparableCells, simulateCase } from '../../src/simulate/check/records.ts';
import type { SimulatedMachine } from '../../src/simulate/machine.ts';
import { machineOfRun } from '../../src/simulate/traffic/machine-of-run.ts';
import { median } from '../../src/stats/median.ts';

const MACHINE = 'epyc-kvm-2c';
const LABS = new Set(['counters', 'ringbuf', 'pinning', 'locks', 'barriers']);
/** The workloads of the NUMA lab's first table, by their scenarios. */
const WORKLOADS = new Map([
  ['add', 'counter'],
  ['throughput', 'stream'],
  ['ping-pong', 'round trip'],
  ['contended', 'lock'],
  ['episodes', 'barrier'],
]);
const MIN_TRIALS = 3;
/** A simulated trial is shortened to about this many operations, so that `sync` stays quick. */
const TRIAL_OPERATIONS = 20_000;
const MAX_TRIAL_MS = 1;
const CLOSE_FACTOR = 1.5;

interface MeasuredCase {
  readonly cell: Cell;
  readonly nearNs: number;
  readonly farNs: number;
}

export interface ComparedCase extends MeasuredCase {
  readonly simulatedRatio: number;
}

/** Returns the machine's default runs and those of its suite. */
function readRuns(): LabResult[] {
  const sides = [referenceSide(MACHINE, LABS, new Set()), referenceSide(MACHINE, LABS, LABS)];
  const runs = sides.flatMap((side) => side?.runs ?? []);
  // Both sides have the default run of a lab that the suite lacks.
  return [...new Map(runs.map(({ record }) => [record.runId, record])).values()];
}

/** Returns the median times of each tight loop of two pinned threads that has enough trials at both distances. */
function measuredCases(registry: Registry, runs: readonly LabResult[]): MeasuredCase[] {
  const [near, far] = nearAndFar(runs).map((ns) => {
    const cells = runs.flatMap((run) => comparableCells(atDistance(run, ns)));
    const loops = cells.filter((cell) => isTightLoop(registry, cell));
    return Map.groupBy(loops, ({ scenario, subject }) => `${scenario} ${subject}`);
  });
  return [...near].flatMap(([key, cells]) => {
    const [nearTimes, farTimes] = [cells, far.get(key) ?? []].map((repeats) => repeats.flatMap(trialTimes));
    if (Math.min(nearTimes.length, farTimes.length) < MIN_TRIALS) return [];
    return { cell: cells[0], nearNs: median(nearTimes), farNs: median(farTimes) };
  });
}

/** The model's costs come from the controls of the first run that has both distances. */
export async function compareDistances(registry: Registry): Promise<ComparedCase[]> {
  const runs = readRuns();
  const moved = runs.find((run) => roundTripsOf(run).length > 1);
  if (moved === undefined) throw new Error(`No run of ${MACHINE} has two distances between its CPUs.`);
  const [near, far] = nearAndFar(runs).map((ns) => machineOfRun(atDistance(moved, ns)));
  const compared: ComparedCase[] = [];
  for (const measured of measuredCases(registry, runs)) {
    const nearNs = await simulatedNs(registry, near, measured);
    const farNs = await simulatedNs(registry, far, measured);
    compared.push({ ...measured, simulatedRatio: farNs / nearNs });
  }
  return compared;
}

export function renderDistanceAccuracy(cases: readonly ComparedCase[]): string {
  const errors = cases.map(errorOf);
  const close = errors.filter((error) => error <= CLOSE_FACTOR);
  const rows = [...WORKLOADS].flatMap(([scenario, workload]) =>
    cases.filter(({ cell }) => cell.scenario === scenario).map((compared) => tableRow(workload, compared)),
  );
  return [
    `${close.length} of ${cases.length} simulated ratios are within ${CLOSE_FACTOR}x of the measured ones, and the others are in bold. The error is ${geometricMean(errors).toFixed(2)}.`,
    markdownTable(['workload', 'algorithm', 'near, ns', 'far, ns', 'far over near', 'simulated'], rows),
  ].join('\n\n');
}

function tableRow(workload: string, compared: ComparedCase): string[] {
  const { cell, nearNs, farNs, simulatedRatio } = compared;
  const simulated = shortTimes(simulatedRatio);
  return [
    workload,
    `\`${cell.subject}\``,
    significant(nearNs),
    significant(farNs),
    shortTimes(farNs / nearNs),
    errorOf(compared) <= CLOSE_FACTOR ? simulated : `**${simulated}**`,
  ];
}

export function errorOf({ nearNs, farNs, simulatedRatio }: ComparedCase): number {
  return factorOf(simulatedRatio, farNs / nearNs);
}

function nearAndFar(runs: readonly LabResult[]): number[] {
  const roundTripsNs = distinctRoundTrips(runs);
  return [Math.min(...roundTripsNs), Math.max(...roundTripsNs)];
}

function isTightLoop(registry: Registry, cell: Cell): boolean {
  if (cell.threads !== 2 || cell.placement.policy !== 'cores' || !WORKLOADS.has(cell.scenario)) return false;
  const { params } = registry.scenario(cell.kind as Kind, cell.scenario).spec;
  return Object.entries(params).every(([name, param]) => (cell.params[name] ?? param.default) === param.default);
}

function trialTimes(cell: Cell): number[] {
  return cell.trials.map((trial) => nsPerOp(cell, trialValue(cell, trial)));
}

async function simulatedNs(registry: Registry, machine: SimulatedMachine, measured: MeasuredCase): Promise<number> {
  const trialMs = Math.min(MAX_TRIAL_MS, (TRIAL_OPERATIONS * measured.nearNs) / 1e6);
  const simulated = await simulateCase(registry, machine, measured.cell, trialMs);
  if (simulated === null) throw new Error(`The manual shows ${measured.cell.id}, which cannot be simulated.`);
  return simulated.ns;
}
