/**
 * Runs of earlier versions that are never recorded again, for tests that rely on particular measurements. A test of
 * reports/gallery may assert only what holds for any recording.
 */

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readNamed, type Side } from '../../src/compare/shared/runs/read-sides.ts';
import { readResults } from '../../src/results/format/read-result.ts';
import { readResultFile } from '../../src/results/format/result-file.ts';
import type { RunFields } from '../../src/results/format/schema.ts';
import { withAllTrials } from '../../src/results/values/trials-at-distance.ts';

/** Those that were measured on a real machine. */
export const RECORDED_LABS = readdirSync(join(import.meta.dirname, 'recorded')).flatMap(
  (file) => /^([\w-]+)\.json/.exec(file)?.[1] ?? [],
);

/** @param name - a lab, measured on two virtual CPUs, with `xeon/` or `epyc/` those of that processor; a run of a series, such as `locks-1/5`; or a simulation, such as `xeon-4s.locks` and `laptop.suite`. */
export function recordedPath(name: string): string {
  return join(import.meta.dirname, 'recorded', `${name}.json.gz`);
}

/** With its stored conclusions. @param lab - of a suite. */
export function recordedRun(name: string, lab?: string): RunFields {
  const { runs } = readResults(readResultFile(recordedPath(name)));
  return withAllTrials(runs.find((run) => (lab ?? run.lab.name) === run.lab.name)!);
}

/** As `referenceSide`. @param machine - `epyc-kvm-2c`, or one with a suite, such as `laptop.simulated`. */
export function recordedSide(machine: string, labs: ReadonlySet<string>): Side {
  const names = machine.endsWith('.simulated') ? [machine.replace('simulated', 'suite')] : [...labs];
  const runs = names.flatMap((name) => readNamed(recordedPath(name), name));
  return { from: machine, runs: runs.filter(({ record }) => labs.has(record.lab.name)) };
}

/** Returns the run as if the host had never moved its CPUs, for tests that give its trials other values. */
export function withSteadyControl(recorded: RunFields): RunFields {
  const record = withAllTrials(recorded);
  const cells = record.cells.map((cell) => ({
    ...cell,
    trials: cell.trials.map((trial) => (trial.controlNs ? { ...trial, controlNs: 100 } : trial)),
  }));
  return { ...record, cells };
}
