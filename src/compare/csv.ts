/** The runs of all sides as tables for pandas and R. */

import { placementMarks } from '../results/caveats/placement-doubts.ts';
import { CELL_HEADER, cellLine, csvLine, paramsText } from '../results/format/csv.ts';
import { withAllTrials } from '../results/values/distances.ts';
import { resamplingOf } from '../results/values/resampling.ts';
import { trialValue } from '../results/values/value.ts';
import { figuresOf } from './collect/figures.ts';
import type { LoadedRun } from './read-sides.ts';

/** A line for each cell and section of each run. */
export function* cellTable(runs: readonly LoadedRun[]): Generator<string> {
  yield CELL_HEADER;
  for (const { record } of runs) {
    const cells = new Map(record.cells.map((cell) => [cell.id, cell]));
    for (const section of record.sections) {
      const baseline = cells.get(section.baseline ?? '') ?? null;
      for (const id of section.cells) {
        const cell = cells.get(id);
        if (cell) yield cellLine(figuresOf(cell, baseline, resamplingOf(record)), { section }, record);
      }
    }
  }
}

const TRIAL_COLUMNS = [
  ...['run', 'series', 'machine', 'profile', 'lab', 'cell', 'scenario', 'subject', 'backend', 'threads', 'placement'],
  ...['params', 'block', 'trial', 'value', 'unit', 'ops', 'duration_ns', 'overlap', 'control_ns', 'placement_warnings'],
];

/** A line for each trial of each run, in measured order. */
export function* trialTable(runs: readonly LoadedRun[]): Generator<string> {
  yield csvLine(TRIAL_COLUMNS);
  for (const { record } of runs)
    for (const cell of withAllTrials(record).cells) {
      const { runId, seriesId, machine, lab } = record;
      const { id, scenario, subject, backend, threads, placement, metric } = cell;
      const origin = [runId, seriesId, machine.id, machine.profile, lab.name];
      const about = [id, scenario, subject, backend, threads, placement.policy, paramsText(cell)];
      const marks = placementMarks(cell, record).join(', ');
      for (const trial of cell.trials) {
        const { block, i, ops, durationNs, overlap, controlNs } = trial;
        const measured = [block, i, trialValue(cell, trial), metric.unit, ops, durationNs, overlap, controlNs];
        yield csvLine([...origin, ...about, ...measured, marks]);
      }
    }
}
