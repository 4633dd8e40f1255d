/** Runs of several machines, made from the sample without its long sections. */
import { Collection } from '../../src/compare/collect/collection.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { sampleRecord } from '../results/sample.ts';

/** One section with its baseline and two rivals, as `name` would have measured it. */
export function runOf(name: string, changes: Partial<LabResult> = {}): LabResult {
  const record = sampleRecord();
  const [section] = record.sections;
  const chosen = [section.baseline, ...section.cells.filter((id) => /spsc-(?:cached|batch)\/wasm/.test(id))];
  const cells = record.cells.filter(({ id }) => chosen.includes(id));
  return {
    ...record,
    runId: `run-${name}`,
    machine: { ...record.machine, label: name },
    cells,
    sections: [{ ...section, cells: cells.map(({ id }) => id) }],
    overview: { ...record.overview, findings: [] },
    warnings: [],
    ...changes,
  };
}

export function collectionOf(runs: readonly LabResult[]): Collection {
  const collection = new Collection();
  for (const run of runs)
    collection.add(run, {
      path: run.runId,
      file: `${run.runId}.json`,
      student: run.machine.label ?? 'anna',
      isLoose: true,
    });
  collection.nameMachines();
  return collection;
}

/** The same run with everything but the baseline `factor` times as fast. */
export function sped(run: LabResult, factor: number): LabResult {
  const cells = run.cells.map((cell) =>
    cell.id === run.sections[0].baseline
      ? cell
      : { ...cell, trials: cell.trials.map((trial) => ({ ...trial, ops: Math.round(trial.ops * factor) })) },
  );
  return { ...run, cells };
}
